/** The host engine over pcsd. Progress is reported for each request, with pcs's messages. */

import { hostname } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { CibError } from '../../../cib/result/error.js';
import { errorMessageOf, type Reply } from '../../../lib/clients/pcsd/request.js';
import { QDEVICE, STOP_TIMEOUT_SECONDS } from '../../../lib/corosync/stack.js';
import { type HostOperation, runOperation } from '../../../lib/hosts/driver.js';
import { everywhere, ifReachable, nodeError } from '../../../lib/hosts/fanout.js';
import type { HostEngine, Hosts } from '../../../lib/hosts/hosts.js';
import { Interruption } from '../../../lib/hosts/interruption.js';
import { isOwnerHost } from '../../../lib/os/cluster-lock.js';
import { hostNameOf } from '../../../lib/os/lab.js';
import { HostError } from '../../../lib/os/processes/host-error.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { baselineOf } from '../corosync/file.js';
import { localCib } from './cib.js';
import { requestHosts } from './client.js';
import { distribute } from './files.js';
import { checkKnown, isKnown } from './known.js';
import { requestLocally } from './local.js';
import { pcsdNodeFiles } from './node-files.js';
import { nodeOrHostName } from './own-name.js';
import { pcsdSbd } from './sbd.js';

export type Fields = Readonly<Record<string, string>>;

export interface PcsdEngine extends HostEngine {
  readonly pcs: PcsContext;
  /** The name by which other nodes know this host. Without pcsd, `context.host` is the host name. */
  readonly ownNode: string;
  /**
   * @returns the body of the reply
   * @throws HostError unless the request succeeded
   */
  request(node: string, action: string, form?: Fields): Promise<string>;
}

export interface Targets {
  readonly nodes: readonly string[];
  /** The only target is the local host, and requests run in this process instead of going to pcsd. */
  readonly isDirect?: boolean;
}

const STOPS_RESOURCES: ReadonlySet<string> = new Set(['cluster_stop', 'cluster_destroy']);

/** Newer releases of upstream's pcsd use the second form. */
const NO_CONFIGURATION = /^Unable to read corosync|Unable to read Corosync configuration.*No such file/;

/** @returns undefined if pcsd does not support the request */
export type OptionalRequest = (node: string, action: string, form?: Fields) => Promise<string | undefined>;
type Send = (node: string, action: string, form?: Fields) => Promise<Reply>;

export function pcsdEngine(context: PcsContext, isDirect = false): PcsdEngine {
  const isDryRun = context.has('dry-run');
  const own = nodeOrHostName(context);
  const send: Send = async (node, action, form = {}) => {
    // A stale lock names this host by its node name.
    if (isDirect && [hostname(), own].includes(node)) return requestLocally(context, action, form);
    if (!isKnown(context, node)) return { kind: 'unreachable', reason: 'the host is not known to pcs' };
    const seconds = STOPS_RESOURCES.has(action) ? STOP_TIMEOUT_SECONDS : undefined;
    return (await requestHosts(context, [node], action, form, seconds)).get(node) as Reply;
  };
  const request: PcsdEngine['request'] = async (node, action, form) => bodyOf(node, await send(node, action, form));
  return {
    pcs: context,
    ownNode: own,
    request,
    context: {
      env: context.env,
      host: isDirect ? hostNameOf(context.env) : own,
      now: () => context.world.now(),
      sleep,
    },
    hosts: pcsdHosts(context, send, request),
    baseline: baselineOf(context),
    interruption: new Interruption(),
    isDryRun,
    isForced: context.has('force'),
    note: (text) => (isDryRun ? context.world.write(`${text}\n`) : context.reports.debug(text)),
    warn: (text) => context.reports.warning(text),
  };
}

/**
 * Runs an operation, by default under the cluster lock.
 * @throws Refused
 */
export async function changeHosts(
  context: PcsContext,
  name: string,
  {
    nodes,
    isDirect,
    takesLock = true,
    ...guard
  }: Targets & Pick<HostOperation, 'tolerated' | 'origin'> & { readonly takesLock?: boolean },
  plan: (engine: PcsdEngine) => ReturnType<HostOperation['plan']>,
): Promise<void> {
  if (!isDirect) checkKnown(context, nodes);
  const engine = {
    ...pcsdEngine(context, isDirect),
    // With no lock to release, a signal need not wait for a slow request.
    ...(!takesLock && { interruption: new Interruption((task) => task()) }),
  };
  const ownNode = isOwnerHost(engine.ownNode) ? engine.ownNode : hostname();
  try {
    await runOperation(engine, { name, nodes: takesLock ? nodes : [], ownNode, ...guard, plan: () => plan(engine) });
  } catch (error) {
    throw error instanceof CibError ? new Refused([error.message, ...error.details].join('\n')) : error;
  }
}

