import { CibError } from '../../../cib/result/error.js';
import type { PcsdHost } from '../host.js';
import type { Parameters } from './parameters.js';

/** `fence_scsi` says by it that a node is shut out of a disk. */
const OFF = 2;

/**
 * Let this node write to disks that a fence device got while it runs. A node that is shut out of the others was
 * fenced, and stays out.
 * @param plug the parameter by which the agent knows the node
 */
export const unfence =
  (agent: 'fence_scsi' | 'fence_mpath', plug: 'node' | 'key') =>
  async (given: Parameters, host: PcsdHost): Promise<void> => {
    const [name, before, after] = [given.text(plug), given.list('original_devices'), given.list('updated_devices')];
    given.end();
    const added = after.filter((disk) => !before.includes(disk)).sort();
    if (added.length === 0) return;
    const ask = (action: string, disks: string) =>
      host.run(agent, [`--action=${action}`, `--devices=${disks}`, `--plug=${name}`]);
    for (const disk of before.filter((each) => after.includes(each))) {
      const { status, output } = await ask('status', disk);
      if (status === OFF)
        return host.log('notice', `${name} is fenced from ${disk}; skipping unfencing of the other devices`);
      if (status !== 0) {
        throw new CibError('EIO', `Unfencing failed, unable to check status of device '${disk}': ${output.trim()}`);
      }
    }
    const { status, output } = await ask('on', added.join(','));
    if (status !== 0) throw new CibError('EIO', `Unfencing failed:\n${output.trim()}`);
  };
