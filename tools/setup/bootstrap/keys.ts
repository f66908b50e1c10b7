import { randomBytes } from 'node:crypto';
import { must, type Setup } from '../../hosts/setup.js';

/** Secrets that the nodes of a cluster share. */

export const COROSYNC_KEY = '/etc/corosync/authkey';
export const REMOTE_KEY = '/etc/pacemaker/authkey';
/** Bytes, as the programs that make such keys make them. */
const SIZES = { [COROSYNC_KEY]: 256, [REMOTE_KEY]: 4096 };

/** Make the key of the membership, unless there is one that is to stay. */
export async function makeCorosyncKey(setup: Setup): Promise<void> {
  if (!(await mayReplace(setup, COROSYNC_KEY))) return;
  await setup.runner.write(undefined, COROSYNC_KEY, randomBytes(SIZES[COROSYNC_KEY]), 0o400);
}

/** Make the key of remote nodes; the daemons' group has to be able to read it. */
export async function makeRemoteKey(setup: Setup): Promise<void> {
  if (!(await mayReplace(setup, REMOTE_KEY))) return;
  await setup.runner.write(undefined, REMOTE_KEY, randomBytes(SIZES[REMOTE_KEY]), 0o640);
  await must(setup, undefined, ['chown', 'hacluster:haclient', REMOTE_KEY]);
}

async function mayReplace({ runner, confirm }: Setup, path: string): Promise<boolean> {
  if (!(await runner.read(undefined, path))) return true;
  return confirm(`${path} already exists - overwrite?`);
}
