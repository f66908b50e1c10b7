/** What the cluster and the operator are told about a node. No safety rests on it. */
import { type ReplicaState, replicaAttributes } from '../../../cib/cluster/replica-attributes.js';
import { decide, failureOf, replicationOf } from './decide.js';
import { forecast, hasSuccessor, isPromotable, isResting } from './election.js';
import { isDisputed } from './follow.js';
import { found, foundingObstacles, hasPast, isInitialPrimary, lossToken } from './founding.js';
import { countIn, newestList } from './membership.js';
import { lockedOut } from './reach.js';
import {
  hasWon,
  isFollowing,
  isIntact,
  type Office,
  positionOf,
  primaryOf,
  relatives,
  type Standby,
  type View,
} from './view.js';

export const SCORES = {
  primary: 1010,
  resting: 1005,
  ready: 1000,
  second: 990,
  afterFetch: 950,
  never: Number.NEGATIVE_INFINITY,
} as const;
/** A node that is short of space ranks below all that are not. */
const LOW_SPACE_PENALTY = 500;
/** A candidate that no peer reaches ranks below all that they do. */
const UNREACHABLE_PENALTY = 100;
const MAX_READY_LAG_BYTES = 16 * 2 ** 20;

const UNFINISHED = 'Its recovery is unfinished: to use its data, start, promote and stop the server by hand';

export interface Standing {
  readonly state: ReplicaState;
  readonly score: number;
  /** The score may rise as soon as the other nodes have reported. */
  readonly isUndecided?: boolean;
  /** Bytes of the primary's WAL that are not replayed. */
  readonly lag?: number;
  /** What is wrong, or what the node waits for. */
  readonly reason?: string | undefined;
  /** Of a primary: no commit returns. */
  readonly isWaiting?: boolean;
}

export interface Circumstances {
  readonly resource: string;
  readonly isLowOnSpace: boolean;
  /** Nothing was received since the last observation. */
  readonly isStalled: boolean;
  /** The last error of the server, or of a step. */
  readonly error: string | undefined;
  /** Why the server could not load the settings of a primary. */
  readonly obstacle?: string | undefined;
  readonly repair: 'rewind' | 'copy' | undefined;
}

const out = (state: ReplicaState, reason?: string): Standing => ({ state, score: SCORES.never, reason });

export function standingOf(view: View, circumstances: Circumstances): Standing {
  const standing = withVerdicts(view, ownStanding(view, circumstances));
  if (!circumstances.isLowOnSpace) return standing;
  return { ...withReason(standing, 'the data disk is almost full'), score: standing.score - LOW_SPACE_PENALTY };
}

const withReason = (standing: Standing, reason: string): Standing => ({
  ...standing,
  reason: [reason, standing.reason ?? []].flat().join('; '),
});

function withVerdicts(view: View, own: Standing): Standing {
  const nodes = lockedOut(view);
  if (nodes.length === 0 || !['primary', 'candidate', 'streaming'].includes(own.state)) return own;
  const advice = 'check listen_addresses, pg_hba.conf and the firewall';
  const standing = withReason(own, `${nodes.join(', ')} cannot connect to its server: ${advice}`);
  // A primary that does not answer may have standbys.
  const mayYield = view.policy.waitsForStandby && (own.state === 'candidate' || view.server.kind === 'primary');
  if (own.state === 'streaming' || (mayYield && hasSuccessor(view))) return { ...standing, score: SCORES.never };
  // A successor reports no position while it restarts.
  return own.state === 'candidate'
    ? { ...standing, score: own.score - UNREACHABLE_PENALTY, isUndecided: true }
    : standing;
}

function ownStanding(view: View, circumstances: Circumstances): Standing {
  const { server } = view;
  const { error, repair } = circumstances;
  if (repair) return out(repair === 'copy' ? 'copying' : 'rewinding', error);
  const failure = failureOf(view);
  if (failure) return out('failed', error ? `${failure}: ${error}` : failure);
  if (hasWon(view)) {
    const commits = commitsOf(view);
    return { state: 'primary', score: SCORES.primary, ...commits, reason: error ?? commits.reason };
  }
  const primary = primaryOf(view);
  if (server.kind === 'silent') {
    const isUsable = !primary && error === undefined && server.isReplayed;
    if (!isUsable) return out('starting', error ?? (server.isHeld ? 'the server is shutting down' : undefined));
  }
  if (error !== undefined) return out('failed', error);
  if (circumstances.obstacle !== undefined) return out('waiting', circumstances.obstacle);
  const stranger = view.peers.find(({ office }) => office);
  if (!primary && stranger)
    return out('waiting', `the primary on ${stranger.node} has another database than this node`);
  if (found(view)) return out('waiting');
  if (!primary)
    return server.kind === 'stopped' && decide(view)?.kind === 'launch'
      ? out('waiting')
      : asCandidate(view, circumstances);
  if (isDisputed(view, primary.office)) {
    const copy = request(view, replicaAttributes(circumstances.resource).copyAgain, '1');
    const why = `its data was replaced. To copy that of ${primary.node}: ${copy}`;
    // A base backup beside a working primary is meant to be its standby.
    return view.data?.isUnfinished ? out('waiting', why) : askOperator(view, circumstances, why);
  }
  return server.kind === 'standby' ? underPrimary(view, server, primary.office, circumstances) : out('waiting');
}

const request = ({ node }: View, name: string, value: string): string =>
  `crm node status-attr ${node} set ${name} ${value}`;

