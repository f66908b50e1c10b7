/** What a controller concludes about other nodes, and when it must fence them. */
import t from 'tap';
import { Rechecks } from '../../../daemon/controller/dc/rechecks.js';
import type { Candidate } from '../../../daemon/controller/election/election.js';
import { FencingLedger } from '../../../daemon/controller/fencing/ledger.js';
import { awaitRespawn, ClusterNodes, NO_TIME, type NodeRecord } from '../../../daemon/controller/nodes/nodes.js';
import { Standing } from '../../../daemon/controller/nodes/standing.js';
import type { FencingAction } from '../../../lib/clients/fencer/fencer.js';

const members = (...ids: number[]) => ids.map((id) => ({ id, name: `n${id}` }));
const controllerOf = (node: number) => [{ node, pid: 1 }];
const idsOf = (nodes: readonly NodeRecord[]) => nodes.map(({ id }) => id);
const fencing = (boot?: string, action = 'reboot') => ({ id: 'f', target: 'n1', action, boot }) as FencingAction;

/** n1 and n2 are members, and the controller of n1 is joining. n3 has never been seen. */
function cluster() {
  const nodes = new ClusterNodes(members(3, 1, 2), () => 100);
  const view = (...ids: number[]) => nodes.updateMembership({ sequence: 1, quorate: true, members: members(...ids) });
  view(1, 2);
  const [node] = nodes.controllersJoined(controllerOf(1)) as [NodeRecord];
  const ledger = new FencingLedger(nodes);
  const boots = (boot: string, hasServed = false) => ledger.noteBoot(node, { boot, hasServed } as Candidate);
  const restarts = () => nodes.controllersLeft(controllerOf(1)) && nodes.controllersJoined(controllerOf(1));
  return { nodes, node, ledger, view, boots, restarts };
}

t.test('only a node that was configured from the start is fenced unseen', async (t) => {
  const { nodes } = cluster();
  const configure = (...ids: number[]) => {
    nodes.configure({ nodelist: members(...ids), cib: [], remote: [] });
    return idsOf(nodes.unseen());
  };
  t.same([configure(1, 2, 3, 4), configure(1, 2), configure(1, 2, 3)], [[3], [], []]);
  t.same(idsOf(nodes.all()).slice(0, 3), [1, 2, 3]);
});

t.test('a node is purged only once neither it nor its controller is present', async (t) => {
  const { nodes, view } = cluster();
  const isKeptAtPurge = (id: number) => {
    nodes.purge(`n${id}`);
    return nodes.get(id) !== undefined;
  };
  t.ok(isKeptAtPurge(2));
  t.same(idsOf(view()), [1, 2]);
  t.same([isKeptAtPurge(1), isKeptAtPurge(2), isKeptAtPurge(3)], [true, false, false]);
});

t.test('a controller that leaves or falls silent gets its node fenced, unless it was exiting', async (t) => {
  const after = (controller: NodeRecord['controller'], act: (nodes: ClusterNodes) => unknown) => {
    const { nodes, node } = cluster();
    node.controller = controller;
    act(nodes);
    return node.expected;
  };
  const leaves = (n: ClusterNodes) => n.controllersLeft(controllerOf(1));
  const isSilent = (n: ClusterNodes) => n.markSilent([1]);
  t.same([after('joining', leaves), after('joining', isSilent)], ['member', 'member']);
  t.same([after('exiting', leaves), after('exiting', isSilent)], [undefined, undefined]);
  const { nodes } = cluster();
  t.same([idsOf(isSilent(nodes)), idsOf(isSilent(nodes))], [[1], []]);
});

t.test('a respawn is awaited only on a member, and once', async (t) => {
  const { nodes, node, view } = cluster();
  awaitRespawn(node, 10);
  t.equal(node.respawnBy, 5010);
  nodes.controllersLeft(controllerOf(1));
  t.has(node, { respawnBy: undefined, member: NO_TIME });
  view(2);
  awaitRespawn(node, 10);
  t.equal(node.respawnBy, undefined);
});

