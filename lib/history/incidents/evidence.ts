/** The input of the analysis, which the modules in `read/` extract from a report. */
import type { Element } from '../../../cib/xml/element.js';
import type { EventRecord } from '../../os/logging/events.js';
import type { Input } from '../../simulation/causes/difference.js';

export type Fact = EventRecord & {
  /** Milliseconds since 1970, corrected for the clock of the node. */
  readonly at: number;
  /** Read from a CIB's operation history instead of a log, so the time has a resolution of one second. */
  readonly isCoarse?: boolean;
  /** Logged by a node that was cut off from the cluster. */
  readonly isIsolated?: boolean;
};

export type FactOf<Kind extends Fact['kind']> = Fact & { readonly kind: Kind };
export type Operation = FactOf<'action'>;
export type Transition = FactOf<'transition'>;

export interface Evidence {
  /** In order of time. */
  readonly facts: readonly Fact[];
  readonly inputs: SavedInputs;
  readonly nodesWithoutLog: readonly string[];
  /** The nodes without a log whose operations are not in other nodes' logs either. */
  readonly unobservedNodes: readonly string[];
  /** The time of the last transition whose input has not supplied the operations of those nodes. */
  readonly unreadUntil?: number | undefined;
  /** The longest time that the membership timeouts allow from a node's failure to its detection. */
  readonly detectionMs: number | undefined;
  /** The resource whose failure takes a remote or guest node down, by node. */
  readonly hosts: ReadonlyMap<string, NodeHost>;
  /** The resources at collection time; undefined if the report has no CIB. */
  readonly present: Inventory | undefined;
  /** At collection time. Its secrets are masked in quoted output. */
  readonly configuration?: Element | undefined;
  readonly erased: readonly ErasedInstance[];
}

/** The history of a running instance was erased, and its node was not probed again. */
export interface ErasedInstance {
  readonly kind: 'erased';
  readonly resource: string;
  readonly target: string;
  readonly at: number;
}

/** The scheduler's inputs, read on demand. They are undefined if they are missing or unreadable. */
export interface SavedInputs {
  of(transition: Transition): Promise<Input | undefined>;
  /** The latest input saved before the first logged transition. */
  beforeLogs(): Promise<Input | undefined>;
}

export interface NodeHost {
  readonly resource: string;
  readonly isGuest: boolean;
}

/** The primitives of a CIB, by their names in logs. */
export type Inventory = ReadonlyMap<string, ResourceState>;

export interface ResourceState {
  /** Its top-level resource. */
  readonly service?: string;
  /** It should run, or have a promoted instance, and does not. Only known for the present. */
  readonly isMissing?: boolean;
  readonly isConfigured: boolean;
  readonly isFenceDevice: boolean;
  readonly isCloned?: boolean;
  readonly isPromotable: boolean;
  readonly isManaged: boolean;
  /** Its role on the online nodes where the cluster considers it healthy. */
  readonly roles: ReadonlyMap<string, 'Started' | 'Promoted'>;
}

export const ofKind = <Kind extends Fact['kind']>(facts: readonly Fact[], kind: Kind): FactOf<Kind>[] =>
  facts.filter((fact): fact is FactOf<Kind> => fact.kind === kind);

/** The successful fencings, without unfencing. */
export const fencingsIn = (facts: readonly Fact[]): FactOf<'fenced'>[] =>
  ofKind(facts, 'fenced').filter(({ succeeded, action }) => succeeded && action !== 'on');

export const operationStart = ({ at, took }: Operation): number => at - took;

/** The request to fence a node that was pending at a time. */
export function pendingFencing(facts: readonly Fact[], node: string, time: number): FactOf<'fencing'> | undefined {
  const finished = ofKind(facts, 'fenced').findLast(({ target, at }) => target === node && at < time);
  return ofKind(facts, 'fencing').find((request) => {
    const { target, action, at } = request;
    const isOpen = target === node && action !== 'on' && at <= time && at > (finished?.at ?? 0);
    return isOpen && !isAbandoned(facts, request, time);
  });
}

/** A request gets no result once its node has restarted and the cluster has completed a transition since. */
function isAbandoned(facts: readonly Fact[], request: FactOf<'fencing'>, time: number): boolean {
  const restart = ofKind(facts, 'started').find(({ node, at }) => node === request.node && at > request.at);
  if (!restart) return false;
  return ofKind(facts, 'transition-end').some(
    ({ outcome, at }) => outcome === 'complete' && restart.at < at && at < time,
  );
}
