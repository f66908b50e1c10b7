/** What a node reports about itself. It crosses the network as JSON, and holds no resource parameters. */

import type { NodeSbd } from '../clients/sbd/description.js';
import type { QuorumVotes } from '../corosync/votes.js';
import { type Check, isFlag, isNumber, isText, listOf, oneOf, optional, record } from '../ipc/shape.js';
import { tryParseJson } from '../os/json.js';
import type { DeviceRehearsal } from '../protection/protection.js';
import { QUORUM_VOTES } from '../protection/read-votes.js';
import type { HealthFinding } from './codes.js';

export interface BasicFacts {
  readonly checks: readonly HealthFinding[];
  /** Digest of corosync.conf, if the node has one. */
  readonly digest?: string | undefined;
}

/** A Corosync link from this node to a peer. */
export interface PeerLink {
  readonly peer: string;
  readonly number: number;
  readonly source: string;
  readonly destination: string;
}

/** The running membership engine. Times are in milliseconds. */
export interface MembershipFacts {
  readonly token: number;
  readonly consensus: number;
  /** From a node's failure to the new membership. */
  readonly detection: number;
  /** Members whose loss would leave the others without quorum. */
  readonly essential: readonly string[];
  readonly votes?: QuorumVotes | undefined;
  /** The votes in corosync.conf. */
  readonly configuredVotes?: QuorumVotes | undefined;
  readonly twoNode: boolean;
  /** Corosync has one link between the nodes; absent on the embedded engine, which cannot have more. */
  readonly hasSingleLink?: boolean | undefined;
  /** Absent on the embedded engine. */
  readonly disconnected?: readonly PeerLink[] | undefined;
  readonly qdevice?: { readonly timeout: number; readonly syncTimeout: number; readonly voting: boolean } | undefined;
}

export interface SbdFacts {
  readonly active: boolean;
  readonly setup: NodeSbd;
  /** Absent if sbd is not active. */
  readonly monitoring?: SbdMonitoring | undefined;
}

export interface SbdMonitoring {
  /** `SBD_PACEMAKER` */
  readonly pacemaker: boolean;
  /** sbd's Pacemaker watcher is subscribed to the CIB; absent if pacemakerd did not report it. */
  readonly hasWatcher?: boolean | undefined;
  /** sbd has a watchdog device open. */
  readonly hasWatchdog: boolean;
}

/** A successful operation or fencing action of the past. */
export interface RecordedDuration {
  /** A resource, or the target of fencing. */
  readonly subject: string;
  readonly action: string;
  readonly intervalMs: number;
  readonly node: string;
  readonly ms: number;
  /** When it ended, in milliseconds since 1970. */
  readonly at: number;
}

/** The `action` of a recorded fencing. */
export const FENCE_ACTION = 'stonith';

export interface AgentFacts {
  /** `class:provider:type` or `class:type`. */
  readonly agent: string;
  readonly state: 'installed' | 'missing' | 'masked' | 'enabled';
  /** Digest of the agent's file, if that is a script. */
  readonly digest?: string | undefined;
}

/** The installed versions; each is absent if its program did not report it. */
export interface StackVersions {
  /** metronome or Pacemaker. */
  readonly manager?: string | undefined;
  readonly corosync?: string | undefined;
}

export interface ResolvedName {
  readonly name: string;
  /** Empty if the name is unknown. */
  readonly addresses: readonly string[];
}

/** Whether a resource that does not run on the node could start there. */
export interface DrillResult {
  readonly resource: string;
  readonly verdict: 'passed' | 'failed' | 'unchecked' | 'no-mount-point';
  /** For `no-mount-point`, the directory. */
  readonly reason: string;
}

/** A resource with processes in a login session that systemd does not keep until the cluster has stopped. */
export interface ResourceSession {
  readonly resource: string;
  /** The session's systemd unit. */
  readonly scope: string;
}

export interface NodeFacts {
  readonly node: string;
  readonly basic?: BasicFacts | undefined;
  readonly membership?: MembershipFacts | undefined;
  readonly sbd?: SbdFacts | undefined;
  readonly durations?: readonly RecordedDuration[] | undefined;
  readonly rehearsal?: readonly DeviceRehearsal[] | undefined;
  readonly agents?: readonly AgentFacts[] | undefined;
  /** Paths. Absent on a remote node. */
  readonly missingAlertAgents?: readonly string[] | undefined;
  readonly sessions?: readonly ResourceSession[] | undefined;
  /** Absent on a remote node. */
  readonly versions?: StackVersions | undefined;
  /** The names of the cluster nodes, as this node resolves them. */
  readonly names?: readonly ResolvedName[] | undefined;
  /** Only with `--drill`. */
  readonly drill?: readonly DrillResult[] | undefined;
  /** What could not be collected, and why. */
  readonly gaps: readonly { readonly subject: string; readonly reason: string }[];
}

const records = (shape: Readonly<Record<string, Check>>): Check => listOf(record(shape));

const SBD_SETUP = optional(
  record({ name: optional(isText), disks: listOf(isText), watchdog: isNumber, debugLevel: isNumber }),
);
const SBD_DISKS = records({ path: isText, uuid: optional(isText), watchdog: isNumber, msgwait: isNumber });

const NODE_FACTS = record({
  node: isText,
  basic: optional(
    record({
      checks: records({ check: isText, state: oneOf('ok', 'warning', 'error'), text: isText }),
      digest: optional(isText),
    }),
  ),
  membership: optional(
    record({
      token: isNumber,
      consensus: isNumber,
      detection: isNumber,
      essential: listOf(isText),
      votes: optional(QUORUM_VOTES),
      configuredVotes: optional(QUORUM_VOTES),
      twoNode: isFlag,
      hasSingleLink: optional(isFlag),
      disconnected: optional(records({ peer: isText, number: isNumber, source: isText, destination: isText })),
      qdevice: optional(record({ timeout: isNumber, syncTimeout: isNumber, voting: isFlag })),
    }),
  ),
  sbd: optional(
    record({
      active: isFlag,
      setup: record({
        configured: SBD_SETUP,
        running: SBD_SETUP,
        headers: SBD_DISKS,
        singlePaths: optional(records({ path: isText, map: isText })),
        hostName: optional(isText),
      }),
      monitoring: optional(record({ pacemaker: isFlag, hasWatcher: optional(isFlag), hasWatchdog: isFlag })),
    }),
  ),
  durations: optional(
    records({ subject: isText, action: isText, intervalMs: isNumber, node: isText, ms: isNumber, at: isNumber }),
  ),
  rehearsal: optional(
    records({
      device: isText,
      failure: optional(isText),
      targets: records({ target: isText, answer: isText, reason: isText, ms: isNumber }),
    }),
  ),
  agents: optional(records({ agent: isText, state: isText, digest: optional(isText) })),
  missingAlertAgents: optional(listOf(isText)),
  sessions: optional(records({ resource: isText, scope: isText })),
  versions: optional(record({ manager: optional(isText), corosync: optional(isText) })),
  names: optional(records({ name: isText, addresses: listOf(isText) })),
  drill: optional(records({ resource: isText, verdict: isText, reason: isText })),
  gaps: records({ subject: isText, reason: isText }),
});

/** Undefined if the text is not a node's facts. A login script may have printed lines before them. */
export function parseFacts(text: string): NodeFacts | undefined {
  const value = tryParseJson(text.trimEnd().split('\n').at(-1) ?? '');
  return NODE_FACTS(value) ? (value as NodeFacts) : undefined;
}
