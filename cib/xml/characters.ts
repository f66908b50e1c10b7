/** Characters that XML 1.0 forbids, even as references (section 2.2). */
const FORBIDDEN = /[\0-\x08\x0b\x0c\x0e-\x1f\ufffe\uffff\p{Cs}]/gu;

/** Whether XML can represent the text. */
export const isXmlText = (text: string): boolean => text.search(FORBIDDEN) < 0;

/** Replaces forbidden characters with U+FFFD. */
export const toXmlText = (text: string): string => text.replace(FORBIDDEN, '\ufffd');
