import { findResource } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { findNode } from '../../cib/cluster/nodes.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { CibError } from '../../cib/result/error.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import { sectionEntries } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import type { LiveClient } from '../../lib/clients/cib/client.js';
import { dryRunning } from '../../lib/clients/cib/forced.js';
import {
  isSubjectToAcls,
  readAllNodes,
  resolveNode,
  writingAllStates,
  writingState,
} from '../../lib/clients/cib/guard.js';
import { PreviewClient } from '../../lib/clients/cib/preview.js';
import { predict } from '../../lib/editing/impact.js';
import { heldCopy } from '../../lib/editing/live.js';
import { type Plan, planOfPreview } from '../../lib/editing/transaction.js';
import { run } from './commands.js';
import type { ChangeRequest, OperationName } from './request.js';
import { type Requester, settingsFor } from './review.js';

/** An action on the cluster that does not change its configuration. */
interface Operation {
  /** The arguments of `pcs`. */
  readonly words: readonly string[];
  /** Only an operation that crm and pcs can preview has an id. */
  plan(client: LiveClient, cib: Element, requester: Requester): Promise<Partial<Pick<Plan, 'impact' | 'id'>>>;
}

const OPERATIONS: Readonly<Record<OperationName, (subject: string) => Operation>> = {
  cleanup: (resource) => ({
    words: ['resource', 'cleanup', resource],
    async plan(client, cib, requester) {
      requireResource(await clusterOf(cib, requester), resource);
      const settings = settingsFor(requester);
      const copy = await PreviewClient.of(client, settings.now);
      await run(this.words, copy, requester.now);
      return planOfPreview(copy, { ...settings, removal: undefined });
    },
  }),
  fence: (node) => ({
    words: ['stonith', 'fence', node],
    async plan(client, cib, requester) {
      const copy = cib.clone();
      requestFencing(copy, findNode(await clusterOf(cib, requester), node)?.name ?? notFound(`node ${node}`));
      const impact = await predict(cib, copy, requester.now(), await client.installedScheduler?.());
      if (impact.effects.some(({ what }) => what.startsWith('Fence'))) return { impact };
      // The fencer acts even if the scheduler would not, as when fencing is disabled.
      const effects = [{ what: 'Fence', subject: node, interrupts: true, blocked: false }, ...impact.effects];
      return {
        impact: { unknown: 'the scheduler cannot simulate this fencing', ...impact, effects, interrupts: true },
      };
    },
  }),
  restart: (resource) => ({
    words: ['resource', 'restart', resource],
    async plan(client, cib, requester) {
      requireResource(await clusterOf(cib, requester), resource);
      const stop = { ids: [resource], cib: heldCopy(cib, [resource]), cause: `${resource} is restarted` };
      return { impact: await predict(cib, cib, requester.now(), await client.installedScheduler?.(), undefined, stop) };
    },
  }),
};

const clusterOf = async (cib: Element, { now }: Requester): Promise<Cluster> =>
  unpack((await upgradeConfigured(cib.clone())).root, { now: now() });

export const operationOf = ({ name, subject }: ChangeRequest & { kind: 'operation' }): Operation =>
  OPERATIONS[name](subject);

function notFound(subject: string): never {
  throw new CibError('ENXIO', `${subject} not found`);
}

/** A cloned primitive is found by its first instance. */
const requireResource = (cluster: Cluster, id: string): Resource =>
  findResource(cluster, id) ?? findResource(cluster, `${id}:0`) ?? notFound(`resource ${id}`);

/** Sets the transient attribute `terminate`, which makes the scheduler fence the node. */
function requestFencing(cib: Element, node: string): void {
  const state = cib
    .child('status')
    ?.elements('node_state')
    .find((each) => each.get('uname') === node);
  const pair = new Element('nvpair', { id: 'terminate', name: 'terminate', value: 'true' });
  const block = new Element('instance_attributes', { id: 'terminate-set' }, [pair]);
  const attributes = state?.child('transient_attributes');
  if (attributes) attributes.append(block);
  else state?.append(new Element('transient_attributes', { id: state.id ?? '' }, [block]));
}

/**
 * The daemons run an operation with pcsd's rights, so the user's ACLs are checked with a dry run on the CIB.
 * @throws CibError `EACCES`
 */
export async function checkOperation(
  client: LiveClient,
  cib: Element,
  { name, subject }: ChangeRequest & { kind: 'operation' },
): Promise<void> {
  const nodes = sectionEntries(cib, 'nodes', 'node');
  const known =
    client.backend === 'live' && (await isSubjectToAcls(client))
      ? await readAllNodes(client, 'pcsd')
      : [...nodes, ...(cib.child('status')?.elements('node_state') ?? [])];
  const requests = name === 'fence' ? [writingState(subject)] : writingAllStates(known);
  for (const request of requests.flatMap((each) => resolveNode(each, known))) {
    await dryRunning(client).call(request);
  }
}
