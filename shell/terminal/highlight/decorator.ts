import { secretNames } from '../../levels/secrets.js';
import type { Session } from '../../session.js';
import type { Decorator } from '../editor/decoration.js';
import { namesSecret } from '../secret-lines.js';
import { Highlighter } from './highlighter.js';
import type { NameCache } from './names.js';

/**
 * Colours and suggestions for one prompt; undefined if the output has no colours.
 * @param before the earlier lines of a continued command
 * @param history newest first
 */
export async function decoratorFor(
  session: Session,
  names: NameCache,
  before: string,
  history: readonly string[],
): Promise<Decorator | undefined> {
  const paint = session.console.paint.typing;
  if (!paint) return undefined;
  const secret = await secretNames(session);
  const highlighter = new Highlighter(session, names);
  names.expire();
  return {
    paint,
    async spansOf({ text, cursor }) {
      if (text === '') await highlighter.prepare();
      const { length } = before;
      const spans = await highlighter.spansOf({ text: before + text, cursor: length + cursor });
      return spans
        .filter(({ start }) => start >= length)
        .map(({ start, end, style }) => ({ start: start - length, end: end - length, style }));
    },
    suggest(text) {
      const typed = before + text;
      const found = history.find((line) => line.startsWith(typed) && !namesSecret(line, secret));
      return found?.trimEnd().slice(before.length);
    },
  };
}