t.test('node-pending-timeout runs for a member without a controller, from its first notice', async (t) => {
  const { nodes } = cluster();
  const deadline = (ids: number[], timeout: number, now: number, rechecks = new Rechecks()) => {
    rechecks.awaitControllers(
      nodes.all().filter(({ id }) => ids.includes(id)),
      timeout,
      now,
    );
    return rechecks.deadline;
  };
  t.same([deadline([1, 3], 50, 10), deadline([2], 0, 10)], [undefined, undefined]);
  const rechecks = new Rechecks();
  t.same([deadline([2], 50, 10, rechecks), deadline([2], 50, 20, rechecks)], [60, 60]);
  t.same(
    [59, 60, 61].map((now) => rechecks.removeDue(now)),
    [false, true, false],
  );
  deadline([2], 50, 10, rechecks);
  nodes.controllersJoined(controllerOf(2));
  t.equal(deadline([2], 50, 20, rechecks), undefined);
});

t.test('a fencing result counts for the boot that may have run resources', async (t) => {
  const { node, ledger, boots, restarts } = cluster();
  boots('first');
  ledger.noteServing(node);
  t.has(node, { expected: 'member', controller: 'joining' });
  restarts();
  t.ok(boots('second'));
  const counting = () => ['first', 'second', 'other'].filter((boot) => ledger.isConclusive(fencing(boot)));
  t.same([counting(), node.hasStaleAttributes], [['first', 'second'], true]);
  ledger.admit(node, true);
  t.same([counting(), node.hasStaleAttributes], [['second'], undefined]);
});

t.test('a fenced boot stays fenced, also if it is fenced again or claims to have served', async (t) => {
  const { nodes, node, ledger, boots, restarts } = cluster();
  boots('first');
  ledger.admit(node, true);
  ledger.markFenced('n1', 'first');
  t.has(node, { controller: 'expelled', expected: 'down' });
  ledger.markFenced('n1', 'second');
  restarts();
  ledger.noteServing(node);
  t.match([ledger.fencedNodes, node.expected, ledger.servingBoot(node)], [[{ boot: 'first' }], 'down', undefined]);
  boots('second');
  ledger.noteServing(node);
  t.same([ledger.fencedNodes, node.expected], [[], 'member']);
  ledger.markFenced('n2');
  t.equal(nodes.get(2)?.member, NO_TIME, 'a member without a controller is no longer pending');
  t.equal(ledger.markFenced('unknown'), undefined);
});

t.test('pending actions exclude unfencing and known results, of which 500 are remembered', async (t) => {
  const { ledger } = cluster();
  const pending = (action: FencingAction) => {
    ledger.setPending([action]);
    return ledger.pendingTargets;
  };
  t.same([pending(fencing('b', 'on')), pending(fencing())], [[], ['n1']]);
  t.same([ledger.end('f'), ledger.pendingTargets, ledger.end('f'), pending(fencing())], [true, [], false, []]);
  for (let id = 1; id < 500; id++) ledger.end(String(id));
  t.ok(ledger.hasEnded('f'));
  ledger.end('500');
  t.same([ledger.hasEnded('f'), ledger.hasEnded('1')], [false, true]);
});

t.test("absent nodes are forgotten once a minority has adopted another partition's CIB, in either order", async (t) => {
  type Step = 'enteredMinority' | 'adoptedCib' | 'joined';
  const forgets = (...steps: Step[]) => {
    const { nodes, node, ledger } = cluster();
    const standing = new Standing(ledger);
    standing.joined(true);
    ledger.admit(node, true);
    ledger.markFenced('n2');
    for (const step of steps) standing[step](true);
    t.equal(node.expected, 'member');
    t.equal(ledger.fencedNodes.length === 0, nodes.get(2)?.expected === undefined);
    return ledger.fencedNodes.length === 0;
  };
  t.same([forgets('enteredMinority', 'adoptedCib'), forgets('adoptedCib', 'enteredMinority')], [true, true]);
  t.same(
    [forgets('enteredMinority'), forgets('adoptedCib'), forgets('adoptedCib', 'joined', 'enteredMinority')],
    [false, false, false],
  );
});
