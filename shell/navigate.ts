import type { Sublevel } from './level.js';
import type { Session } from './session.js';

/**
 * Enter a level.
 * @throws CibError if it cannot be used now
 */
export async function goDown(session: Session, { load }: Sublevel): Promise<void> {
  const level = await load();
  await level.enter?.(session);
  session.stack.push(level);
}

/** Leave the current level. Parameters and result are those of `Level.leave`. */
export async function goUp(session: Session, isSingleCommand: boolean, acceptsInterruption = false): Promise<boolean> {
  if (session.stack.length < 2) return true;
  const leave = async () => (await session.level.leave?.(session, isSingleCommand, acceptsInterruption)) ?? true;
  const ok = await session.withEffect('edits', leave);
  session.stack.pop();
  return ok;
}
