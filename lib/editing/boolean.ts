/** The words that people say yes with in crm syntax, preferences and scripts; Pacemaker's own are `isTrue`'s. */
export const isYes = (word: string): boolean => /^(?:true|yes|on|1)$/i.test(word);
