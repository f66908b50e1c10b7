/** All that `crm -R` changes: two layouts of crmsh's transcripts. No other module reads the option. */
import { linesText } from './result.js';
import type { Session } from './session.js';

/** Returns a function that echoes the script up to a line number, each line once. */
export function scriptEcho(session: Session, text: string): (until: number) => void {
  if (!session.options.transcript) return () => {};
  const lines = text.replace(/\n$/, '').split('\n');
  let echoed = 0;
  return (until) => {
    while (echoed < Math.min(until, lines.length)) session.narrateUnmasked(`.INP: ${lines[echoed++]}\n`);
  };
}

/** A transcript has one agent on each line. */
export const agentsText = (
  session: Session,
  agents: readonly string[],
  usual: (agents: readonly string[]) => string,
): string => (session.options.transcript ? linesText(agents) : usual(agents));
