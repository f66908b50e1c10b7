/** What XML 1.0 has no way to say, not even by a reference (section 2.2). */
const IMPOSSIBLE = /[\0-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff\p{Cs}]/gu;

/** Can a text be in a document? */
export const isXmlText = (text: string): boolean => text.search(IMPOSSIBLE) < 0;

/** A text that can, with replacement characters for what cannot. */
export const toXmlText = (text: string): string => text.replace(IMPOSSIBLE, '\ufffd');
