import { hostname } from 'node:os';
import { CibError } from '../../../cib/result/error.js';
import type { Runner } from '../../../lib/hosts/runner.js';
import { sshRunner } from '../../../lib/hosts/ssh.js';
import { isLab } from '../../../lib/os/lab.js';
import { daemonsOfNode, type Services, servicesBy } from '../../../lib/os/processes/services.js';
import type { PcsContext } from '../cli/context.js';

/** Runs programs on the local host only. Other hosts are reached through pcsd. */
export const localRunner = ({ env }: PcsContext): Runner =>
  sshRunner({ self: [hostname(), 'localhost'], env, users: [], disabled: true, interactive: false });

export function localServices(context: PcsContext): Services {
  const runner = localRunner(context);
  if (!isLab(context.env)) return servicesBy(runner);
  const services = daemonsOfNode(runner, context.env['METRONOME_DIR'] as string);
  // Probe the daemons directly, which is faster than spawning a tool to do it.
  const state: Services['state'] = async (host, service) => {
    const connect = DAEMONS[service];
    if (host !== undefined || !connect) return services.state(host, service);
    try {
      (await connect(context.env)).close();
      return { active: 'active', sub: 'running', enabled: 'enabled' };
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      return { active: 'inactive', sub: 'dead', enabled: 'enabled' };
    }
  };
  return { ...services, state };
}

type Connect = (env: PcsContext['env']) => Promise<{ close(): void }>;

const DAEMONS: Readonly<Record<string, Connect>> = {
  corosync: async (env) => (await import('../../../lib/clients/membership/open.js')).openAdministration(env, 'pcs'),
  pacemaker: async (env) => (await import('../../../lib/clients/launcher/launcher.js')).connectLauncher(env, 'pcs'),
};
