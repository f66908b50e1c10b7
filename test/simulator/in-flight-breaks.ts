/** Mutants of the planning around running actions. */
import type { Break, Edit } from './breaks.js';

const TIES = 'lib/scheduler/graph/ties.js';
const WAITING = 'lib/scheduler/graph/in-flight.js';
const RESULT = 'cib/cluster/history/operation-result.js';
const DC = 'daemon/controller/dc/dc.js';
const TRANSITIONS = 'daemon/controller/transition/transitions.js';
const EXECUTION = 'daemon/controller/transition/execution.js';

const edit = (file: string, from: string, to: string): Edit => ({ file, from, to });
const without = (tie: string): Edit => edit(TIES, `    ${tie},\n`, '');
const whenCarried = (code: string): Edit =>
  edit(TRANSITIONS, 'execution.cancelShutdown();', `execution.cancelShutdown(); ${code}`);

const IGNORES_INPUTS = edit(WAITING, "holdAfter(action, 'everywhere', operation);", '');
const NOT_BEGUN = edit('lib/scheduler/schedule.js', 'markBegun(cluster);', '');
const IGNORES_PARTNERS = edit(WAITING, 'hold(colocatedOn(action.resource, action.node), operation);', '');
const WAITS_FOR_ALL = edit(DC, 'this.carryOverIfOutdated();', ';');
const NO_PENDING_ENTRY = edit(
  'daemon/controller/dc/in-flight.js',
  "changesRole(task) || task.startsWith('reload')",
  'false',
);
const FREES_SLOTS = whenCarried('this.running.loads.clear();');
const TOO_EARLY = /has not waited/;
const STILL_DOWN = /is still down, but is not tied/;

function mutant(name: string, scenario: string, violation: RegExp, first: Edit, ...also: Edit[]): Break {
  return { name: `in flight: ${name}`, story: 'stack', scenario, violation, ...first, also };
}

