import type { Acceptance, Custodians } from '../../../lib/store/custodians.js';

/** What the CIB says about fencing, and about the absent nodes that were given up. */
export interface FencingState {
  readonly isEnabled: boolean;
  /** The cluster fences a lost node by itself. It does not in maintenance mode. */
  readonly isAutomatic: boolean;
  /** The nodes that the DC has recorded as fenced or shut down. */
  readonly down: readonly number[];
  /** The time of the last acceptance that a change has used. */
  readonly usedAcceptance?: number;
}

/** Why a partition with quorum must not establish its term. */
export interface Objection {
  /** These nodes may have acknowledged changes that the partition lacks, or may still do so. */
  readonly absent: readonly number[];
  /** Their fencing would end the objection. Otherwise only their return does. */
  readonly isFenceable: boolean;
  /** The cluster is about to fence them. */
  readonly awaitsFencing: boolean;
}

/** A member's part in a round. */
export interface CustodyReport {
  readonly custodians?: Custodians | undefined;
  readonly isWitness?: boolean | undefined;
}

type Nodes = readonly number[];

const without = (nodes: Nodes, others: Nodes): number[] => nodes.filter((node) => !others.includes(node));
const within = (nodes: Nodes, others: Nodes): number[] => nodes.filter((node) => others.includes(node));
const isSameSet = (a: Nodes, b: Nodes): boolean => a.length === b.length && without(a, b).length === 0;
const distinct = (sets: readonly Nodes[]): Nodes[] =>
  sets.filter((set, at) => sets.findIndex((other) => isSameSet(set, other)) === at);

const handedOver = (applies: unknown): Pick<Custodians, 'isHandedOver'> => (applies ? { isHandedOver: true } : {});

/**
 * Decides whether a partition may succeed the last established term: it needs more than half of that term's members,
 * or half of them and the fencing of the others. docs/design/replication.md has the argument.
 */
export class Custody {
  /** Undefined until the cluster layer has listed them. */
  configured: Nodes | undefined;
  private fencing: FencingState = { isEnabled: true, isAutomatic: true, down: [] };
  /** The nodes that have been recorded as down since before the last established term, which proves no fencing. */
  private longDown: Nodes = [];
  /** The last term that this process has seen established. While it runs, nobody has fenced this node since. */
  private witnessed: number | undefined;
  /** A member of the last round can do what this one cannot: establish the term after a fencing. */
  private knowsWitness = false;
  /** An operator has given up what the absent nodes may have. It lasts until the members change. */
  acceptance: Acceptance | undefined;
  /** Replaced at each change, never modified. */
  custodians: Custodians | undefined;
  /** This daemon is stopping, so it can no longer become the last custodian. */
  private hasLeft = false;

  constructor(
    private readonly self: number,
    stored: Custodians | undefined,
  ) {
    if (!stored) return;
    const { acceptance, ...custodians } = stored;
    this.acceptance = acceptance;
    this.custodians = custodians;
  }

  get stored(): Custodians | undefined {
    const { custodians, acceptance } = this;
    return custodians && acceptance ? { ...custodians, acceptance } : custodians;
  }

  get isWitness(): boolean {
    return this.witnessed !== undefined && this.witnessed === this.custodians?.term;
  }

  noteFencing(fencing: FencingState): void {
    this.fencing = fencing;
    this.longDown = within(this.longDown, fencing.down);
  }

  /** @returns whether the acceptance is that of these members */
  accept(acceptance: Acceptance, present: Nodes): boolean {
    if (!isSameSet(acceptance.nodes, present)) return false;
    if (acceptance.time > (this.acceptance?.time ?? 0)) this.acceptance = acceptance;
    return true;
  }

  /** A change has used the acceptance, so this CIB outranks those of the absent nodes. */
  private get isOverruled(): boolean {
    return this.acceptance !== undefined && this.acceptance.time === this.fencing.usedAcceptance;
  }

  objection(present: Nodes): Objection | undefined {
    if (!this.fencing.isEnabled || this.isOverruled) return undefined;
    const { custodians, configured } = this;
    if (!custodians && !configured) return { absent: [], isFenceable: false, awaitsFencing: false };
    if (this.lacksHeirs(present))
      return { absent: without(configured ?? [], present), isFenceable: false, awaitsFencing: false };
    const sets = custodians ? [custodians.nodes, ...custodians.attempts] : [configured ?? []];
    const objections = sets.flatMap((set) => this.objectionOf(within(set, configured ?? set), present) ?? []);
    if (objections.length === 0) return undefined;
    return {
      absent: [...new Set(objections.flatMap(({ absent }) => absent))],
      isFenceable: objections.every(({ isFenceable }) => isFenceable),
      awaitsFencing: objections.every(({ awaitsFencing }) => awaitsFencing),
    };
  }

