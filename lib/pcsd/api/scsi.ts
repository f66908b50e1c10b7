import { CibError } from '../../../cib/result/error.js';
import type { PcsdHost } from '../host.js';
import type { Parameters } from './parameters.js';

/** The exit status of `fence_scsi` for a node that is fenced from a disk. */
const OFF = 2;

/**
 * Unfences this node on the disks that were added to a running fence device. A node that is fenced from an existing
 * disk stays fenced.
 * @param plug the parameter that identifies the node to the agent
 */
export const unfence =
  (agent: 'fence_scsi' | 'fence_mpath', plug: 'node' | 'key') =>
  async (params: Parameters, host: PcsdHost): Promise<void> => {
    const name = params.text(plug);
    const before = params.list('original_devices');
    const after = params.list('updated_devices');
    params.end();
    const added = after.filter((disk) => !before.includes(disk)).sort();
    if (added.length === 0) return;
    const runAgent = (action: string, disks: string) =>
      host.run(agent, [`--action=${action}`, `--devices=${disks}`, `--plug=${name}`]);
    for (const disk of before.filter((each) => after.includes(each))) {
      const { status, output } = await runAgent('status', disk);
      if (status === OFF)
        return host.log('notice', `${name} is fenced from ${disk}; skipping unfencing of the other devices`);
      if (status !== 0) {
        throw new CibError('EIO', `Unfencing failed, unable to check status of device '${disk}': ${output.trim()}`);
      }
    }
    const { status, output } = await runAgent('on', added.join(','));
    if (status !== 0) throw new CibError('EIO', `Unfencing failed:\n${output.trim()}`);
  };
