import { isOwner, mayBeRunning, processCommand, swapCommand } from '../../os/cluster-lock.js';
import {
  destroyCluster,
  disableCluster,
  enableCluster,
  refuseQuorumLoss,
  startCluster,
  stopCluster,
} from '../cluster.js';
import type { HttpResponse } from '../exchange.js';
import { BadRequest, type ItemResult, result } from '../files.js';
import { PATHS, type PcsdHost, type ProgramResult, type ServiceName, type ServiceState } from '../host.js';
import { forwardable } from './forwarding.js';
import { type Form, itemsOf, json, type Routes, refused, results } from './route.js';

/** Routes that query and control the cluster services on this host. */

const REPORTED_SERVICES: readonly ServiceName[] = [
  'pacemaker',
  'pacemaker_remote',
  'corosync',
  'pcsd',
  'sbd',
  'corosync-qdevice',
  'booth',
];

/** The facts from which pcs decides whether this host can join a cluster. */
async function checkHost(host: PcsdHost): Promise<HttpResponse> {
  const services: Record<string, unknown> = {};
  for (const name of REPORTED_SERVICES) {
    const version =
      name === 'corosync' || name === 'pacemaker' || name === 'pcsd' ? await host.version(name) : undefined;
    services[name === 'corosync-qdevice' ? 'qdevice' : name] = {
      ...(await host.state(name)),
      version: version ?? null,
    };
  }
  const exists = host.read(PATHS.corosync) !== undefined || host.list(PATHS.state).includes('cib.xml');
  return json({ services, cluster_configuration_exists: exists });
}

const COMMANDS = ['enable', 'disable', 'start', 'stop'] as const;

async function manageServices(form: Form, host: PcsdHost): Promise<HttpResponse> {
  const actions = [...itemsOf(form)].map(([id, item]) => {
    const { type, service, command } = item as { type?: unknown; service?: unknown; command?: unknown };
    const verb = COMMANDS.find((each) => each === command);
    if (type !== 'service_command' || service !== 'pacemaker_remote' || verb === undefined) {
      throw new BadRequest(`action (key: ${id}): unsupported`);
    }
    return [id, verb] as const;
  });
  const done = new Map<string, ItemResult>();
  for (const [id, verb] of actions) {
    const { status, output } = await host.control('pacemaker_remote', verb);
    done.set(id, status === 0 ? result('success') : result('fail', output.trim()));
  }
  return results('actions', done);
}

export const serviceStates = async (host: PcsdHost): Promise<Record<string, ServiceState>> =>
  Object.fromEntries(await Promise.all(REPORTED_SERVICES.map(async (name) => [name, await host.state(name)] as const)));

async function hostStatus(host: PcsdHost): Promise<HttpResponse> {
  const services = await serviceStates(host);
  const flags = (['corosync', 'pacemaker'] as const).flatMap((name) => [
    [name, services[name]?.running],
    [`${name}_enabled`, services[name]?.enabled],
  ]);
  return json({ node: { ...Object.fromEntries(flags), services } });
}

async function versions(host: PcsdHost): Promise<HttpResponse> {
  const parts = await Promise.all((['pcsd', 'pacemaker', 'corosync'] as const).map((name) => host.version(name)));
  const [pcs, pacemaker, corosync] = parts.map((version) => version?.split('.').map(Number) ?? null);
  return json({ rhel: null, pcs, pacemaker, corosync });
}

/** With `pid`, reports whether that lock owner runs on this host. Otherwise swaps the owner `from` for `to`. */
async function clusterLock(form: Form, host: PcsdHost): Promise<HttpResponse> {
  const [from = '', to = '', pid = '', start = ''] = ['from', 'to', 'pid', 'start'].map((name) => form.get(name));
  if ((to !== '' && !isOwner(to)) || !/^\d*$/.test(pid + start) || /[^ -~]/.test(from))
    throw new BadRequest('invalid lock owner');
  const [program = '', ...args] = pid ? processCommand(pid, start) : swapCommand(from, to);
  const { status, output, stdout } = await host.run(program, args);
  if (pid) return json(mayBeRunning(status));
  return status === 0 && stdout !== undefined ? json(stdout.trim()) : refused(output);
}

async function stop(host: PcsdHost, form: Form): Promise<ProgramResult> {
  if (!form.has('force')) await refuseQuorumLoss(host);
  return stopCluster(host, form.get('component')?.toLowerCase());
}

export const CLUSTER_ROUTES: Routes = {
  check_host: { needs: 'read', run: (_, host) => checkHost(host) },
  cluster_destroy: {
    needs: 'full',
    run: forwardable('destroy', (host, form) => destroyCluster(host, form.get('reason'))),
  },
  cluster_disable: { needs: 'write', run: forwardable('disable', disableCluster) },
  cluster_enable: { needs: 'write', run: forwardable('enable', enableCluster) },
  cluster_lock: { needs: 'full', run: clusterLock },
  // A start changes no setting, and interrupts nothing.
  cluster_start: { needs: 'write', admitsRestricted: true, run: forwardable('start', startCluster) },
  cluster_stop: { needs: 'write', run: forwardable('stop', stop) },
  get_sw_versions: { needs: 'read', run: (_, host) => versions(host) },
  manage_services: { needs: 'write', run: manageServices },
  status: { needs: 'read', run: (_, host) => hostStatus(host) },
};
