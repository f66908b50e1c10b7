/** The backup of a host before it becomes a node. While it exists, the `init` or `join` is unfinished. */

import { CIB_DIRECTORY } from '../../../cib/store/disk.js';
import { NODE_PATHS } from '../../clients/node/access.js';
import { SHARED_PATHS } from '../../clients/node/shared-files.js';
import { SBD_FILES } from '../../clients/sbd/sysconfig.js';
import { UNITS, type Unit } from '../../corosync/stack.js';
import { configurationFile } from '../../hosts/corosync/file.js';
import type { Step } from '../../hosts/driver.js';
import { runOrThrow, type Setup } from '../../hosts/setup.js';
import { SETUP_DIRECTORY } from '../../hosts/ssh-hosts.js';
import type { ServiceState } from '../../os/processes/services.js';
import { isClusterActive } from './prerequisites.js';

type Bootstrap = 'init' | 'join';

const archiveOf = (operation: Bootstrap): string => `${SETUP_DIRECTORY}/before-${operation}.tar`;

const SAVE = `set -e; archive=$1; shift; mkdir -p -m 700 ${SETUP_DIRECTORY}; rm -f ${SETUP_DIRECTORY}/before-*
  for path; do [ ! -e "$path" ] || echo "$path"; done | tar -cPf "$archive.part" -T -
  sync "$archive.part"; mv "$archive.part" "$archive"`;
const RESTORE = `archive=$1; shift; [ -e "$archive" ] || exit 0
  rm -rf ${CIB_DIRECTORY}/* "$@" && tar -xpPf "$archive" && rm "$archive"`;

export const isUnfinished = async ({ runner }: Setup, operation: Bootstrap, host?: string): Promise<boolean> =>
  (await runner.run(host, ['test', '-e', archiveOf(operation)])).status === 0;

/** The undo restores the host's files, CIB and services, but not SSH keys, firewall rules or SBD disks. */
export function saveHostStep(setup: Setup, operation: Bootstrap): Step {
  const { services, context } = setup;
  const archive = archiveOf(operation);
  const files = [configurationFile(context.env), NODE_PATHS.qdevice, ...SBD_FILES, ...SHARED_PATHS];
  const before = new Map<Unit, ServiceState>();
  return {
    // The name is printed, and was released.
    name: 'snapshot',
    effect: 'none',
    // An earlier run's backup is never restored: the node may have been in service since.
    isDone: () => isClusterActive(setup),
    async run() {
      await runOrThrow(setup, undefined, ['rm', '-f', archive]);
      for (const unit of UNITS) before.set(unit, await services.state(undefined, unit));
      await runOrThrow(setup, undefined, ['sh', '-c', SAVE, 'snapshot', archive, ...files, `${CIB_DIRECTORY}/.`]);
    },
    async undo() {
      if (before.size === 0) return;
      for (const [unit, { enabled }] of before) {
        if (enabled === 'disabled') await services.disable(undefined, unit);
        if (enabled === 'enabled') await services.enable(undefined, unit);
      }
      await runOrThrow(setup, undefined, ['sh', '-c', RESTORE, 'restore', archive, ...files]);
      if (before.get('corosync')?.active === 'active') await services.start(undefined, 'corosync');
    },
  };
}

export const finishStep = (setup: Setup, operation: Bootstrap): Step => ({
  name: 'finish',
  isIrreversible: true,
  effect: 'none',
  run: () => runOrThrow(setup, undefined, ['rm', '-f', archiveOf(operation)]),
});
