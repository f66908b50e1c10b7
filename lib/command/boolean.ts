/** True values in crm syntax, preferences and scripts. For values that Pacemaker reads, use `isTrue`. */
export const isYes = (word: string): boolean => /^(?:true|yes|on|1)$/i.test(word);
