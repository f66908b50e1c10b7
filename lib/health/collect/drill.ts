/** Runs `validate-all` on this node, to check whether resources that run elsewhere could start here. */

import { existsSync } from 'node:fs';
import { join, normalize } from 'node:path';
import { parameters } from '../../../cib/cluster/meta.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { groupOf, isPrimitive, primitivesOf, within } from '../../../cib/cluster/model/relations.js';
import type { Primitive, Resource } from '../../../cib/cluster/model/resource.js';
import { agentCall } from '../../agents/call.js';
import { runAgent } from '../../agents/run.js';
import type { Environment } from '../../os/environment.js';
import { schedule } from '../../scheduler/schedule.js';
import { mayRun, runsOnHost } from '../checks/agents.js';
import type { DrillResult } from '../facts.js';
import { agentSpec, configuredId } from '../survey.js';

const VALIDATE_TIMEOUT_MS = 20_000;
const OCF_UNIMPLEMENTED = 3;

export async function drill(cluster: Cluster, name: string, env: Environment): Promise<DrillResult[]> {
  const running = new Set(
    [...primitivesOf(cluster)].filter((each) => each.activeNodes.some((node) => node.name === name)).map(configuredId),
  );
  // Ignore the status, in which a failed probe would ban the resource from the node and hide the problem.
  const located = schedule(cluster.cib, { now: cluster.run.now, locationOnly: true });
  const node = located.nodes.find((each) => each.name === name);
  const primitives = new Map([...primitivesOf(located)].filter(runsOnHost).map((each) => [configuredId(each), each]));
  const unmanaged = new Set([...primitivesOf(cluster)].filter(({ managed }) => !managed).map(configuredId));
  const isInMaintenance = cluster.nodes.some((each) => each.name === name && each.maintenance);
  const results: DrillResult[] = [];
  for (const [resource, primitive] of primitives) {
    if (!node || running.has(resource) || primitive.agent.class !== 'ocf' || !mayRun(primitive, node)) continue;
    // An administrator may be working on the resource, and validation can have side effects.
    if (isInMaintenance || unmanaged.has(resource)) {
      results.push({ resource, verdict: 'unchecked', reason: 'it is unmanaged or in maintenance mode' });
      continue;
    }
    const result = await validate(primitive, node, env);
    const explains = (other: Primitive): boolean =>
      result.verdict === 'failed'
        ? mayProvide(other, primitive, parameters(primitive, node)) &&
          (!result.device || mayHold(other, result.device, node))
        : isInside(result.reason, other, node);
    const isFault = result.verdict === 'failed' || result.verdict === 'no-mount-point';
    const providers = isFault ? predecessorsOf(primitive).filter(explains).map(configuredId) : [];
    const absent = [...new Set(providers)].filter((id) => !running.has(id));
    const reason = `it depends on ${absent.join(', ')}, which this node does not run (${result.reason})`;
    results.push({
      resource,
      ...(absent.length > 0 ? { verdict: 'unchecked', reason } : { verdict: result.verdict, reason: result.reason }),
    });
  }
  return results;
}

interface Validation extends Omit<DrillResult, 'resource'> {
  /** The device of a mount, if that is missing. */
  readonly device?: string;
}

async function validate(primitive: Primitive, node: Node, env: Environment): Promise<Validation> {
  const call = agentCall(primitive, node.name, 'validate-all');
  const values = new Map(call.parameters).set('CRM_meta_timeout', String(VALIDATE_TIMEOUT_MS));
  // With replication, pgsql's validate-all edits postgresql.conf; older releases do so at every check level.
  if (call.agent.type === 'pgsql') values.set('rep_mode', 'none');
  // At level 0 an agent may check only the parameters, and not the host.
  const validation = { ...call, parameters: values.set('OCF_CHECK_LEVEL', '10'), timeoutMs: VALIDATE_TIMEOUT_MS };
  const { status, exit, reason, stderr = '' } = await runAgent(validation, env);
  if (status === 'timeout') return { verdict: 'unchecked', reason: 'validate-all timed out' };
  if (exit === OCF_UNIMPLEMENTED) return { verdict: 'unchecked', reason: 'its agent has no validate-all' };
  if (exit !== 0)
    return {
      verdict: 'failed',
      reason: exitReasonsIn(stderr) || reason || stderr.trim().split('\n').at(-1) || `exit status ${exit}`,
    };
  const directory = mountPointOf(primitive, node);
  // The agent only logs a missing device.
  const device = directory && deviceFileOf(values.get('device') ?? '');
  if (device && !existsSync(device)) return { verdict: 'failed', reason: `device ${device} does not exist`, device };
  if (directory && !existsSync(directory)) return { verdict: 'no-mount-point', reason: directory };
  return { verdict: 'passed', reason: '' };
}

