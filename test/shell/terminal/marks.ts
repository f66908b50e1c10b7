import type { Session } from '../../../shell/session.js';
import { Highlighter } from '../../../shell/terminal/highlight/highlighter.js';
import { NameCache } from '../../../shell/terminal/highlight/names.js';

/** The coloured parts of a line as `style:text`, with the cursor at its end. */
export async function stylesIn(session: Session, text: string): Promise<string[]> {
  const spans = await new Highlighter(session, new NameCache(session)).spansOf({ text, cursor: text.length });
  return spans.map(({ start, end, style }) => `${style}:${text.slice(start, end)}`);
}

/** The words of a finished line that are marked as unknown. */
export const markedIn = async (session: Session, line: string): Promise<string[]> =>
  (await stylesIn(session, `${line} `)).filter((style) => style.startsWith('unknown:'));
