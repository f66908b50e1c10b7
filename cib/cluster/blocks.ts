/** The actions that the cluster's safeguards are blocking, each with the command that releases it. */
import { describeRefusal, describeWait, type PeerWait, readRefusals, readWaits } from '../document/blocks.js';
import { withoutInstance } from './find.js';
import { heldOutText, releaseText } from './held-nodes.js';
import { awaitedOperations, describeOperation } from './history/in-flight.js';
import { isProbeEntry, mayBeActive } from './history/operation.js';
import { currentRole } from './kinds/status.js';
import { lateMigrations } from './late-migrations.js';
import type { Cluster } from './model/cluster.js';
import { bundleOf, printableId, within } from './model/relations.js';
import type { Resource } from './model/resource.js';
import { Role } from './model/role.js';
import { faultText, remedyText, secretFaults } from './secret-faults.js';

export interface Block {
  readonly kind:
    | 'peer'
    | 'interlock'
    | 'fenced-boot'
    | 'held-node'
    | 'migration'
    | 'may-be-active'
    | 'promotion'
    | 'secret'
    | 'in-flight';
  /** The resource id without an instance number. Undefined if the block affects all resources. */
  readonly resource?: string;
  readonly text: string;
  /** When and how the block ends. */
  readonly release: string;
}

/**
 * Whether a blocked instance may still be promoted although its recorded role is lower. Pacemaker promotes a second
 * instance in this case.
 */
export const mayHidePromotion = (instance: Resource): boolean =>
  currentRole(instance) !== Role.promoted &&
  [...within(instance)].some(({ blocked, mayBePromoted }) => blocked && mayBePromoted);

export const blocksOf = (cluster: Cluster): Block[] => [
  ...controllerBlocks(cluster),
  ...fencedBoots(cluster),
  ...heldNodes(cluster),
  ...migrationsFromFencedNodes(cluster),
  ...uncertainResources(cluster),
  ...doubts(cluster),
  ...blockedPromotions(cluster),
  ...nodesWithoutSecret(cluster),
  ...operationsInFlight(cluster),
];

export const blockWarnings = (cluster: Cluster): string[] =>
  blocksOf(cluster).flatMap(({ text, release }) => [text, release]);

export function peerBlock(wait: PeerWait): Block {
  const option = wait.phase === 'election' ? 'election-timeout' : 'join-integration-timeout';
  const commands = wait.nodes.map((node) => `stonith_admin --reboot ${node}`).join('; ');
  return { kind: 'peer', text: describeWait(wait), release: `The wait ends after ${option}, or with: ${commands}` };
}

function* controllerBlocks({ cib }: Cluster): IterableIterator<Block> {
  const states = cib.child('status')?.elements('node_state') ?? [];
  yield* readWaits(states).map(peerBlock);
  for (const refusal of readRefusals(states)) {
    const resource = withoutInstance(refusal.resource);
    const commands = refusal.holders.map((node) => `crm_resource --refresh --resource ${resource} --node ${node}`);
    yield {
      kind: 'interlock',
      resource,
      text: `At ${refusal.time} the interlock refused the ${describeRefusal(refusal)}`,
      release: `Once it is stopped there, run: ${commands.join('; ')} (for a node that is off: stonith_admin --confirm)`,
    };
  }
}

function* fencedBoots({ nodes }: Cluster): IterableIterator<Block> {
  for (const { name } of nodes.filter(({ staysFenced }) => staysFenced))
    yield {
      kind: 'fenced-boot',
      text: `${name} stays fenced and in standby: it has not rebooted since its fencing, and may still run resources`,
      release: `Reboot ${name}, or stop its services and run: stonith_admin --unfence ${name}`,
    };
}

function* heldNodes(cluster: Cluster): IterableIterator<Block> {
  for (const node of cluster.nodes) {
    const heldOut = heldOutText(cluster, node);
    if (heldOut) yield { kind: 'held-node', text: `${node.name} ${heldOut}`, release: releaseText(node) };
  }
}

