/** The SBD requests of `Hosts`, locally or over SSH. */

import type { NodeAccess } from '../../clients/node/access.js';
import { readSbd, writeSbd } from '../../clients/sbd/node.js';
import { HostError } from '../../os/processes/host-error.js';
import type { Services } from '../../os/processes/services.js';
import type { SbdHosts } from '../hosts.js';
import type { Runner } from '../runner.js';
import { hasProgram, runOrThrow } from '../setup.js';

/** The schema against which sbd's Pacemaker watcher validates the CIB. */
const SCHEMA = '/usr/share/pacemaker/pacemaker-3.0.rng';

export const sshSbd = (runner: Runner, services: Services, accessFor: (node: string) => NodeAccess): SbdHosts => ({
  readSbd: (node, disks) => readSbd(accessFor(node), disks),
  writeSbd: (node, text) => writeSbd(accessFor(node), text),
  controlSbd: (node, verb) => services[verb](node, 'sbd'),
  runSbd: (args) => runOrThrow({ runner }, undefined, ['sbd', ...args]),
  modifyCib: (node, xml) => runOrThrow({ runner }, node, ['cibadmin', '--modify', '--xml-text', xml]),
  async checkSbd(node, { watchdog, disks, isDiskless }) {
    const requirePath = async (flag: string, path: string, code: HostError['code'], problem: string): Promise<void> => {
      if ((await runner.run(node, ['test', flag, path])).status !== 0) throw new HostError(code, node, problem);
    };
    if (!(await hasProgram({ runner }, node, 'sbd'))) throw new HostError('ENOENT', node, 'sbd is not installed');
    if (isDiskless) {
      await requirePath('-d', '/run/systemd/system', 'ENOTSUP', 'diskless SBD requires systemd');
      const remedy = 'install pacemaker-common (rpm: pacemaker-schemas)';
      await requirePath('-r', SCHEMA, 'ENOENT', `diskless SBD requires ${SCHEMA}: ${remedy}`);
    }
    for (const disk of disks) await requirePath('-b', disk, 'ENXIO', `${disk} is not a block device`);
    const remedy = 'load a driver first (softdog as a last resort)';
    if (watchdog) await requirePath('-c', watchdog, 'ENXIO', `${watchdog} is not a watchdog device: ${remedy}`);
  },
});
