import { CibError } from '../../cib/result/error.js';
import { NO_DAEMONS } from '../../lib/command/daemons.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import { SILENT } from '../../shell/console.js';
import { ROOT } from '../../shell/levels/root/root.js';
import { Session } from '../../shell/session.js';
import type { Requester } from './review.js';

/**
 * This process may have more rights than the user, so the session gets no CIB, daemons or file names.
 * @param remarks receives its messages
 * @param edited the configuration that its commands work on
 */
export function editorSession({ user, now }: Requester, remarks: string[] = [], edited?: Workspace): Session {
  const note = (text: string): void => void remarks.push(text.replace(/^INFO: /, '').trim());
  const session = new Session(
    { ...process.env, CIB_user: user, CIB_shadow: undefined },
    { ...SILENT, out: note, err: note },
    { force: false, no: true, wait: false, format: 'text' },
    '',
    () => new Date(now()),
    { cib: () => Promise.reject(new CibError('ENOTCONN')), daemons: NO_DAEMONS, files: () => [] },
  );
  session.stack.push(ROOT);
  if (edited) session.workspace = async () => edited;
  return session;
}
