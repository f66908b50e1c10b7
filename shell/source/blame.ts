/** Finds the statement and the word that a finding is about. */
import type { CheckFinding } from '../../lib/editing/checks.js';
import { NODE, PROPERTY } from '../../lib/editing/objects.js';
import { type Entries, type Entry, isMonitor } from './entries.js';
import { culpritSpan, type Span } from './places.js';

export interface Blamed {
  readonly entry: Entry;
  /** Undefined if the statement as a whole is at fault. */
  readonly span: Span | undefined;
}

export class Blame {
  /** The statements without an id of their own, such as `property`. */
  private readonly options: readonly Entry[];

  constructor(private readonly entries: Entries) {
    this.options = entries.all.filter(({ kind }) => kind?.defaultId !== undefined);
  }

  objectsOf({ object, resources = [] }: CheckFinding): readonly string[] {
    return object === undefined ? resources : [object];
  }

  /** @returns undefined if no statement is at fault in particular */
  of(finding: CheckFinding): Blamed | undefined {
    const { entries, options } = this;
    const { object, constraints } = finding;
    const last = constraints && entries.all.findLast(({ ids }) => ids.some((id) => constraints.includes(id)));
    if (last) return { entry: last, span: undefined };
    const own = this.objectsOf(finding).flatMap((id) => entries.of(id));
    const named = own.toSorted((a, b) => rankOf(a) - rankOf(b));
    for (const entry of object === undefined || isInheritable(finding) ? [...named, ...options] : named) {
      const span = culpritSpan(entry, finding);
      if (span) return { entry, span };
    }
    const [entry] = named.length > 0 || object !== undefined ? named : options.filter(({ kind }) => kind === PROPERTY);
    return entry && { entry, span: undefined };
  }
}

/** The scheduler reports these on a resource, even if the value comes from the defaults. */
const INHERITABLE: readonly CheckFinding['code'][] = ['setting-ignored', 'fencing-disabled', 'deprecated'];

export const isInheritable = ({ code }: CheckFinding): boolean => INHERITABLE.includes(code);

/** A resource may share its id with a node, and a primitive's own statement counts before its monitors. */
const rankOf = (entry: Entry): number => Number(entry.kind === NODE || isMonitor(entry));