  /** After a handover, not even half of the nodes may go on, so the terms of those that stay are no attempts. */
  private lacksHeirs(present: Nodes): boolean {
    const { custodians, configured } = this;
    if (!custodians?.isHandedOver || !configured) return false;
    return 2 * within(configured, present).length <= configured.length;
  }

  private objectionOf(set: Nodes, present: Nodes): Objection | undefined {
    const absent = without(set, present);
    if (absent.length === 0 || 2 * absent.length < set.length) return undefined;
    const { isAutomatic } = this.fencing;
    if (2 * absent.length > set.length) return { absent, isFenceable: false, awaitsFencing: false };
    if (!this.isWitness || !set.includes(this.self))
      return { absent, isFenceable: this.knowsWitness, awaitsFencing: this.knowsWitness && isAutomatic };
    const unfenced = without(absent, without(this.fencing.down, this.longDown));
    if (unfenced.length === 0) return undefined;
    const isFenceable = within(unfenced, this.longDown).length === 0;
    return { absent: unfenced, isFenceable, awaitsFencing: isFenceable && isAutomatic };
  }

  /**
   * A term begins. Peers can establish it as soon as this node has stored it.
   * @param heirs its custodians, if it is a handover
   */
  attempt(present: Nodes, heirs?: Nodes): void {
    if (this.acceptance && !isSameSet(this.acceptance.nodes, present)) this.acceptance = undefined;
    const { custodians } = this;
    if (!custodians) return;
    const { nodes, attempts } = custodians;
    if (2 * within(nodes, present).length < nodes.length || this.lacksHeirs(present)) return;
    const next = heirs ?? present;
    const isKnown = [nodes, ...attempts].some((set) => isSameSet(set, next));
    this.custodians = { ...custodians, attempts: isKnown ? attempts : [...attempts, next], ...handedOver(heirs) };
  }

  /**
   * Learn what the members of a round know.
   * @param isGivenUp this node's own record belongs to a configuration that an acceptance has dropped
   */
  adopt(reports: readonly CustodyReport[], isGivenUp = false): void {
    const known = (isGivenUp ? reports : [this, ...reports]).flatMap(({ custodians }) => custodians ?? []);
    if (known.length === 0 || reports.length === 0) return;
    const term = Math.max(...known.map((each) => each.term));
    this.knowsWitness = reports.some(({ custodians, isWitness }) => isWitness && custodians?.term === term);
    const latest = known.filter((each) => each.term === term);
    this.custodians = {
      term,
      nodes: latest.map(({ nodes }) => nodes).reduce(within),
      attempts: distinct(latest.flatMap(({ attempts }) => attempts)),
      ...handedOver(latest.some(({ isHandedOver }) => isHandedOver)),
    };
  }

  established(term: number, present: Nodes, heirs?: Nodes): void {
    if (this.witnessed === term) return;
    this.witnessed = term;
    this.longDown = this.fencing.down;
    this.custodians = { term, nodes: heirs ?? present, attempts: [], ...handedOver(heirs) };
    if (this.hasLeft && present.length > 1) this.remove(this.self);
  }

  /** A peer has stopped cleanly, while it and this node held the same CIB. */
  peerLeft(node: number): void {
    if (!this.hasLeft) this.remove(node);
  }

  /** This daemon stops. If peers go on, they will remove it from their custodians. */
  leave(hasPeers: boolean): void {
    this.hasLeft = true;
    if (hasPeers) this.remove(this.self);
  }

  private remove(node: number): void {
    if (!this.custodians || this.custodians.isHandedOver) return;
    const { term, nodes, attempts } = this.custodians;
    const rest = (set: Nodes): Nodes => without(set, [node]);
    // Its peers may not have received the CIB yet, so the last custodian remains one.
    const keepsOwn = node === this.self && rest(nodes).length === 0;
    this.custodians = { term, nodes: keepsOwn ? nodes : rest(nodes), attempts: distinct(attempts.map(rest)) };
  }
}