export const IN_FLIGHT_BREAKS: readonly Break[] = [
  {
    name: 'in flight: the DC waits for all actions',
    story: 'stack',
    violation: STILL_DOWN,
    ...WAITS_FOR_ALL,
    seed: 16,
  },
  {
    ...mutant('the recovery of a crash waits', 'a move waits for a long start', STILL_DOWN, WAITS_FOR_ALL),
    isQuick: true,
  },
  mutant(
    "the recovery of a node's loss waits",
    'a service recovers from the loss of its node during a long start',
    STILL_DOWN,
    WAITS_FOR_ALL,
  ),
  mutant(
    'a fencing waits for the start of its device',
    'a service recovers from the loss of its node during the long start of the fence device',
    STILL_DOWN,
    WAITS_FOR_ALL,
  ),
  mutant('the resource itself is not tied', 'a move waits for a long start', TOO_EARLY, without('byResource')),
  mutant('an order after a promotion is no tie', 'an order waits for a long promotion', TOO_EARLY, NOT_BEGUN),
  mutant(
    'a colocation with a promotion is no tie',
    'a colocation waits for a long promotion',
    TOO_EARLY,
    IGNORES_PARTNERS,
  ),
  mutant('a mandatory order is no tie', 'a mandatory order waits for a long start', TOO_EARLY, IGNORES_INPUTS),
  mutant('an optional order is no tie', 'an optional order waits for a long start', TOO_EARLY, IGNORES_INPUTS),
  mutant(
    'a serialization is no tie for what follows',
    'a serialized start waits for a long start that it follows',
    TOO_EARLY,
    IGNORES_INPUTS,
  ),
  mutant(
    'a serialization is no tie for what precedes',
    'a serialized start waits for a long start that it would precede',
    TOO_EARLY,
    without('bySerialization'),
  ),
  mutant('a colocation is no tie', 'a colocated start waits for a long start', TOO_EARLY, IGNORES_PARTNERS),
  mutant(
    'a group is no tie',
    'a member of a group waits for the long start of the one before',
    TOO_EARLY,
    IGNORES_INPUTS,
    IGNORES_PARTNERS,
  ),
  mutant(
    'clone-max is no tie',
    'an instance beyond clone-max waits for a long stop',
    TOO_EARLY,
    edit('lib/scheduler/graph/deferral.js', 'action.resource === operation.resource', 'false'),
    IGNORES_INPUTS,
  ),
  mutant(
    'a demotion does not count against promoted-max',
    'a promotion beyond promoted-max waits for a long demotion',
    /db is promoted on|Interlock refused/,
    edit(RESULT, "task === 'demote' || task === 'promote'", 'false'),
  ),
  mutant(
    "a clone's notifications are no tie",
    'a clone waits for a long post-notification',
    TOO_EARLY,
    without('byClone'),
    IGNORES_INPUTS,
  ),
  mutant(
    'an order ignores post-notifications',
    'an order after a clone waits for a long post-notification',
    TOO_EARLY,
    NOT_BEGUN,
  ),
  mutant(
    'a pre-notification is no tie',
    'a start waits for a long pre-notification, which is not repeated',
    TOO_EARLY,
    without('byClone'),
    IGNORES_INPUTS,
  ),
  mutant(
    'the capacity of a stopping resource is free',
    'a start waits for the capacity that a long stop frees',
    TOO_EARLY,
    IGNORES_INPUTS,
  ),
  mutant(
    "the capacity of a migration's target is free",
    'a start waits for the capacity that a long migration takes',
    TOO_EARLY,
    without('byCapacity'),
  ),
  mutant('a migration is no tie', 'a stop waits for a long migration', TOO_EARLY, without('byResource')),
  mutant(
    'a migration loses its target',
    'a long migration ends on its target, although no constraint prefers that any more',
    /is forgotten|is needless/,
    edit('lib/scheduler/assignment/assign.js', 'halfwayTo(primitive) ?? ', ''),
  ),
  mutant(
    'a shutdown is no tie',
    'the shutdown of its target waits for a long migration',
    /has not waited|Interlock refused/,
    without('byShutdown'),
  ),
  mutant(
    'a rename is no tie',
    'a renamed resource waits for the long stop under its old name',
    TOO_EARLY,
    IGNORES_INPUTS,
  ),
  mutant(
    'a remote connection is no tie',
    'the move of a remote connection waits for a long notification behind it',
    TOO_EARLY,
    without('byConnection'),
  ),
  mutant(
    "a guest's container is not tied to its resources",
    'the migration of a guest waits for a long notification in it',
    TOO_EARLY,
    without('byConnection'),
  ),
  mutant(
    "a guest's resources are not tied to its container",
    'a stop in a guest waits for the long migration of that guest',
    TOO_EARLY,
    without('byCarrier'),
  ),
  mutant('a probe holds no start', 'a start waits for a long probe on another node', TOO_EARLY, IGNORES_INPUTS),
  mutant(
    'a resource stops for a start that waits',
    'a healthy resource does not stop for a start that waits',
    TOO_EARLY,
    edit(WAITING, 'hold(preparations, operation);', ''),
  ),
  mutant(
    'a ban is a reason to stop at once',
    'a ban does not stop a healthy resource whose start waits',
    TOO_EARLY,
    edit('lib/scheduler/graph/urgency.js', '&& mustStop(action)', '&& hasOwnCause(action)'),
  ),
  mutant(
    'a full node is no tie',
    'a healthy resource does not stop for a move to a node without a free slot',
    TOO_EARLY,
    without('bySlots'),
  ),
  mutant(
    'a probe holds no stop',
    'a long probe keeps what is colocated with its resource from stopping',
    /is needless/,
    edit('lib/scheduler/graph/deferred-stops.js', '...effectsOf(probe)', ''),
  ),
  mutant(
    'a resource moves without what is colocated with it',
    'a resource does not move away from a colocated one that waits',
    TOO_EARLY,
    edit(WAITING, 'hold(primaries, operation);', ''),
  ),
  mutant(
    'a shutdown waits until its escalation',
    'the stops for a shutdown wait for only half of shutdown-escalation',
    /the node has shut down/,
    edit('lib/scheduler/graph/urgency.js', 'node.shutdown && epoch', 'false && epoch'),
  ),
  mutant(
    'a fencing is repeated',
    'a slow fencing is carried over, and not repeated',
    /the fencing is requested once/,
    without('byFencing'),
    edit('daemon/controller/dc/fencing.js', 'if (this.isInProgress(request))', 'if (false)'),
  ),
  mutant(
    'an unfencing is no tie',
    'a slow unfencing is carried over, and the starts on its node wait',
    /has not waited|the unfencing is requested once/,
    without('byFencing'),
  ),
  mutant(
    'a late pending entry is not added to the input',
    'a move waits for a long start whose pending entry is late',
    /Interlock refused/,
    NO_PENDING_ENTRY,
  ),
  mutant(
    'neither the input nor the interlock has a carried start',
    'a move waits for a long start whose pending entry is late',
    /a runs on/,
    NO_PENDING_ENTRY,
    edit(TRANSITIONS, 'this.latest.interlock.carry(action);', ';'),
  ),
  ...['an abort', 'its DC'].map((event) =>
    mutant(
      `no destination outlasts ${event}`,
      `a destination outlasts ${event}`,
      /x keeps its destination/,
      edit(DC, 'this.destinations.transitionBegan(graph);', ''),
    ),
  ),
  mutant(
    'a carried action loses its deadline',
    'a carried action keeps its deadline',
    /the start is overdue/,
    whenCarried('for (const each of this.running.all) each.deadline = undefined;'),
  ),
  mutant(
    'a carried action is outside node-action-limit',
    'a long start counts against node-action-limit',
    TOO_EARLY,
    FREES_SLOTS,
  ),
  mutant(
    'a carried action is outside migration-limit',
    'a long migration counts against migration-limit',
    TOO_EARLY,
    FREES_SLOTS,
  ),
  mutant(
    'a carried action is outside batch-limit',
    'a long start counts against batch-limit',
    TOO_EARLY,
    edit(EXECUTION, 'running.slotsUsed() >= graph.batchLimit', 'this.pending >= graph.batchLimit'),
  ),
  mutant(
    'a carried action gets no post-notifications',
    'the post-notifications of a long start are sent',
    /notify p \w+ is forgotten/,
    whenCarried('for (const job of execution.jobs) job.synapse.isUnconditional = false;'),
  ),
  mutant(
    'an abort cuts off the post-notifications',
    'each start of an ordered clone is reported, although a slow action ends',
    /misses a post-start notification/,
    edit(EXECUTION, 'this.owed = new OwedNotifications(this.graph.synapses);', ''),
  ),
  mutant(
    'the end of a carried action starts no calculation',
    'an optional order waits for a long start',
    /start q two is forgotten/,
    edit(TRANSITIONS, 'get hasNewResults() {', 'get hasNewResults() { return false;'),
  ),
  mutant(
    'the DC is idle beside a carried action',
    'an optional order waits for a long start',
    /the DC is idle during/,
    edit(DC, 'isReady && transitions.open.length === 0', 'isReady'),
    edit(DC, 'calculation.isIdle && transitions.open.length === 0', 'calculation.isIdle'),
  ),
  mutant(
    'a fencing needs a free slot',
    'a fencing and its retry need no free slot',
    /until the fencing has failed/,
    edit(EXECUTION, " || action.kind === 'fencing'", ''),
  ),
  mutant(
    'a pre-notification is repeated after each abort',
    'a frozen primary is replaced while the configuration changes',
    /until the primary has moved/,
    edit(DC, 'this.notifications.has(action)', 'false'),
  ),
  mutant(
    'a primary is demoted for a remote node that is not connected',
    'a primary without stickiness that loses its remote node keeps its successor',
    /the successor is/,
    edit('lib/scheduler/graph/graph.js', 'deferMoves(cluster, graph);', ';'),
  ),
  mutant(
    'a recovery waits for the connection to a fenced remote node',
    'a service recovers while the connection to a fenced remote node is tried',
    /until r has recovered/,
    edit('lib/scheduler/schedule.js', 'passOverFencedRemotes(cluster);', ''),
  ),
  mutant(
    'a pending start revives an old failure',
    'the slow start of a connection does not revive its old failure',
    /the remote node is not fenced again/,
    edit(RESULT, 'if (followsRecovery(operation, progress))', 'if (false)'),
  ),
  mutant(
    "a former DC's actions are outside the limits",
    "a former DC's action counts against its node's limit",
    /the limit is exceeded/,
    edit(EXECUTION, 'running.inherit(graph.inherited);', ''),
  ),
  mutant(
    'a delayed notification keeps its lists',
    'a notification that a slow start delays does not name a fenced node as active',
    /node\d is active/,
    edit(TRANSITIONS, 'downNodes.add(name);', ';'),
  ),
  mutant(
    "a container's probe does not hold the fencing of its guest",
    "a guest does not count as fenced during its container's probe",
    /w runs on/,
    edit('lib/scheduler/graph/probe-guards.js', 'container?.activeNodes.length === 0', 'false'),
  ),
  mutant(
    'the restart of a dependant is not recorded',
    "dependants restart after the loss of their prerequisite's node, although one stops slowly",
    /the sequence is/,
    edit(WAITING, 'recordOwedRestarts(waiting.keys());', ';'),
  ),
  mutant(
    'the DC writes no record of a restart',
    'a database recovers during the long start of its client, which the next DC restarts',
    /the sequence is/,
    edit('daemon/controller/dc/dc.js', '!this.owedRestarts.hold(action, execution)', 'true'),
  ),
  mutant(
    'a refresh ends the record of a restart',
    'the restart of a client survives its refresh',
    /the sequence is/,
    edit('lib/scheduler/graph/owed-restarts.js', '&& isOnlyProbed(resource, node)', '&& false'),
  ),
  mutant(
    'an order overtakes the record of a restart',
    'the restart of a client survives the loss of the DC that orders the recovery',
    /the sequence is/,
    edit(
      'daemon/controller/dc/dc.js',
      '!this.owedRestarts.hold(action, execution)',
      '[this.owedRestarts.hold(action, execution)]',
    ),
    edit('daemon/controller/dc/restart-records.js', 'held?.execution.isRunning(held.action.id)', 'false'),
  ),
  mutant(
    'a shutdown escalates during an action',
    'a shutdown outlasts shutdown-escalation for the stop of a dependant elsewhere',
    /is fenced|switched off|has not escalated/,
    edit('daemon/controller/protocol/inbox.js', 'host.postponeEscalation();', ';'),
  ),
];
