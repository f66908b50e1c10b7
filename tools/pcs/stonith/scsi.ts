import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { calculateDigests } from '../../../cib/cluster/operations/digest.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { type Definition, resourceView, settingsOf } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { Interruption } from '../../../lib/hosts/interruption.js';
import { UNFENCING_TASK } from '../../../lib/scheduler/actions/fence.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { argsAfter, byKeyword } from '../cli/words.js';
import { patchCib, queryCib } from '../cluster/cib.js';
import { readCorosync } from '../corosync/file.js';
import { isRunning, nodeNames } from '../corosync/save.js';
import { findElement, searchProblem } from '../editing/elements.js';
import { listed, plural } from '../output/text.js';
import { callApi, requestOrReport } from '../pcsd/client.js';
import { type NodeAttribute, withAttributes } from './transient-attributes.js';

/**
 * Changes the disks of fence_scsi and fence_mpath on a running cluster. A parameter change would restart the device
 * and every resource that requires unfencing. To avoid that, the nodes are unfenced on the new disks first, and the
 * digests in the resource history are rewritten to match the new parameters.
 */

const AGENTS = ['fence_mpath', 'fence_scsi'];

/** `set DEV…`, or `add DEV…` and `remove DEV…` */
function wantedDisks(words: readonly string[], current: readonly string[], id: string, context: PcsContext): string[] {
  const found = byKeyword(words, ['set', 'add', 'remove', 'delete'], false);
  const disks = (keyword: string): readonly string[] => argsAfter(found, keyword);
  const isMixed = found.has('set') && found.size > 1;
  if (isMixed || [...found.keys()].some((keyword) => disks(keyword).length === 0)) {
    throw new CommandLineError('', {
      usage: true,
      hint: 'You must specify either list of set devices or at least one device for add or delete/remove devices',
    });
  }
  if (found.has('set')) return [...new Set(disks('set'))].sort();
  const added = disks('add');
  const removed = [...disks('remove'), ...disks('delete')];
  const { reports } = context;
  const both = added.filter((disk) => removed.includes(disk));
  if (both.length > 0)
    reports.error(`${plural(both, 'Device')} ${listed(both)} cannot be added and removed at the same time`);
  const existing = added.filter((disk) => current.includes(disk));
  if (existing.length > 0) {
    reports.error(
      `Cannot add ${plural(existing, 'device')} ${listed(existing)}, already present in the stonith resource '${id}'`,
    );
  }
  const missing = removed.filter((disk) => !current.includes(disk));
  if (missing.length > 0) {
    reports.error(
      `Cannot remove ${plural(missing, 'device')} ${listed(missing)}, not present in the stonith resource '${id}'`,
    );
  }
  const left = new Set([...current, ...added].filter((disk) => !removed.includes(disk)));
  if (left.size === 0) reports.error(`Cannot remove all devices from the stonith resource '${id}'`);
  reports.check();
  return [...left].sort();
}

const updateError = (reason: string): Refused =>
  new Refused(`Unable to perform restartless update of scsi devices: ${reason}`);

/**
 * The device, if its disks can be changed.
 * @throws Refused
 */
function requireScsiDevice(cib: Element, id: string): Element {
  const device = findElement(cib, id);
  if (device?.name !== 'primitive') throw new Refused(searchProblem(cib, id, undefined, 'primitive'));
  const { agent: { type = '' } = {}, isFenceDevice } = resourceView(device);
  if (!isFenceDevice || !AGENTS.includes(type)) {
    throw new Refused(
      `Resource '${id}' is not a stonith resource or its type '${type}' is not supported for devices update. Supported types: ${listed(AGENTS)}`,
    );
  }
  const disks = disksOf(device);
  if (!disks.some(({ value }) => value)) {
    throw updateError(`no devices option configured for stonith device '${id}'`);
  }
  // Rules can give each node its own paths, which one list would overwrite.
  if (new Set(disks.map(({ value }) => value)).size > 1)
    throw updateError(`stonith device '${id}' has more than one devices option`);
  // Other devices would get the new disks without being unfenced.
  if (disks.some(({ isOwn }) => !isOwn)) throw updateError(`stonith device '${id}' shares its devices option`);
  return device;
}

const disksOf = (device: Element): readonly Definition[] =>
  settingsOf(device, 'instance_attributes').definitions('devices');

