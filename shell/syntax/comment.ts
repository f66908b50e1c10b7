/** An XML comment cannot contain `--` or end in `-`, so such hyphens are stored as U+2010, which looks the same. */
import { toXmlText } from '../../cib/xml/characters.js';

export const storedComment = (line: string): string => toXmlText(line).replace(/-(?=-|$)/g, '\u2010');

export const shownComment = (text: string): string =>
  text.replace(/\u2010+(?=-|$)/g, (hyphens) => '-'.repeat(hyphens.length));

/** Whether a comment can be printed and parsed back. A trailing backslash would swallow the next line. */
export const isShowable = (text: string): boolean =>
  text.split(/[\r\n]/).every((line) => line.trim().startsWith('#') && !line.trim().endsWith('\\'));