function* migrationsFromFencedNodes(cluster: Cluster): IterableIterator<Block> {
  for (const { resource, source, target } of lateMigrations(cluster))
    yield {
      kind: 'migration',
      resource: withoutInstance(resource.id),
      text: `${resource.id} may run only on ${target.name}: its live migration from ${source.name} can outlast a fencing from the disk`,
      release: `Reboot ${source.name} and let it rejoin, or power it off and run: stonith_admin --confirm ${source.name}`,
    };
}

function* doubts(cluster: Cluster): IterableIterator<Block> {
  for (const { resource, node } of cluster.doubts) {
    const id = printableId(resource);
    const otherwise = node.maintenance
      ? `It starts on no new node until that works, or ${node.name} leaves maintenance mode`
      : `Before it starts on a new node, it is stopped on ${node.name}, and a failed stop can get that node fenced`;
    yield {
      kind: 'may-be-active',
      resource: withoutInstance(id),
      text: `${id} may also run on ${node.name}: its probe fails there`,
      release: `The probe is repeated, so repair its software there. ${otherwise}`,
    };
  }
}

function* uncertainResources({ failedOperations, resourcesById }: Cluster): IterableIterator<Block> {
  for (const entry of failedOperations.filter(mayBeActive)) {
    const id = entry.get('rsc-id') ?? '';
    const resource = resourcesById.get(id)?.unique ? id : withoutInstance(id);
    const node = entry.get('uname');
    const isProbe = isProbeEntry(entry);
    if (isProbe && resourcesById.get(id)?.blocked === false) continue;
    const cause = isProbe ? 'its agent cannot probe it' : 'both its stop and its probe have failed';
    const scope = `--resource ${resource} --node ${node}`;
    const repair = isProbe
      ? 'The probe is repeated every 10 s, so repair its software. Or correct its parameters'
      : 'Repair its software or parameters';
    const otherwise = isProbe
      ? `. Or stop it by hand and run: crm_resource --cleanup --override second-copy ${scope}`
      : '';
    yield {
      kind: 'may-be-active',
      resource: withoutInstance(id),
      text: `${resource} is blocked, and may still run on ${node}: it was started there, and ${cause}`,
      release: `${repair} and run: crm_resource --cleanup ${scope}${otherwise}`,
    };
  }
}

function* blockedPromotions({ resources, failedOperations }: Cluster): IterableIterator<Block> {
  const unbundled = resources.map((top) => bundleOf(top)?.child ?? top);
  for (const clone of unbundled.filter(({ promotable }) => promotable))
    for (const instance of clone.children.filter(mayHidePromotion))
      for (const { id, activeNodes } of [...within(instance)].filter(({ mayBePromoted }) => mayBePromoted)) {
        const resource = withoutInstance(id);
        const node = activeNodes[0]?.name;
        const isUnprobed = failedOperations.some(
          (entry) => entry.get('rsc-id') === id && isProbeEntry(entry) && mayBeActive(entry),
        );
        const cause = isUnprobed ? 'cannot be probed' : 'failed to stop';
        yield {
          kind: 'promotion',
          resource,
          text: `No other instance of ${resource} is promoted: it ${cause} on ${node}, and may be promoted there`,
          release: `Fence ${node}, or repair the instance and run: crm_resource --cleanup --resource ${resource} --node ${node}`,
        };
      }
}

function* nodesWithoutSecret(cluster: Cluster): IterableIterator<Block> {
  for (const fault of secretFaults(cluster))
    yield {
      kind: 'secret',
      resource: withoutInstance(fault.resource.id),
      text: `${fault.node.name} ${faultText(fault)}, and cannot run it`,
      release: `Store it: ${remedyText(fault)}`,
    };
}

function* operationsInFlight(cluster: Cluster): IterableIterator<Block> {
  for (const operation of awaitedOperations(cluster)) {
    const { resource, node } = operation;
    if (!resource) continue;
    yield {
      kind: 'in-flight',
      resource: withoutInstance(resource.id),
      text: `Actions that depend on the ${describeOperation(operation)} are waiting for its result`,
      release: `The wait ends with that operation or its timeout, or with: stonith_admin --reboot ${node.name}`,
    };
  }
}
