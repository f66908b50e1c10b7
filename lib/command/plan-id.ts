/** A plan id as a user has typed or pasted it. */
export const parsePlanId = (text: string): string => text.trim().toLowerCase();
