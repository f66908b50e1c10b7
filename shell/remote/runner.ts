import { CibError } from '../../cib/result/error.js';
import type { Runner } from '../../lib/hosts/runner.js';
import { runToStatus } from '../../lib/os/processes/node-program.js';
import type { Session } from '../session.js';

async function refuse(): Promise<never> {
  throw new CibError('ENOTSUP', 'with --host, crm reaches no other node, and copies no files');
}

/** Runs programs on the host of `--host`, in the place of this machine. */
export const hostRunner = (session: Session): Runner => ({
  run: (host, argv, input) => (host === undefined || host === session.host ? runToStatus(argv, input) : refuse()),
  copy: refuse,
  read: refuse,
  write: refuse,
});
