import { maskedValue, SECRET_NAMES } from '../../cib/options/secrets.js';
import type { AttributeSetType } from '../../lib/clients/attributes/attributes.js';
import { invariant } from '../../lib/os/invariant.js';
import type { LogLevel } from '../../lib/os/logging/log.js';
import type { Attribute, AttributeTable } from './attribute.js';
import type { Delays } from './delays.js';
import { namesakesOf } from './ids.js';

/** A value to write to the CIB; undefined deletes it. */
export interface WrittenValue {
  /** Id of the `node_state` element. */
  readonly nodeId: string;
  readonly setType: AttributeSetType;
  readonly setId: string | undefined;
  readonly name: string;
  readonly value: string | undefined;
  /** Another attribute's name gives the same XML id, as `a#b` and `a.b` do. */
  readonly hasNamesake?: boolean;
}

/** A value that has changed since the attribute was last written. */
export interface AttributeAlert {
  readonly node: string;
  readonly nodeId: number;
  readonly name: string;
  /** Empty if it was unset. */
  readonly value: string;
}

/** One atomic change of the CIB. */
export interface Write {
  /** Names of the nodes whose transient attributes are all deleted first. */
  readonly erased: readonly string[];
  readonly values: readonly WrittenValue[];
  /** The changes for which alerts are run. */
  readonly alerts: readonly AttributeAlert[];
}

/** A failed write is retried without limit, so a stall of the cluster layer only delays it. */
const RETRY_INTERVAL_MS = 2000;

/** The writer's queue. One CIB write is in flight at a time; changes that arrive meanwhile go into the next. */
export class Writes {
  private readonly due = new Map<string, number>();
  /** Nodes whose values have changed, by attribute. */
  private readonly changed = new Map<string, Set<string>>();
  private readonly erased = new Set<string>();
  private inFlight: ({ readonly names: readonly string[] } & Pick<Write, 'erased' | 'alerts'>) | undefined;
  private retryAt: number | undefined;

  constructor(
    private readonly log: (level: LogLevel, text: string) => void,
    /** Undefined if the node is not known (yet). */
    private readonly nodeId: (name: string) => string | undefined,
    /** In standalone mode nothing is written to the CIB. */
    private readonly standAlone: boolean,
    private readonly delays: Delays,
  ) {}

  add(attribute: Attribute, now: number): void {
    this.due.set(attribute.name, now);
  }

  /** Queues a write of the attribute, and an alert for this node's value. */
  change(attribute: Attribute, node: string, now: number): void {
    this.markChanged(attribute.name, node);
    this.add(attribute, now);
  }

  private markChanged(name: string, node: string): void {
    this.changed.set(name, (this.changed.get(name) ?? new Set()).add(node));
  }

  erase(node: string): void {
    if (!this.standAlone) this.erased.add(node);
  }

  /** Discards the queue when the writer changes. */
  clear(): void {
    this.due.clear();
    this.changed.clear();
    this.erased.clear();
    this.retryAt = undefined;
  }

  get isUnderWay(): boolean {
    return this.inFlight !== undefined;
  }

  get deadline(): number | undefined {
    if (this.inFlight) return undefined;
    const times = [...this.due.values(), ...(this.erased.size > 0 ? [0] : [])];
    return times.length === 0
      ? undefined
      : Math.max(
          times.reduce((a, b) => Math.min(a, b)),
          this.retryAt ?? 0,
        );
  }

  /** The write that is due now, if any. */
  next(table: AttributeTable, now: number): Write | undefined {
    const { deadline } = this;
    if (deadline === undefined || deadline > now) return undefined;
    invariant(!this.inFlight, 'one write is under way at a time');
    this.retryAt = undefined;
    const ready = [...this.due]
      .filter(([, at]) => at <= now)
      .flatMap(([name]) => {
        const attribute = table.get(name);
        if (!attribute) this.due.delete(name);
        return attribute ? [attribute] : [];
      });
    for (const { name } of ready) this.due.delete(name);
    const alerts = ready.flatMap((attribute) => this.alertsOf(attribute));
    const namesakes = namesakesOf(table, ready);
    // A new namesake changes the ids of the others, so they are written too.
    const values = [...new Set([...ready, ...namesakes])].flatMap((attribute) =>
      this.valuesOf(attribute).map((value) => (namesakes.has(attribute) ? { ...value, hasNamesake: true } : value)),
    );
    const erased = [...this.erased];
    this.erased.clear();
    if (values.length === 0 && erased.length === 0) return this.due.size > 0 ? this.next(table, now) : undefined;
    this.inFlight = { names: ready.map(({ name }) => name), erased, alerts };
    return { erased, values, alerts };
  }

  private alertsOf(attribute: Attribute): AttributeAlert[] {
    const { name, isPrivate } = attribute;
    const nodes = [...(this.changed.get(name) ?? [])];
    this.changed.delete(name);
    if (isPrivate || this.standAlone) return [];
    return nodes.map((node) => {
      const nodeId = Number(this.nodeId(node) ?? 0);
      return { node, nodeId, name, value: this.delays.valueToWrite(attribute, node) ?? '' };
    });
  }

  private valuesOf(attribute: Attribute): WrittenValue[] {
    const { name, setType, setId, values } = attribute;
    const set = `(set ${setId ?? 'unspecified'})`;
    const count = (total: number, qualifier = '') => `${total} ${qualifier}change${total === 1 ? '' : 's'}`;
    if (this.standAlone || attribute.isPrivate) {
      this.log('info', `Processed ${count(values.size, 'private ')} for ${name} ${set}`);
      return [];
    }
    const written: WrittenValue[] = [];
    for (const [node, { remote }] of values) {
      const value = this.delays.valueToWrite(attribute, node);
      const nodeId = remote ? node : this.nodeId(node);
      if (nodeId !== undefined) written.push({ nodeId, setType, setId, name, value });
      else {
        const assignment = `${name}[${node}]='${maskedValue(name, value ?? '(unset)', SECRET_NAMES)}'`;
        this.log(
          'notice',
          `Cannot write ${assignment} to CIB because the node's ID is unknown (will retry if learned)`,
        );
      }
    }
    this.log('info', `Writing ${count(written.length)} for ${name} ${set}`);
    return written;
  }

  /**
   * The write in flight has ended.
   * @returns the nodes whose attributes it erased
   */
  done(error: string | undefined, table: AttributeTable, now: number): readonly string[] {
    const { inFlight } = this;
    this.inFlight = undefined;
    invariant(inFlight, 'a result belongs to the write under way');
    if (error === undefined) return inFlight.erased;
    this.log('warning', `Could not write ${inFlight.names.join(', ') || 'to the CIB'}: ${error}`);
    this.retryAt = now + RETRY_INTERVAL_MS;
    for (const node of inFlight.erased) this.erased.add(node);
    // Requeue the alerts, so that they are sent after a successful retry.
    for (const { name, node } of inFlight.alerts) this.markChanged(name, node);
    for (const name of inFlight.names) {
      const attribute = table.get(name);
      if (attribute && !this.due.has(name)) this.add(attribute, now);
    }
    return [];
  }
}
