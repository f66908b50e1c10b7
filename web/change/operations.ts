/** The actions on the cluster that leave its configuration as it was. A transaction plans and commits each, except a fencing. */
import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { CibError } from '../../cib/result/error.js';
import { sectionEntries } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { type ErasedHistory, type LiveClient, runsPacemaker } from '../../lib/clients/cib/client.js';
import { queryCib, requireVisibleRoot } from '../../lib/clients/cib/find.js';
import { dryRunning } from '../../lib/clients/cib/forced.js';
import {
  isSubjectToAcls,
  readAllNodes,
  resolveNode,
  writingAllStates,
  writingState,
} from '../../lib/clients/cib/guard.js';
import { withClient } from '../../lib/clients/with-client.js';
import { localDaemons } from '../../lib/command/daemons.js';
import { checkHold, restartResources } from '../../lib/editing/holds.js';
import type { Impact } from '../../lib/editing/impact.js';
import { planOnNodes } from '../../lib/editing/impact.js';
import {
  cleanup,
  nodeNamedIn,
  type Operation,
  resourceNamed,
  TemporaryConstraints,
} from '../../lib/editing/operations.js';
import { changeBy, errorOf, Transaction } from '../../lib/editing/transaction.js';
import { activeNodes, type Goal, stateIn, unmanagedPart } from '../../lib/waiting/waiting.js';
import { failureViews } from '../view/failures.js';
import { wordsOf } from './commands.js';
import { endedRelocations, finishMove, startMove } from './moves.js';
import { type ChangeRequest, isName, type OperationName, type OperationRequest } from './request.js';
import { operationSettings, type Requester, waiterOf } from './review.js';

/** The subject of a cleanup of all resources. */
const ALL = '';

/** As in `pcs stonith fence`. */
const FENCING_TIMEOUT_MS = 120_000;

type State = Awaited<ReturnType<typeof stateIn>>;

type Prepared = Awaited<ReturnType<Operation>> & {
  readonly notes?: readonly string[];
  readonly clears?: readonly string[];
  readonly goals?: readonly Goal[];
  /** The commit is temporary. This runs after it, and returns further problems. */
  finish?(temporary: TemporaryConstraints): Promise<readonly string[]>;
  /** What has gone wrong after the write, which a verdict explains better. */
  readonly problems?: readonly string[];
};

type Prepare = (state: State, request: OperationRequest, client: LiveClient, requester: Requester) => Promise<Prepared>;

const OPERATIONS: Readonly<Record<Exclude<OperationName, 'fence'>, Prepare>> = {
  async cleanup(state, { subject, node }, { backend }) {
    const { cluster } = state;
    const wanted = {
      resources: subject === ALL ? undefined : new Map([[subject, resourceNamed(cluster, subject, 'anonymous')]]),
      node: node === undefined ? undefined : nodeNamedIn(cluster, node),
      force: false,
      failures: {},
    };
    const edits = cleanup(
      state,
      wanted,
      { backend, daemons: localDaemons(process.env, 'pcsd'), shadow: undefined },
      [],
    );
    return { ...edits, clears: failuresIn(state, edits.erased ?? []) };
  },
  async move(state, { subject: id, node }, client, requester) {
    requireManaged(state.cluster, id);
    const move = { client, id, node, promoted: false, strict: false, now: () => new Date(requester.now()) };
    const checked = await startMove(move, state);
    const notes = endedRelocations(checked, id).map((each) => `the move also deletes the constraint ${each}`);
    return {
      cib: checked.cib,
      notes,
      goals: [checked.goal],
      finish: (temporary) => finishMove(move, checked, temporary, requester),
    };
  },
  async restart({ cib, cluster }, { subject: id }, client, requester) {
    requireManaged(cluster, id);
    if (activeNodes(cluster, id).length === 0)
      throw new CibError('ENXIO', `${id} is not running anywhere and so cannot be restarted`);
    const texts: string[] = [];
    const send = async (): Promise<void> => {
      const { problems } = await restartResources(client, waiterOf(requester), { ids: [id], reviewed: cib });
      texts.push(...problems.map(({ text }) => text));
    };
    return { cib, restarted: [id], send, problems: texts };
  },
};

/** The failed operations in the histories that a cleanup erases. */
function failuresIn({ cluster }: State, erased: readonly ErasedHistory[]): string[] {
  const names = new Map(cluster.nodes.map(({ id, name }) => [id, name]));
  const places = new Set(erased.map(({ node, resource }) => `${withoutInstance(resource)} ${names.get(node)}`));
  return failureViews(cluster, (reason) => reason)
    .filter(({ resource, node }) => places.has(`${withoutInstance(resource)} ${node}`))
    .map(({ task, resource, node, result }) => `${task} of ${withoutInstance(resource)} on ${node}: ${result}`);
}

function requireManaged(cluster: Cluster, id: string): void {
  resourceNamed(cluster, id, 'basename');
  const part = unmanagedPart(cluster, id);
  if (part === undefined) return;
  const reason = cluster.options.maintenanceMode ? 'the cluster is in maintenance mode' : `${part} is unmanaged`;
  throw new CibError('EAGAIN', `The cluster does not stop or start ${id} now: ${reason}.`);
}

const actionOf = ({ isOff }: OperationRequest): 'off' | 'reboot' => (isOff ? 'off' : 'reboot');