class RequestError extends HostError {
  /** @param text the message as pcs prints it, which does not always begin with the node name */
  constructor(
    node: string,
    reply: Reply,
    readonly text = errorMessageOf(node, reply) ?? '',
  ) {
    super(reply.kind === 'answered' ? 'EIO' : 'ENOTCONN', node, text.replace(`${node}: `, ''));
  }
}

export const errorText = ({ node, error }: { readonly node: string; readonly error: CibError }): string =>
  error instanceof RequestError ? error.text : nodeError(node, error);

function bodyOf(node: string, reply: Reply): string {
  if (reply.kind === 'answered' && reply.status === 200) return reply.body;
  throw new RequestError(node, reply);
}

interface ReportedService {
  readonly installed: boolean;
  readonly running: boolean;
  readonly enabled: boolean;
}

function pcsdHosts(context: PcsContext, send: Send, request: PcsdEngine['request']): Hosts {
  const { reports } = context;
  const requestIfSupported: OptionalRequest = async (node, action, form) => {
    const reply = await send(node, action, form);
    return reply.kind === 'answered' && reply.status === 404 ? undefined : bodyOf(node, reply);
  };
  return {
    ...pcsdSbd(context, request, requestIfSupported),
    openCib: () => context.cib(),
    async readConfiguration(node) {
      const reply = await send(node, 'get_corosync_conf');
      const isAbsent = reply.kind === 'answered' && reply.status === 400 && NO_CONFIGURATION.test(reply.body);
      return isAbsent ? undefined : bodyOf(node, reply);
    },
    async writeConfiguration(nodes, data) {
      // `distribute` throws once an error has been reported, so a rollback must send the file directly.
      if (reports.failed)
        return everywhere(nodes, (node) => request(node, 'set_corosync_conf', { corosync_conf: data }));
      reports.info('Sending updated corosync.conf to nodes...');
      const file = { type: 'corosync_conf', data, rewrite_existing: true };
      for (const node of await distribute(context, nodes, { 'corosync.conf': file }))
        reports.info(`${node}: Succeeded`);
    },
    readOutdated: (node) => requestIfSupported(node, 'get_outdated_nodes'),
    writeOutdated: (node, record) => requestIfSupported(node, 'set_outdated_nodes', { record }),
    async reload(node) {
      const { code, message } = JSON.parse(await request(node, 'reload_corosync_conf')) as Fields;
      if (code !== 'reloaded') throw new HostError('EIO', node, message || 'Unable to reload corosync configuration');
      reports.info(`${node}: Corosync configuration reloaded`);
    },
    readCib: () => localCib(context),
    quorumStatus: (node) => request(node, 'get_quorum_info'),
    linkStatus: (node) => requestIfSupported(node, 'get_link_status'),
    async state(node, unit) {
      const { services } = JSON.parse(await request(node, 'check_host')) as {
        services: Record<string, ReportedService>;
      };
      if (unit !== QDEVICE) return services[unit] ?? {};
      // Upstream's pcsd looks for a unit named `qdevice`, and never finds it.
      return services['qdevice']?.installed ? services['qdevice'] : {};
    },
    start: async (node) => void (await request(node, 'cluster_start')),
    stop: async (node, component) => void (await request(node, 'cluster_stop', { component, force: '1' })),
    controlDevice: async (node, verb) => reports.info(`${node}: ${await request(node, `qdevice_client_${verb}`)}`),
    ...pcsdNodeFiles(context, request, requestIfSupported),
    // Upstream's pcsd has no lock.
    swapLock: async (node, from, to) =>
      JSON.parse((await requestIfSupported(node, 'cluster_lock', { from, to })) ?? 'null') ?? to,
    async isRunning({ host, pid, startTime: start }) {
      const body = await ifReachable(requestIfSupported(host, 'cluster_lock', { pid, start }));
      return body === undefined ? undefined : body === 'true';
    },
  };
}
