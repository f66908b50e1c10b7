export const DELIBERATE: Record<string, any> = {};
