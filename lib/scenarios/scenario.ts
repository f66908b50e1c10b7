/** A file of failover tests, as data. */
import type { DeviceAlgorithm } from '../corosync/votes.js';
import type { TicketChange } from '../player/events.js';

export interface ResourceReference {
  readonly id: string;
  readonly role?: 'promoted' | 'unpromoted' | undefined;
}

export type NodeReference =
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'host'; readonly resource: ResourceReference }
  | { readonly kind: 'list'; readonly items: readonly NodeReference[] }
  /** The nodes whose attribute has this value. */
  | { readonly kind: 'selection'; readonly name: string; readonly value: string }
  /** `each` repeats the scenario for every node; `that` is the node of the latest event that had one. */
  | { readonly kind: 'each' | 'all' | 'that' };

/** The commands of `crm resource`, `crm node` and `crm maintenance`. */
export type OperatorEvent =
  | {
      readonly kind: 'node-mode';
      readonly node: NodeReference;
      readonly name: 'standby' | 'maintenance';
      readonly value: string;
    }
  | { readonly kind: 'move' | 'ban'; readonly resource: ResourceReference; readonly node: NodeReference | undefined }
  | { readonly kind: 'clear' | 'stop' | 'start'; readonly resource: ResourceReference }
  | { readonly kind: 'resource-maintenance'; readonly resource: ResourceReference; readonly isOn: boolean }
  | { readonly kind: 'cluster-maintenance'; readonly isOn: boolean };

export type ScenarioEvent =
  | { readonly kind: 'fail-node' | 'return' | 'shutdown'; readonly node: NodeReference }
  | { readonly kind: 'isolate'; readonly node: NodeReference }
  /** Cluster nodes that are not listed in `sides` form an additional partition. */
  | { readonly kind: 'split'; readonly sides: readonly NodeReference[] }
  | { readonly kind: 'heal' }
  | { readonly kind: 'quorum-device'; readonly change: DeviceAlgorithm | 'fail' | 'return' }
  | { readonly kind: 'fail-device'; readonly resource: ResourceReference }
  | OperatorEvent
  | { readonly kind: 'attribute'; readonly node: NodeReference; readonly name: string; readonly value: string }
  | {
      readonly kind: 'crash';
      readonly resource: ResourceReference;
      readonly node: NodeReference | undefined;
      readonly isPermanent: boolean;
    }
  | {
      readonly kind: 'fault';
      readonly resource: ResourceReference;
      readonly node: NodeReference | undefined;
      readonly task: string;
    }
  | { readonly kind: 'cleanup'; readonly resource: ResourceReference }
  | { readonly kind: 'ticket'; readonly ticket: string; readonly change: TicketChange }
  /** Milliseconds: since 1970, or from the scenario's current time. */
  | { readonly kind: 'time'; readonly ms: number; readonly isRelative: boolean };

export type Condition =
  | { readonly kind: 'on' | 'not-on'; readonly node: NodeReference }
  | { readonly kind: 'with' | 'apart'; readonly resource: ResourceReference }
  | { readonly kind: 'instances'; readonly count: number };

export interface OperationReference {
  readonly task: string;
  readonly resource: ResourceReference;
}

export const NODE_STATES = ['online', 'offline', 'standby', 'maintenance'] as const;

export type ClusterExpectation =
  | { readonly kind: 'node-state'; readonly node: NodeReference; readonly state: (typeof NODE_STATES)[number] }
  | { readonly kind: 'quorum'; readonly is: boolean }
  | {
      readonly kind: 'no-failures';
      readonly resource: ResourceReference | undefined;
      readonly node: NodeReference | undefined;
    };

export type ScenarioExpectation =
  | ClusterExpectation
  | { readonly kind: 'order'; readonly first: OperationReference; readonly second: OperationReference }
  | { readonly kind: 'active'; readonly resource: ResourceReference; readonly conditions: readonly Condition[] }
  | { readonly kind: 'stopped'; readonly resource: ResourceReference; readonly node: NodeReference | undefined }
  | {
      readonly kind: 'restarted';
      readonly resource: ResourceReference;
      readonly node?: NodeReference | undefined;
      readonly is: boolean;
    }
  | { readonly kind: 'twice'; readonly resource: ResourceReference; readonly is: boolean }
  | { readonly kind: 'none-twice' | 'one-fenced' }
  | { readonly kind: 'fenced'; readonly node: NodeReference; readonly is: boolean };

export type PlacementExpectation = Extract<ScenarioExpectation, { kind: 'active' | 'stopped' }>;

/** The expectations that one state of the cluster decides. The others are about events. */
export type StateExpectation = PlacementExpectation | ClusterExpectation;

export const isAboutCluster = (expectation: ScenarioExpectation): expectation is ClusterExpectation =>
  ['node-state', 'quorum', 'no-failures'].includes(expectation.kind);

export type Statement = { readonly event: ScenarioEvent } | { readonly expectation: ScenarioExpectation };

export type ScenarioStep = Statement & { readonly line: number; readonly text: string };

export interface Scenario {
  readonly name: string;
  readonly line: number;
  readonly steps: readonly ScenarioStep[];
}

export interface TestFile {
  readonly file: string;
  readonly scenarios: readonly Scenario[];
}

export function referencesIn(step: Statement): { nodes: NodeReference[]; resources: ResourceReference[] } {
  const statement = 'event' in step ? step.event : step.expectation;
  const parts = [
    statement,
    ...(statement.kind === 'active'
      ? statement.conditions
      : statement.kind === 'order'
        ? [statement.first, statement.second]
        : []),
  ];
  const references =
    statement.kind === 'split' ? statement.sides : parts.flatMap((part) => ('node' in part && part.node) || []);
  const nodes = references.flatMap((node) => (node.kind === 'list' ? node.items : node));
  return { nodes, resources: [...parts, ...nodes].flatMap((part) => ('resource' in part && part.resource) || []) };
}

export const referenceText = ({ id, role }: ResourceReference): string =>
  role === undefined ? id : `${id}:${role === 'promoted' ? 'Promoted' : 'Unpromoted'}`;
