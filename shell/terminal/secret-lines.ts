/** Lines with secrets are neither saved nor suggested, even masked: rerunning one would store the mask as the value. */
import { maskedLine } from '../../lib/editing/objects.js';
import { secretNames } from '../levels/secrets.js';
import { maskLine } from '../line-mask.js';
import type { Session } from '../session.js';
import { targetOf } from '../target.js';
import { routeOf } from './route.js';

/** A secret name before any further word is enough here, since leaving out a harmless line costs little. */
export const namesSecret = (line: string, names: RegExp | undefined): boolean => maskedLine(line, names) !== line;

/** Call it before a typed line runs, and its result afterwards. */
export async function secretTestOf(session: Session, typed: string): Promise<() => boolean> {
  const { level, line } = await routeOf(session, typed);
  const masked = maskLine(session, await targetOf(level, line, session.stack[0]));
  const names = await secretNames(session);
  return () => masked() !== line || namesSecret(typed, names);
}
