import { redirected, SILENT } from '../console.js';
import { runLine } from '../run.js';
import { Session } from '../session.js';
import { inBackground } from './line.js';

/** The output of `crm get services` in a pipe, from a session of its own in this process. */
export async function readServices({ env, host, now, stack }: Session): Promise<string> {
  let output = '';
  const console = { ...SILENT, out: (text: string) => void (output += text) };
  const options = { force: false, no: true, wait: false, format: 'text' } as const;
  const session = inBackground(new Session({ ...env, CIB_shadow: undefined }, console, options, host, now));
  session.stack.push(...stack.slice(0, 1));
  await redirected(console, () => runLine(session, 'get services')).finally(() => session.close());
  return output;
}