const mountPointOf = (primitive: Primitive, node: Node): string | undefined =>
  agentSpec(primitive) === 'ocf:heartbeat:Filesystem' ? parameters(primitive, node).get('directory') : undefined;

/** Whether a resource may provide a device. A Filesystem resource provides only paths below its mount point. */
const mayHold = (provider: Primitive, device: string, node: Node): boolean =>
  mountPointOf(provider, node) === undefined || isInside(device, provider, node);

/** Whether a directory lies in the file system that a resource mounts. */
function isInside(directory: string, resource: Primitive, node: Node): boolean {
  const mountPoint = mountPointOf(resource, node);
  return mountPoint !== undefined && normalize(directory).startsWith(join(mountPoint, '/'));
}

/** The file that a mount's device must be. Undefined for network and virtual file systems. */
function deviceFileOf(device: string): string | undefined {
  if (/^\/(?!\/)/.test(device)) return device;
  const [, kind = '', name] = /^(UUID=|LABEL=|-[UL]|--uuid|--label)[= ]*"?([\w.-]+)"?$/.exec(device) ?? [];
  // Without udev, these links do not exist.
  return name && existsSync('/dev/disk') ? `/dev/disk/by-${/u/i.test(kind) ? 'uuid' : 'label'}/${name}` : undefined;
}

/** An agent may give several exit reasons, of which the first is often the specific one. */
const exitReasonsIn = (stderr: string): string =>
  [...new Set([...stderr.matchAll(/ocf-exit-reason:(.+)/g)].map(([, text]) => text))].join('; ');

const ADDRESS = /^(?:IPaddr2?|IPv6addr)$/;
const ROUTING = /^(?:Route|IPsrcaddr)$/;
/** Agents and systemd units. */
const INTERFACE = /^iface-|^ipsec$|vpn|wg-quick|wireguard|openvswitch/i;
const PROVIDES_NOTHING = /^(?:SendArp|portblock|azure-lb|MailTo|Delay|ping|ethmonitor)$/;

/** Whether the absence of a predecessor, on a passive node, can be why a resource fails its validation. */
function mayProvide(
  { agent: { type: provider } }: Primitive,
  { agent: { type } }: Primitive,
  values: ReadonlyMap<string, string>,
): boolean {
  const isAddress = ADDRESS.test(provider);
  // Without `nic`, the agent looks for an interface on the address's network.
  if (ADDRESS.test(type)) return INTERFACE.test(provider) || (isAddress && !values.get('nic'));
  if (ROUTING.test(type)) return INTERFACE.test(provider) || isAddress || ROUTING.test(provider);
  // `nginx -t` binds the addresses in its configuration file.
  if (type === 'nginx' && isAddress) return existsSync(values.get('configfile') || '/etc/nginx/nginx.conf');
  return !isAddress && ![ROUTING, INTERFACE, PROVIDES_NOTHING].some((kind) => kind.test(provider));
}

/** A primitive's transitive dependencies through groups, colocations and orderings. */
function predecessorsOf(primitive: Primitive): Primitive[] {
  const { orderings } = primitive.cluster;
  const found = new Set<Resource>([primitive]);
  for (const dependant of found) {
    const members = groupOf(dependant)?.children ?? [];
    const needed = members.slice(0, members.indexOf(dependant));
    for (let each: Resource | undefined = dependant; each; each = each.parent) {
      needed.push(...each.thisWithColocations.filter(({ score }) => score > 0).map(({ primary }) => primary));
      for (const { constraint, firstResource, thenResource, thenTask } of orderings)
        if (constraint && firstResource && thenResource === each && /start|promote/.test(thenTask))
          needed.push(firstResource);
    }
    for (const resource of needed) for (const part of within(resource)) found.add(part);
  }
  return [...found].filter(isPrimitive).filter((each) => configuredId(each) !== configuredId(primitive));
}
