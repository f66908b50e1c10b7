/** What the cluster is waiting for. */

import { type DelayNotice, readWaits } from '../../document/blocks.js';
import { tryInterval } from '../../time/interval.js';
import { peerBlock } from '../blocks.js';
import type { Cluster } from '../model/cluster.js';
import { unblockRemedy } from './alone.js';
import { abandonedHolds } from './holds.js';
import { nodeWaits } from './nodes.js';
import { delaysOf, operationWaits } from './operations.js';
import { provisionalWaits } from './provisional.js';
import { timing, type Wait } from './wait.js';

export interface WaitOptions {
  /** The CIB is that of a running cluster. A file without a DC is not waiting for one. */
  readonly isLive?: boolean;
  /** For the commands in remedies; `crm` by default. */
  readonly program?: 'crm' | 'pcs';
}

/**
 * The waits at the time of the cluster's run, those that hold up the most first. `waitLines` renders them.
 * @param cluster unpacked or scheduled
 */
export function waitsOf(cluster: Cluster, { isLive = false, program = 'crm' }: WaitOptions = {}): Wait[] {
  const states = cluster.cib.child('status')?.elements('node_state');
  // ACLs may hide the status.
  if (!states) return [];
  const peers = readWaits(states).map((wait): Wait => {
    const { text, release } = peerBlock(wait);
    return { kind: 'peer', subject: `an answer from ${wait.nodes.join(', ')}`, detail: `${text}.`, remedy: release };
  });
  // Only a DC records quorum and the states of nodes.
  if (isLive && !cluster.dc)
    return [
      ...(peers.length > 0 ? peers : [ELECTION]),
      ...provisionalWaits(cluster.cib, program),
      ...operationWaits(cluster),
    ];
  if (states.length === 0) return [];
  const delays = delaysOf(cluster);
  return [
    ...peers,
    ...quorumWaits(cluster, program),
    ...delays.flatMap((delay) => timerWait(cluster, delay, program) ?? []),
    ...nodeWaits(cluster, delays, program),
    ...provisionalWaits(cluster.cib, program),
    ...operationWaits(cluster),
    ...delays.filter(({ kind }) => kind === 'load').map((delay) => loadWait(cluster, delay)),
    ...abandonedHolds(cluster, program),
  ];
}

const ELECTION: Wait = {
  kind: 'election',
  subject: 'the election of a DC',
  detail: 'No action is scheduled until then, and the status may be out of date.',
  remedy: 'If this lasts, check the membership with `corosync-quorumtool -s`, and read pacemaker.log.',
};

function* quorumWaits(cluster: Cluster, program: string): IterableIterator<Wait> {
  const { quorate, options, nodes } = cluster;
  if (quorate || options.noQuorumPolicy === 'ignore') return;
  const missing = nodes.filter(({ kind, online }) => kind === 'cluster' && !online).map(({ name }) => name);
  const unblock = unblockRemedy(cluster, program);
  const votes = nodes.filter(({ kind, online }) => kind === 'cluster' && online).length;
  const alone = `power them off and only then run: pcs quorum expected-votes ${votes}`;
  const start = `${startText(missing, program)}. Or ${unblock ?? alone}`;
  yield {
    kind: 'quorum',
    subject: 'quorum',
    detail: `Resources that need quorum cannot start (no-quorum-policy=${options.noQuorumPolicy}). There is no timeout.`,
    remedy: missing.length > 0 ? start : 'Check the votes: corosync-quorumtool -s',
  };
}

const startText = (nodes: readonly string[], program: string): string =>
  `Repair the network, or run: ${program} cluster start ${nodes.join(' ')}`;

function timerWait({ run, options }: Cluster, { kind, since, nodes }: DelayNotice, program: string): Wait | undefined {
  if (kind !== 'dc-deadtime' && kind !== 'transition-delay') return undefined;
  const isStartup = kind === 'dc-deadtime';
  const times = timing(run.now, since, tryInterval(options.text.get(kind) ?? (isStartup ? '20s' : '0')));
  return {
    kind,
    subject: isStartup ? `${nodes.join(', ')} to start` : 'the end of transition-delay',
    ...times,
    detail: isStartup
      ? 'A starting cluster schedules no action until it has seen all nodes, or dc-deadtime has passed.'
      : 'The DC collects further changes before it calculates a transition.',
    remedy: isStartup
      ? startText(nodes, program)
      : 'To remove the delay: crm_attribute --name transition-delay --delete',
  };
}

const loadWait = ({ run }: Cluster, { since, nodes }: DelayNotice): Wait => ({
  kind: 'load',
  subject: `actions throttled by the load on ${nodes.join(', ')}`,
  ...timing(run.now, since),
  detail: 'The CPU load exceeds load-threshold, so fewer actions run at a time.',
  remedy: 'Reduce the load, or turn throttling off: crm_attribute --name load-threshold --update 0%',
});