async function fence(target: string, action: 'off' | 'reboot'): Promise<void> {
  const { state, status, reason } = await withClient(localDaemons(process.env, 'pcs').fencer(), (fencer) =>
    fencer.fence({ target, action, timeout: FENCING_TIMEOUT_MS }),
  );
  if (state !== 'success') throw new CibError('EINVAL', `unable to fence '${target}': ${reason ?? status}`);
}

async function checkedState(
  client: LiveClient,
  cib: Element,
  request: OperationRequest,
  { now }: Requester,
): Promise<State> {
  await checkOperation(client, requireVisibleRoot(cib), request);
  return stateIn(cib, client, new Date(now()));
}

/** A fencing writes nothing, so it needs no transaction. */
async function targetOf(client: LiveClient, request: OperationRequest, requester: Requester): Promise<string> {
  const { cluster } = await checkedState(client, await queryCib(client), request, requester);
  return nodeNamedIn(cluster, request.subject).name;
}

/** Only an operation that crm can preview has an id. */
export async function planOfOperation(
  client: LiveClient,
  request: OperationRequest,
  requester: Requester,
): Promise<{ impact: Impact | undefined; id?: string | undefined } & Pick<Prepared, 'notes' | 'clears'>> {
  const { name } = request;
  if (name === 'fence') {
    const context = { env: process.env, now: () => new Date(requester.now()), cib: async () => client };
    const { impact } = await planOnNodes(context, {
      kind: actionOf(request),
      nodes: [await targetOf(client, request, requester)],
    });
    return { impact };
  }
  let prepared: Prepared | undefined;
  const change = await changeBy(client, async (cib) => {
    prepared = await OPERATIONS[name](await checkedState(client, cib, request, requester), request, client, requester);
    return prepared;
  });
  const { impact, id, refusal } = await new Transaction(client, change, operationSettings(requester)).plan();
  if (refusal) throw errorOf(refusal);
  return { impact, id, notes: prepared?.notes ?? [], clears: prepared?.clears ?? [] };
}

/** @throws PlanRefused with nothing changed */
export async function commitOperation(
  client: LiveClient,
  request: OperationRequest,
  requester: Requester,
  ifPlan: string | undefined,
): Promise<Pick<Prepared, 'problems' | 'goals'>> {
  const { name } = request;
  if (name === 'fence') {
    await fence(await targetOf(client, request, requester), actionOf(request));
    return {};
  }
  const temporary = new TemporaryConstraints(client, waiterOf(requester));
  let prepared: Prepared | undefined;
  const change = await changeBy(client, async (cib) => {
    prepared = await OPERATIONS[name](await checkedState(client, cib, request, requester), request, client, requester);
    temporary.edits = { base: cib, cib: prepared.cib };
    return prepared;
  });
  const late = await temporary.during(async () => {
    const leases = prepared?.finish && temporary.leases;
    await new Transaction(client, change, { ...operationSettings(requester), ifPlan, leases }).commit();
    return (await prepared?.finish?.(temporary)) ?? [];
  });
  return { problems: [...(prepared?.problems ?? []), ...late], goals: prepared?.goals ?? [] };
}

export const operationText = ({ name, subject, node }: OperationRequest): string =>
  [name, subject, node && `${name === 'move' ? 'to' : 'on'} ${node}`].filter(Boolean).join(' ');

/** The arguments of `pcs` that do the same. */
export function pcsWordsOf({ name, subject, node, isOff }: OperationRequest): string[] {
  const words = [name === 'fence' ? 'stonith' : 'resource', name, ...(subject === ALL ? [] : [subject])];
  if (isOff && name === 'fence') return [...words, '--off'];
  if (node !== undefined && name === 'cleanup') return [...words, `node=${node}`];
  return node !== undefined && name === 'move' ? [...words, node] : words;
}

/** A typed line that is one of the operations becomes that operation. */
export function withOperations(request: ChangeRequest): ChangeRequest {
  if (!('lines' in request) || request.lines.length !== 1 || request.values) return request;
  const [noun, verb, ...rest] = wordsOf(request.lines[0] ?? '');
  if (`${noun} ${verb}` === 'stonith fence' && rest.length === 2 && rest[1] === '--off' && isName(rest[0]))
    return { kind: 'operation', name: 'fence', subject: rest[0], isOff: true };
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

/**
 * The daemons run a cleanup or a fencing with pcsd's rights, so the user's ACLs are checked with a dry run on the CIB.
 * @throws CibError `EACCES`
 */
export async function checkOperation(
  client: LiveClient,
  cib: Element,
  { name, subject }: OperationRequest,
): Promise<void> {
  // A move writes its constraint as the user, and a restart its hold.
  if (name === 'move') return;
  if (name === 'restart') return checkHold(client, [subject]);
  const nodes = sectionEntries(cib, 'nodes', 'node');
  // On Pacemaker, the server has only the user's own rights.
  const known =
    client.backend === 'live' && !(await runsPacemaker(client)) && (await isSubjectToAcls(client))
      ? await readAllNodes(client, 'pcsd')
      : [...nodes, ...(cib.child('status')?.elements('node_state') ?? [])];
  const requests = name === 'fence' ? [writingState(subject)] : writingAllStates(known);
  for (const request of requests.flatMap((each) => resolveNode(each, known))) {
    await dryRunning(client).call(request);
  }
}
