import type { Features } from './stack/features.js';

/** A replacement in a compiled file. */
export interface Edit {
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

/** A mutant: the code with one safeguard removed. The simulator has to find them all. */
export interface Break extends Edit {
  readonly name: string;
  /** Which simulation finds it. */
  readonly story: 'engine' | 'cib' | 'stack';
  /** The scripted scenario that finds it. */
  readonly scenario?: string;
  /** Further edits, where a fix has several parts. */
  readonly also?: readonly Edit[];
  /** Found within a few seeds, so that `npm test` tries it. */
  readonly isQuick?: boolean;
  /**
   * A random seed that has found it. The search starts there, whatever `FIRST_SEED`, so a stale one only costs time.
   * With a scenario and no seed, random seeds are not tried.
   */
  readonly seed?: number;
  /** Seeds that draw other clusters are skipped. */
  readonly needs?: (features: Features) => boolean;
}

const CONTROLLER = 'daemon/controller';
const TOTEM = 'daemon/membership/totem';
const REPLICATION = 'daemon/cib/replication';

export const BREAKS: readonly Break[] = [
  {
    name: "a former DC's writes reach the CIB",
    seed: 3,
    story: 'stack',
    file: `${CONTROLLER}/election/term.js`,
    from: '[guard, ...requests]',
    to: 'requests',
  },
  {
    name: 'replies and orders of a former term are accepted',
    story: 'stack',
    file: `${CONTROLLER}/core.js`,
    from: '!isStale(event, this)',
    to: 'true',
  },
  {
    name: 'only the DC remembers a fencing result',
    seed: 14,
    story: 'stack',
    isQuick: true,
    file: `${CONTROLLER}/fencing/results.js`,
    from: 'ledger.markFenced(action.target, action.boot)',
    to: 'dc && ledger.markFenced(action.target, action.boot)',
  },
  {
    name: 'a partition that only one side has seen is not replayed',
    seed: 28,
    story: 'stack',
    isQuick: true,
    file: 'daemon/clients/membership/absences.js',
    from: 'return isAcquainted',
    to: 'return false',
  },
  {
    name: 'a node joins while it is being fenced',
    seed: 21,
    story: 'stack',
    file: `${CONTROLLER}/dc/integration.js`,
    from: '!this.isBeingFenced(node)',
    to: 'true',
  },
  {
    name: 'the loss of a pending node starts no transition',
    scenario: 'resources are recovered when a pending node leaves',
    isQuick: true,
    story: 'stack',
    file: `${CONTROLLER}/dc/dc.js`,
    from: "this.recalculate('Node state change');",
    to: '',
  },
  {
    name: 'an unknown name is taken for a remote node',
    seed: 5,
    story: 'stack',
    isQuick: true,
    file: `${CONTROLLER}/fencing/ledger.js`,
    from: 'this.nodes.registry.resolve(name)',
    to: "this.nodes.registry.resolve(name) ?? { id: name, name, kind: 'remote' }",
    also: [{ file: `${CONTROLLER}/dc/records.js`, from: '...shadows,', to: '' }],
  },
  {
    name: 'the scheduler is not asked again after it has died',
    story: 'stack',
    file: `${CONTROLLER}/dc/calculation.js`,
    from: 'this.notBefore = this.host.now + RETRY_INTERVAL_MS * this.failures++;',
    to: 'this.notBefore = this.host.now + 900_000;',
  },
  {
    name: 'a node is unfenced before it has joined',
    seed: 477,
    needs: ({ fencing }) => fencing === 'disk',
    story: 'stack',
    scenario: 'a node that is fenced from its disk is not unfenced before it has joined again',
    file: `${CONTROLLER}/dc/fencing.js`,
    from: "node.controller !== 'joined'",
    to: 'false',
    also: [{ file: 'daemon/scheduler/actions/unfence.js', from: ' && !node.pending', to: '' }],
  },
  {
    name: 'a member counts as self-fenced',
    seed: 67,
    needs: ({ fencing }) => fencing === 'watchdog',
    story: 'stack',
    scenario: 'watchdog fencing fails if its target has only lost its fencer',
    isQuick: true,
    file: 'daemon/fencer/operation.js',
    from: 'this.host.isTargetPresent()',
    to: 'false',
  },
  {
    name: 'a new boot does not prove self-fencing',
    story: 'stack',
    scenario: 'watchdog fencing succeeds if its target is back with another boot',
    file: 'daemon/fencer/operation.js',
    from: '!mayBeSameBoot(this.boot, this.host.targetBoot())',
    to: 'false',
  },
  {
    name: 'a new fencer reports that nothing is pending',
    story: 'stack',
    scenario: "a rebooted node stays out while the DC's fencer restarts",
    file: 'daemon/fencer/core.js',
    from: 'this.peers.haveSentHistory',
    to: 'true',
  },
  {
    name: 'a node joins while the DC has lost track of its fencing, whose result names no boot',
    seed: 234,
    needs: ({ fencing, nodes, options }) => fencing === 'power' && nodes > 2 && options['fencing-reaction'] !== 'panic',
    story: 'stack',
    file: 'daemon/fencer/core.js',
    from: 'this.peers.haveSentHistory',
    to: 'true',
    also: [{ file: 'daemon/clients/fencer/fencer.js', from: 'a === b', to: 'true' }],
  },
  {
    name: 'a late fencing result hits a later boot',
    story: 'stack',
    scenario: 'a late fencing result does not count for a boot that has joined since',
    file: 'daemon/clients/fencer/fencer.js',
    from: 'a === b',
    to: 'true',
  },
  {
    name: 'the fencing of an unseen node counts for any boot',
    story: 'stack',
    scenario: 'a late result does not count for a boot that the requesting fencer had never seen',
    file: 'daemon/fencer/core.js',
    from: '?? UNSEEN_BOOT',
    to: '',
  },
  {
    name: 'a DC that is being fenced stays in office',
    seed: 24,
    needs: ({ fencing }) => fencing === 'power',
    story: 'stack',
    scenario: 'a service is recovered while a requested reboot of the DC hangs',
    file: `${CONTROLLER}/dc/dc.js`,
    from: 'this.handOverIfFenced();',
    to: '',
  },
  {
    name: "a resource's priority defeats an abort",
    seed: 24,
    needs: ({ resourceDefaults }) => resourceDefaults['priority'] === 'INFINITY',
    story: 'stack',
    scenario: 'with priority=INFINITY, a probe that finds a primary prevents another promotion',
    isQuick: true,
    file: `${CONTROLLER}/transition/graph.js`,
    from: 'isHarmless &&',
    to: '',
  },
  {
    name: 'a promotion does not wait for probes',
    seed: 8,
    needs: ({ promotionScores }) => promotionScores !== undefined,
    story: 'stack',
    scenario: 'with priority=1, a probe that finds a primary prevents another promotion',
    file: 'daemon/scheduler/graph/graph.js',
    from: 'addProbeGuards(cluster, graph);',
    to: '',
  },
  {
    name: 'on-fail=ignore applies to probes',
    story: 'stack',
    scenario: 'with on-fail=ignore, a probe that finds a primary prevents another promotion',
    file: `${CONTROLLER}/transition/result.js`,
    from: '!isProbe &&',
    to: '',
  },
  {
    name: 'record-pending=false applies to starts',
    seed: 1796,
    needs: ({ remote, operationDefaults }) => remote === 'pinned' && operationDefaults['record-pending'] === 'false',
    story: 'stack',
    scenario: 'with record-pending=false, a start on a remote node is not repeated elsewhere',
    file: `${CONTROLLER}/operations/operations.js`,
    from: 'changesState(request) || action.parameters',
    to: 'action.parameters',
  },
  {
    name: 'a node does not list its operations in flight',
    seed: 11,
    story: 'stack',
    scenario: 'after a DC change, dependants wait for a slow stop, and fencing does not',
    isQuick: true,
    file: `${CONTROLLER}/operations/hosted.js`,
    from: 'inFlight.length > 0',
    to: 'false',
  },
  {
    name: 'results of two nodes are ordered by their clocks',
    seed: 568,
    needs: ({ hasVm, clockOffsets }) => hasVm && clockOffsets.length > 0,
    story: 'stack',
    scenario: "a redirected migration leaves one copy although the source's clock is behind",
    file: 'cib/cluster/history/order.js',
    from: 'term === undefined ||',
    to: 'true ||',
  },
  {
    name: 'a level succeeds with its first device',
    seed: 6,
    needs: ({ levels }) => levels.flat().includes('pdu1'),
    story: 'stack',
    file: 'daemon/fencer/plan.js',
    from: 'return this.left.length > 0;',
    to: 'return false;',
  },
  {
    name: 'two outlets are rebooted one after the other',
    seed: 35,
    needs: ({ levels }) => levels.flat().includes('pdu1'),
    story: 'stack',
    file: 'daemon/fencer/plan.js',
    from: 'this.levelDevices.length > 1',
    to: 'false',
  },
  {
    name: 'a superseded fencing order is still executed',
    story: 'stack',
    scenario: 'a delayed order is dropped when its owner has ordered another node',
    file: 'daemon/fencer/core.js',
    from: 'this.local.cancel(message.id);',
    to: '',
  },
  {
    name: 'a change of a ticket starts no transition',
    seed: 32,
    needs: ({ lossPolicy }) => lossPolicy !== undefined,
    story: 'stack',
    file: `${CONTROLLER}/transition/observation.js`,
    from: "path.includes('/tickets') ||",
    to: '',
  },
  {
    name: 'a change of a node attribute starts no transition',
    seed: 24,
    needs: ({ promotionScores, agentSetsScores }) => promotionScores !== undefined && agentSetsScores,
    story: 'stack',
    file: `${CONTROLLER}/transition/observation.js`,
    from: "path.includes('/transient_attributes[') ||",
    to: '',
  },
  {
    name: 'a resource that was not probed on an unfenceable guest starts elsewhere',
    story: 'stack',
    scenario:
      'a resource that may run on a guest node does not start elsewhere if its virtual machine cannot be stopped',
    file: 'daemon/scheduler/actions/fence-order.js',
    from: '&& mayRunOnGuest(resource, target)',
    to: '&& false',
  },
  {
    name: 'a virtual machine without history is presumed stopped',
    story: 'stack',
    scenario: 'a guest that has lost its connection in a live migration does not count as fenced after a cleanup',
    file: 'daemon/scheduler/actions/fence-order.js',
    from: 'currentTerm(connection.cluster) !== undefined',
    to: 'false',
  },
  {
    name: 'a stop waits for a connection that waits for it',
    story: 'stack',
    scenario: 'a migration to a remote node is completed although its connection must move too',
    file: 'daemon/scheduler/graph/loops.js',
    from: "task === 'start'",
    to: 'false',
  },
  {
    name: 'a probe cancels the clearing of a shutdown lock',
    story: 'stack',
    scenario: 'a shutdown lock that expires while its node joins is cleared',
    file: 'daemon/scheduler/kinds/primitive/orderings.js',
    from: 'keepsLock ?',
    to: 'true ?',
  },
  {
    name: 'a node that has missed its fencing is unfenced',
    story: 'stack',
    scenario: 'a node that has missed its fencing from the disk is not unfenced',
    file: `${CONTROLLER}/fencing/admission.js`,
    from: 'boot === fencedBoot',
    to: 'false',
  },
  {
    name: 'fencing does not wait for an unfencing',
    story: 'stack',
    scenario: 'an unfencing in progress does not undo a fencing',
    file: 'daemon/fencer/operation.js',
    from: "this.isHeld = action !== 'on'",
    to: 'this.isHeld = false',
  },
  {
    name: 'a remote node is connected while it is being fenced',
    story: 'stack',
    scenario: 'a remote node is not connected while its fencing is pending',
    file: `${CONTROLLER}/dc/dc.js`,
    from: '|| this.fencing.keepsOut(action)',
    to: '',
  },
  {
    name: 'a failed migration expires before its recovery',
    story: 'stack',
    scenario: "a failed migration is recovered although the source's clock is behind by more than failure-timeout",
    file: 'cib/cluster/history/expiry.js',
    from: "|| task.startsWith('migrate_')",
    to: '',
  },
  {
    name: 'a connection that a probe finds keeps its old history',
    story: 'stack',
    scenario: "a failure on a remote node is noticed although its host's controller was down",
    file: `${CONTROLLER}/operations/remote.js`,
    from: 'this.arrive(node, true);',
    to: '',
  },
  {
    name: 'the results that a fencer has missed are lost',
    story: 'stack',
    scenario: 'a result that comes while the fencer of the DC is down is not lost',
    file: `${CONTROLLER}/fencing/results.js`,
    from: '&& !dc &&',
    to: '&& false &&',
  },
  {
    name: 'an unreachable remote node is fenced again',
    story: 'stack',
    scenario: 'a remote node that stays off is fenced once',
    file: 'daemon/scheduler/actions/fence.js',
    from: '!isStillFenced',
    to: 'true',
  },
  {
    name: 'only a monitor reports a lost connection',
    story: 'stack',
    scenario: 'a connection that is lost before its first monitor fails at once',
    file: `${CONTROLLER}/operations/remote.js`,
    from: '!connection.isUnmonitored',
    to: 'true',
  },
  {
    name: 'a remote node is judged before its connection',
    story: 'stack',
    scenario: 'with shutdown-lock, a remote node is online although its host has joined after it',
    file: 'cib/cluster/status.js',
    from: 'isRemote(a) - isRemote(b)',
    to: '0',
  },
  {
    name: 'a demotion ends the monitor for good',
    story: 'stack',
    scenario: 'after on-fail=demote, the promoted instance is monitored again',
    file: 'daemon/scheduler/actions/recurring.js',
    from: 'isRenewed ?',
    to: 'false ?',
  },
  {
    ...{ name: 'nothing is sent again', story: 'engine', file: `${TOTEM}/ordering.js` },
    ...{ from: 'if (packet && packets.length < this.settings.maxMessages)', to: 'if (packet && packets.length < 0)' },
  },
  {
    ...{ name: 'packets are forgotten that others may lack', story: 'engine', file: `${TOTEM}/ordering.js` },
    ...{ from: 'this.release(Math.min(this.lastAru, token.aru, this.delivered))', to: 'this.release(this.delivered)' },
  },
  {
    ...{ name: 'members of a new ring do not exchange old packets', story: 'engine', file: `${TOTEM}/recovery.js` },
    ...{ from: 'new Map(old.between(low, high).map((packet) => [packet.seq, packet]))', to: 'new Map()' },
  },
  {
    ...{ name: 'packets of lost nodes are delivered behind a gap', story: 'engine', file: `${TOTEM}/ordering.js` },
    ...{ from: 'if (packet && together.has(packet.from))', to: 'if (packet)' },
  },
  {
    ...{ name: 'the rest of a message goes to the next ring alone', story: 'engine', file: `${TOTEM}/ring.js` },
    ...{ from: 'this.stream.restart();', to: '' },
  },
  {
    ...{ name: 'who was apart counts as having come along', story: 'engine', file: 'daemon/membership/groups.js' },
    ...{ from: 'const isKnown = (member) => together.has(member.node) &&', to: 'const isKnown = (member) =>' },
  },
  {
    ...{ name: 'a vote is counted twice', story: 'engine', file: 'daemon/membership/quorum.js' },
    ...{
      from: 'voters.reduce((sum, { votes }) => sum + votes, 0)',
      to: 'voters.reduce((sum, { votes }) => sum + votes, 1)',
    },
  },
  {
    ...{ name: 'a change is acknowledged when one node has it', story: 'cib', file: `${REPLICATION}/replication.js` },
    ...{ from: 'sequences[needed - 1] ?? 0', to: 'sequences[0] ?? 0' },
  },
  {
    ...{ name: 'a change is acknowledged before it is on disk', story: 'cib', file: 'daemon/cib/store/journal.js' },
    ...{ from: 'await this.file.sync();', to: '' },
  },
  {
    name: 'a change is sent again after a partition that only its node has seen',
    story: 'cib',
    file: `${REPLICATION}/replication.js`,
    from: 'this.returned.splice(0)',
    to: '[]',
  },
  {
    ...{ name: 'more changes win over later ones', story: 'cib', file: `${REPLICATION}/choose.js` },
    ...{ from: 'a.configurationTerm - b.configurationTerm ||', to: '' },
  },
  {
    ...{
      name: 'the configuration changes before the term is known',
      story: 'cib',
      file: `${REPLICATION}/replication.js`,
    },
    ...{ from: 'quorate, established }', to: 'quorate, established: true }' },
  },
  {
    ...{ name: 'a node without quorum changes the configuration', story: 'cib', file: `${REPLICATION}/replication.js` },
    ...{ from: 'term: this.term, ...this.presence', to: 'term: this.term, ...this.presence, quorate: true' },
  },
];
