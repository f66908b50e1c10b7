import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { withSignalCleanup } from '../../os/before-signal.js';
import type { Environment } from '../../os/environment.js';
import { Lab } from '../lab.js';

/** Leaves room for the paths of the sockets. */
const MAX_PARENT_BYTES = 70;
/** The caller's own cluster settings and preferences, such as a log file. */
const NOT_INHERITED = /^(?:PCMK_|CIB_|SBD_|HA_|XDG_|CRM_)/;

/** The lab's processes and files are removed afterwards, and also on a signal. */
export async function withTemporaryLab<T>(env: Environment, use: (lab: Lab) => Promise<T>): Promise<T> {
  const preferred = resolve(tmpdir());
  const parent = Buffer.byteLength(preferred) <= MAX_PARENT_BYTES && !preferred.includes(':') ? preferred : '/tmp';
  let lab: Lab | undefined;
  let isInterrupted = false;
  const remove = (): void => {
    lab?.destroy();
    if (lab) rmSync(lab.layout.directory, { recursive: true, force: true });
  };
  const act = async (): Promise<T> => {
    const directory = mkdtempSync(join(parent, 'crm-lab-'));
    const inherited = Object.entries(env).filter(([name]) => !NOT_INHERITED.test(name));
    lab = new Lab(directory, { ...Object.fromEntries(inherited), HOME: directory });
    process.once('exit', remove);
    const [outcome] = await Promise.allSettled([use(lab)]);
    process.off('exit', remove);
    remove();
    if (isInterrupted) throw new CibError('ECANCELED', 'the tests were interrupted');
    if (outcome.status === 'rejected') throw outcome.reason;
    return outcome.value;
  };
  return withSignalCleanup(act, async () => {
    isInterrupted = true;
    remove();
  });
}