/** `pcs stonith update-scsi-devices` */
export async function updateDisks([id, ...words]: readonly string[], context: PcsContext): Promise<void> {
  if (id === undefined || words.length === 0) throw new CommandLineError();
  const before = await queryCib(context);
  const after = before.clone();
  const device = requireScsiDevice(after, id);
  const current = disksOf(device)[0]?.value.match(/[^\s,]+/g) ?? [];
  const wanted = wantedDisks(words, current, id, context);
  for (const { pair } of disksOf(device)) pair.set('value', wanted.join(','));
  const cluster = unpack(after, { now: context.world.now().getTime() });
  rewriteHistory(after, cluster, id);
  const attributes = rewriteUnfencing(after, cluster, id);
  await unfenceNewDisks(context, device, current, wanted);
  const change = {
    apply: () => patchCib(context, before, after),
    isInEffect: async () => disksOf(requireScsiDevice(await queryCib(context), id))[0]?.value === wanted.join(','),
  };
  // Ctrl-C must not leave attributes that differ from the configuration.
  await new Interruption().during(() => withAttributes(context, attributes, change));
}

/**
 * Each node has attributes with `ID:AGENT:DIGEST,` for the devices that unfenced it. With an outdated digest it is
 * unfenced again, which restarts its resources.
 * @returns the rewritten attributes
 */
function rewriteUnfencing(cib: Element, cluster: Cluster, id: string): NodeAttribute[] {
  const device = cluster.resourcesById.get(id);
  const rewritten: NodeAttribute[] = [];
  for (const state of cib.child('status')?.elements('node_state') ?? []) {
    const node = cluster.nodes.find(({ name }) => name === state.get('uname'));
    if (!device || !node) continue;
    const { all, secure } = calculateDigests(device, node, { task: UNFENCING_TASK, intervalMs: 0, secure: true });
    const digests = new Map([
      ['#digests-all', all],
      ['#digests-secure', secure],
    ]);
    for (const pair of state.child('transient_attributes')?.walk() ?? []) {
      const name = pair.get('name') ?? '';
      const digest = digests.get(name);
      if (digest === undefined) continue;
      const entries = (pair.get('value') ?? '').split(',');
      const value = entries
        .map((entry) => (entry.startsWith(`${id}:`) ? entry.replace(/[^:]*$/, digest) : entry))
        .join(',');
      pair.set('value', value);
      rewritten.push({ node: node.name, name, before: entries.join(','), after: value });
    }
  }
  return rewritten;
}

/** Updates the digests in the device's history to match its new parameters. */
function rewriteHistory(cib: Element, cluster: Cluster, id: string): void {
  const resource = cluster.resourcesById.get(id);
  const [node, ...others] = resource?.activeNodes ?? [];
  if (!resource || !node) throw updateError(`resource '${id}' is not running on any node`);
  if (others.length > 0) throw updateError(`resource '${id}' is running on more than 1 node`);
  const state = cib
    .child('status')
    ?.elements('node_state')
    .find((each) => each.get('uname') === node.name);
  const histories = state?.child('lrm')?.child('lrm_resources')?.elements('lrm_resource') ?? [];
  for (const operation of histories.find((each) => each.id === id)?.elements('lrm_rsc_op') ?? []) {
    const task = operation.get('operation') ?? '';
    if (task !== 'start' && task !== 'monitor') continue;
    const intervalMs = Number(operation.get('interval') ?? 0);
    const { all, secure, restart } = calculateDigests(resource, node, { task, intervalMs, operation, secure: true });
    const digests = { 'op-digest': all, 'op-secure-digest': secure, 'op-restart-digest': restart };
    for (const [name, digest] of Object.entries(digests)) {
      if (operation.has(name) && digest !== undefined) operation.set(name, digest);
    }
  }
}

/** Unfences the running nodes on the new disks, which the device would do only when it starts. */
async function unfenceNewDisks(
  context: PcsContext,
  device: Element,
  current: readonly string[],
  wanted: readonly string[],
) {
  if (wanted.every((disk) => current.includes(disk))) return;
  const { reports } = context;
  const status = await requestOrReport(context, nodeNames(readCorosync(context)), 'status', { version: '2' });
  reports.check();
  const nodes = [...status].filter(([, body]) => isRunning(body)).map(([name]) => name);
  const disks = { original_devices: current, updated_devices: wanted };
  const { agent, parameters } = resourceView(device);
  const isMultipath = agent?.type === 'fence_mpath';
  const keys = new Map(
    [...(parameters.usual('pcmk_host_map') ?? '').matchAll(/([^=:; \t]+)[=:]([^=:; \t]+)/g)].map(([, node, key]) => [
      node as string,
      key as string,
    ]),
  );
  const missing = isMultipath ? nodes.filter((node) => !keys.has(node)) : [];
  if (missing.length > 0) {
    throw new Refused(
      `Missing mpath reservation ${plural(missing, 'key')} for ${plural(missing, 'node')}: ${listed(missing)}, in 'pcmk_host_map'`,
    );
  }
  for (const node of nodes) {
    if (isMultipath) await callApi(context, node, 'scsi-unfence-node-mpath/v1', { key: keys.get(node), ...disks });
    else await callApi(context, node, 'scsi-unfence-node/v2', { node, ...disks });
  }
  reports.check();
}
