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
import { quoteWords } from '../../lib/command/quote.js';
import { predict } from '../../lib/editing/impact.js';
import { foresee, missedGoal, placementOf, restartImpact, unmanagedPart } from '../../lib/editing/live.js';
import { errorOf, type Plan, planOfPreview } from '../../lib/editing/transaction.js';
import { run, wordsOf } from './commands.js';
import { blockedMoves, endedRelocations } from './moves.js';
import { type ChangeRequest, isName, type OperationName } from './request.js';
import { type Requester, settingsFor } from './review.js';

type OperationRequest = Extract<ChangeRequest, { kind: 'operation' }>;

/** The subject of a cleanup of all resources. */
const ALL = '';

/** A move that only a lasting constraint can make. */
export class NeedsConstraint extends CibError {
  constructor(
    message: string,
    readonly line: string,
  ) {
    super('EINVAL', message);
  }
}

/** An action on the cluster that leaves its configuration as it was. */
interface Operation {
  /** The arguments of `pcs`. */
  readonly words: readonly string[];
  /** Only an operation that crm and pcs can preview has an id. */
  plan(
    client: LiveClient,
    cib: Element,
    requester: Requester,
  ): Promise<
    Partial<Pick<Plan, 'impact' | 'id'>> & { readonly remarks?: readonly string[]; readonly notes?: readonly string[] }
  >;
}

const OPERATIONS: Readonly<Record<OperationName, (subject: string, node: string | undefined) => Operation>> = {
  cleanup: (resource, node) => ({
    words: [
      'resource',
      'cleanup',
      ...(resource === ALL ? [] : [resource]),
      ...(node === undefined ? [] : [`node=${node}`]),
    ],
    async plan(client, cib, requester) {
      if (resource !== ALL) requireResource(await clusterOf(cib, requester), resource);
      return (await rehearse(this.words, client, requester)).plan;
    },
  }),
  move: (resource, node) => ({
    words: ['resource', 'move', resource, ...(node === undefined ? [] : [node])],
    async plan(client, cib, requester) {
      const cluster = await clusterOf(cib, requester);
      requireManaged(cluster, resource);
      const lasting = ['resource', 'move-with-constraint', ...this.words.slice(2)];
      const { cib: moved, plan } = await rehearse(lasting, client, requester);
      const blocked = await blockedMoves(client, { base: cib, cib: moved }, requester.now());
      if (blocked.length > 0) throw new CibError('EINVAL', blocked.join('\n'));
      if (plan.refusal) throw errorOf(plan.refusal);
      await run([...this.words, '--dry-run'], client, requester.now).catch(async (error: unknown) => {
        const { cluster: settled } = await foresee(client, moved, requester.now());
        const missed = missedGoal(settled, {
          kind: 'move',
          id: resource,
          node,
          before: placementOf(cluster, resource),
        });
        if (missed !== undefined || !(error instanceof CibError)) throw error;
        throw new NeedsConstraint(error.message, quoteWords(lasting));
      });
      const remarks = ['A location constraint makes the move, and is then removed.'];
      const notes = endedRelocations(cib, moved, resource).map((id) => `the move also deletes the constraint ${id}`);
      return { ...plan, remarks, notes };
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
      requireManaged(await clusterOf(cib, requester), resource);
      return { impact: await restartImpact(client, cib, [resource], new Date(requester.now())) };
    },
  }),
};

/** Runs a pcs command on a copy of the CIB. */
async function rehearse(
  words: readonly string[],
  client: LiveClient,
  requester: Requester,
): Promise<{ cib: Element; plan: Plan }> {
  const settings = settingsFor(requester);
  const copy = await PreviewClient.of(client, settings.now);
  await run(words, copy, requester.now);
  return { cib: copy.cib, plan: await planOfPreview(copy, { ...settings, removal: undefined }) };
}

/** A typed line that is one of the operations becomes that operation. */
export function withOperations(request: ChangeRequest): ChangeRequest {
  if (!('lines' in request) || request.lines.length !== 1) return request;
  const [noun, verb, ...rest] = wordsOf(request.lines[0] ?? '');
  if (!rest.every(isName)) return request;
  const operation = (name: OperationName, subject = ALL, node?: string): ChangeRequest => ({
    kind: 'operation',
    name,
    subject,
    node,
  });
  const command = `${noun} ${verb}`;
  if (command === 'stonith fence' && rest.length === 1) return operation('fence', rest[0]);
  if (command === 'resource restart' && rest.length === 1) return operation('restart', rest[0]);
  if (command === 'resource move' && [1, 2].includes(rest.length)) return operation('move', rest[0], rest[1]);
  if (command !== 'resource cleanup' && command !== 'stonith cleanup') return request;
  const nodes = rest.flatMap((word) => /^node=(.+)$/.exec(word)?.[1] ?? []);
  const resources = rest.filter((word) => !word.includes('='));
  const isPlain = nodes.length <= 1 && resources.length <= 1 && nodes.length + resources.length === rest.length;
  return isPlain ? operation('cleanup', resources[0], nodes[0]) : request;
}

const clusterOf = async (cib: Element, { now }: Requester): Promise<Cluster> =>
  unpack((await upgradeConfigured(cib.clone())).root, { now: now() });

export const operationOf = ({ name, subject, node }: OperationRequest): Operation => OPERATIONS[name](subject, node);

function notFound(subject: string): never {
  throw new CibError('ENXIO', `${subject} not found`);
}

/** A cloned primitive is found by its first instance. */
const requireResource = (cluster: Cluster, id: string): Resource =>
  findResource(cluster, id) ?? findResource(cluster, `${id}:0`) ?? notFound(`resource ${id}`);

function requireManaged(cluster: Cluster, id: string): void {
  requireResource(cluster, id);
  const part = unmanagedPart(cluster, id);
  if (part === undefined) return;
  const reason = cluster.options.maintenanceMode ? 'the cluster is in maintenance mode' : `${part} is unmanaged`;
  throw new CibError('EAGAIN', `The cluster does not stop or start ${id} now: ${reason}.`);
}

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
  { name, subject }: OperationRequest,
): Promise<void> {
  // A move writes its constraint as the user.
  if (name === 'move') return;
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
