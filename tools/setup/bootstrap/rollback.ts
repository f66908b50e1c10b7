import { CibError } from '../../../cib/result/error.js';
import { CIB_DIRECTORY } from '../../../cib/store/disk.js';
import { isActive } from '../../../daemon/host/processes/services.js';
import { configurationFile } from '../../hosts/corosync/file.js';
import { must, type Setup } from '../../hosts/setup.js';
import { SHARED_FILES } from './cluster.js';

/** Reverts one change. */
export type Undo = () => Promise<unknown>;

/** In the order in which they stop. */
const SERVICES = ['pacemaker', 'corosync-qdevice', 'corosync', 'sbd'];

const SAVE = `set -e; archive=$(mktemp /var/tmp/before-cluster-setup.XXXXXX)
  for path; do [ ! -e "$path" ] || echo "$path"; done | tar -cPf "$archive" -T -; echo "$archive"`;
const RESTORE = `rm -rf ${CIB_DIRECTORY}/* "$@" && tar -xpPf "$0" && rm "$0"`;

/**
 * Runs a task that makes this host a node. If it fails, the host gets its former files, CIB and services back.
 * SSH keys, firewall rules and initialised SBD disks stay.
 * @param task adds to `undos` how to revert what it changes on other nodes
 */
export async function withRollback(setup: Setup, task: (undos: Undo[]) => Promise<void>): Promise<void> {
  const { services, context } = setup;
  const files = [configurationFile(context.env), ...SHARED_FILES.map(([path]) => path)];
  const before = await Promise.all(
    SERVICES.map(async (name) => ({ name, ...(await services.state(undefined, name)) })),
  );
  const installed = before.filter(({ active }) => active !== 'unknown');
  const archive = (await must(setup, undefined, ['sh', '-c', SAVE, 'sh', `${CIB_DIRECTORY}/.`, ...files])).trim();
  const undos: Undo[] = [];
  try {
    await task(undos);
  } catch (error) {
    setup.note('Rolling back');
    const failures = await attemptAll([
      ...installed.map(({ name, enabled }) => async () => {
        if (await isActive(services, undefined, name)) await services.stop(undefined, name);
        if (enabled === 'disabled') await services.disable(undefined, name);
        if (enabled === 'enabled') await services.enable(undefined, name);
      }),
      ...undos,
      () => must(setup, undefined, ['sh', '-c', RESTORE, archive, ...files]),
      ...installed
        .filter(({ active }) => active === 'active')
        .map(
          ({ name }) =>
            () =>
              services.start(undefined, name),
        ),
    ]);
    if (!(error instanceof CibError)) throw error;
    const outcome = failures.length === 0 ? ['The changes were rolled back'] : failures;
    throw new CibError(error.code, error.message, error.place, [...error.details, ...outcome]);
  }
  await setup.runner.run(undefined, ['rm', '-f', archive]);
}

/** @returns a line for each that failed */
async function attemptAll(undos: readonly Undo[]): Promise<string[]> {
  const failures: string[] = [];
  for (const undo of undos)
    await undo().catch((error: Error) => failures.push(`Rollback incomplete: ${error.message}`));
  return failures;
}
