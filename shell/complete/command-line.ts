import { ROOT } from '../levels/root/root.js';
import { Session } from '../session.js';
import { processConsole } from '../terminal/console.js';
import { complete } from './complete.js';

/** Print the completions of a `crm` command line for bash. */
export async function completeFor([, line = '']: readonly string[], now: () => Date): Promise<number> {
  const env = { ...process.env };
  const console = processConsole(env, 'plain');
  const session = new Session(env, console, { force: false, no: true, wait: false, format: 'text' }, '', now);
  session.stack.push(ROOT);
  const { candidates, word } = await complete(session, line.replace(/^\s*\S*crm(?=\s|$)\s*/, ''));
  // Bash splits words at colons, and expects only the part after the last one.
  const from = word.lastIndexOf(':') + 1;
  // Bash inserts candidates verbatim, and names in the CIB are untrusted.
  const quoted = candidates.map(({ text }) => text.slice(from).replace(/[ !"#$&'()*;<>?[\\\]`{|}~]/g, '\\$&'));
  console.out(quoted.map((text) => `${text}\n`).join(''));
  await session.disconnect();
  return 0;
}