/** Adds the command that names this node's data as the true data. */
function askOperator(view: View, { resource }: Circumstances, why: string): Standing {
  const position = positionOf(view);
  if (view.data?.isUnfinished) return out('waiting', `${why}. ${UNFINISHED}`);
  if (!position) return out('waiting', why);
  const command = request(view, replicaAttributes(resource).acceptLoss, lossToken(view, position));
  return out('waiting', `${why}. To promote it and accept a loss: ${command}`);
}

function commitsOf(view: View): Pick<Standing, 'reason' | 'isWaiting'> {
  const { server } = view;
  if (server.kind !== 'primary') return {};
  const { count, standbys } = replicationOf(view).commits;
  const streaming = server.senders.map(({ node }) => node);
  if (count === 0) return { reason: 'commits do not wait for a standby, so a failover can lose them' };
  if (countIn(standbys, streaming) < count) {
    const members = view.ledger?.membership.lists.flat() ?? [];
    const absent = [...new Set(members)].filter((node) => node !== view.node && !streaming.includes(node));
    const names = absent.length > 0 ? `; not streaming: ${absent.join(', ')}` : '';
    return { reason: `commits wait for a standby${names}`, isWaiting: true };
  }
  return server.isBlocked ? { reason: 'a commit has waited over 10 s for the standbys', isWaiting: true } : {};
}

function whyNoData(view: View): string {
  const { policy, node } = view;
  if (hasPast(view)) return 'it needs a primary to copy the database from';
  if (policy.initialPrimary === undefined) return 'set initial_primary to the node that has the data';
  return policy.initialPrimary === node
    ? 'initial_primary names this node, but it has no database: run initdb'
    : `it waits for the initial primary, ${policy.initialPrimary}`;
}

function underPrimary(view: View, server: Standby, office: Office, { isStalled }: Circumstances): Standing {
  if (!isFollowing(view)) return out(server.isReplayed ? 'waiting' : 'replaying');
  const lag = Math.max(0, office.lsn - server.replayed);
  if (!server.isStreaming) {
    const reason = `it is not connected to the primary at ${office.host}:${office.port}`;
    return { ...(server.isReplayed ? out('waiting', reason) : out('replaying')), lag, isUndecided: true };
  }
  if (lag > MAX_READY_LAG_BYTES) return { ...out('catching-up'), lag };
  if (!newestList(office.membership).includes(view.node)) return { ...out('streaming'), lag };
  // When the primary dies, this ranks the standbys before the cluster has noticed.
  const isSecond = isStalled && relatives(view).some(({ received = 0 }) => received > server.received);
  return { state: 'streaming', score: isSecond ? SCORES.second : SCORES.ready, lag };
}

/** Of data that no ledger describes. */
function asStranger(view: View, circumstances: Circumstances): Standing {
  const { ledger, data, peers } = view;
  const risk = (why: string): Standing => askOperator(view, circumstances, why);
  if (!data || (data.isStamped && ledger?.repair === 'damaged')) return out('waiting', whyNoData(view));
  if (ledger) return risk('its data was replaced, so it may lack acknowledged writes');
  if (isInitialPrimary(view)) {
    const position = positionOf(view);
    return risk(
      position ? `${foundingObstacles(view, position).join(', ')} may have newer data` : 'its WAL is not read yet',
    );
  }
  return hasPast(view) && !peers.some(({ promised }) => promised)
    ? risk('the resource has had other data, so initial_primary has no effect')
    : out('waiting', whyNoData(view));
}

function asCandidate(view: View, circumstances: Circumstances): Standing {
  const { server } = view;
  if (!isIntact(view)) return asStranger(view, circumstances);
  if (view.wal.isDamaged) return out('waiting', 'its WAL is damaged, so it needs a primary to copy the database from');
  const result = forecast(view);
  if (!result || !isPromotable(view)) {
    const isNear = server.kind === 'standby' && server.received - server.replayed <= MAX_READY_LAG_BYTES;
    return { ...out('replaying', 'its replay has not ended'), isUndecided: isNear };
  }
  const risk = (why: string): Standing => askOperator(view, circumstances, why);
  const { isWon, winsAfterFetch, ahead, missing, membership } = result;
  const best = isResting(view) ? SCORES.resting : SCORES.ready;
  if (isWon) return { state: 'candidate', score: ahead.length > 0 ? SCORES.second : best };
  if (winsAfterFetch) return { state: 'candidate', score: SCORES.afterFetch };
  if (ahead.length > 0) return out('waiting', `${ahead.join(', ')} has later WAL`);
  if (!newestList(membership).includes(view.node)) return risk('commits did not wait for this node');
  const busy = relatives(view).filter(({ node, received }) => missing.includes(node) && received);
  const waiting =
    busy.length > 0
      ? out('waiting', `it waits for the position of ${busy.map(({ node }) => node).join(', ')}`)
      : risk(
          `${missing.join(' or ')} may have acknowledged writes that it lacks. ${remedy(view, missing, circumstances)}`,
        );
  return { ...waiting, isUndecided: true };
}

/** How to get a missing witness. A node on which the resource is stopped reports no `received`. */
function remedy(view: View, missing: readonly string[], { resource }: Circumstances): string {
  const stopped = relatives(view).filter(({ node, received }) => missing.includes(node) && received === undefined);
  return stopped.length > 0
    ? `To lose nothing, let ${resource} run on ${stopped.map(({ node }) => node).join(' or ')}: end the standby mode or ban`
    : `To lose nothing, start ${missing.join(' or ')}`;
}
