import { CibError } from '../../cib/result/error.js';
import type { Host, Runner } from '../../lib/hosts/runner.js';
import { runToStatus } from '../../lib/os/processes/node-program.js';
import type { Session } from '../session.js';

async function refuse(): Promise<never> {
  throw new CibError('ENOTSUP', 'with --host, crm reaches no other node, and copies no files');
}

const ABSENT = 66;

async function readFile(path: string): Promise<Buffer | undefined> {
  const script = `test -e "$1" || exit ${ABSENT}; base64 -- "$1"`;
  const { status, stdout, stderr } = await runToStatus(['sh', '-c', script, 'sh', path]);
  if (status === ABSENT) return undefined;
  if (status !== 0) throw new CibError('EIO', `cannot read ${path}: ${stderr.trim()}`);
  return Buffer.from(stdout, 'base64');
}

const isOwn = (session: Session, host: Host): boolean => host === undefined || host === session.host;

/** Runs programs and reads files on the host of `--host`, in the place of this machine. */
export const hostRunner = (session: Session): Runner => ({
  run: (host, argv, input) => (isOwn(session, host) ? runToStatus(argv, input) : refuse()),
  copy: refuse,
  read: (host, path) => (isOwn(session, host) ? readFile(path) : refuse()),
  write: refuse,
});
