/** Finds the statement and the word that a finding is about. */
import { NEEDS_FENCING } from '../../cib/cluster/resources.js';
import { ownId } from '../../cib/references/names.js';
import type { Element } from '../../cib/xml/element.js';
import type { CheckFinding } from '../../lib/editing/checks.js';
import { enclosingObject, NODE, ORDER, PROPERTY } from '../../lib/editing/objects.js';
import { type Entries, type Entry, isMonitor } from './entries.js';
import { culpritSpan, headSpan, NAME, type Span, spansOf } from './places.js';

export interface Blamed {
  readonly entry: Entry;
  /** Undefined if the statement as a whole is at fault. */
  readonly span: Span | undefined;
}

export class Blame {
  /** The object that each id belongs to, including the ids of sets and operations. */
  private owners: Map<string, string> | undefined;
  /** The statements without an id of their own, such as `property`. */
  private readonly options: readonly Entry[];

  constructor(
    private readonly entries: Entries,
    private readonly cib: Element,
  ) {
    this.options = entries.all.filter(({ kind }) => kind?.defaultId !== undefined);
  }

  /** The scheduler's log lines and the validator's own errors name their objects only in their text. */
  objectsOf({ object, resources, text }: CheckFinding): readonly string[] {
    if (object !== undefined) return [object];
    if (resources) return resources;
    if (text === NEEDS_FENCING) return [];
    this.owners ??= ownersIn(this.cib);
    const names = [...quotedIn(text).reverse(), ...(text.match(NAME) ?? [])];
    return names.flatMap((name) => this.owners?.get(name) ?? this.owners?.get(name.replace(/\.$/, '')) ?? []);
  }

  /** @returns undefined if no statement is at fault in particular */
  of(finding: CheckFinding): Blamed | undefined {
    const { text, word, object, resources } = finding;
    const cycle = finding.code === 'ordering-cycle' && resources && this.orderAmong(resources);
    if (cycle) return { entry: cycle, span: undefined };
    const own = this.objectsOf(finding).flatMap((id) => this.entries.of(id));
    const named = own.toSorted((a, b) => rankOf(a) - rankOf(b));
    const { options } = this;
    const words = word !== undefined ? [word] : object === undefined ? quotedIn(text) : [];
    const likely = object === undefined ? [...named.slice(0, 1), ...options] : named;
    for (const each of words) {
      for (const entry of likely) {
        const span = culpritSpan(entry, { ...finding, word: each });
        if (span && (word !== undefined || span.start !== headSpan(entry).start)) return { entry, span };
      }
    }
    const [entry] = named.length > 0 || object !== undefined ? named : options.filter(({ kind }) => kind === PROPERTY);
    return entry && { entry, span: undefined };
  }

  /** The last order constraint between the resources of a cycle. */
  private orderAmong(resources: readonly string[]): Entry | undefined {
    const count = (entry: Entry): number =>
      resources.filter((id) => spansOf(entry.statement?.line.text ?? '', id, headSpan(entry).end).length > 0).length;
    return this.entries.all.findLast((entry) => entry.kind === ORDER && count(entry) >= Math.min(2, resources.length));
  }
}

/** A resource may share its id with a node, and a primitive's own statement counts before its monitors. */
const rankOf = (entry: Entry): number => Number(entry.kind === NODE || isMonitor(entry));

const quotedIn = (text: string): string[] => [...text.matchAll(/(?<!\w)(["'])(.*?)\1/g)].map((match) => match[2] ?? '');

function ownersIn(cib: Element): Map<string, string> {
  const owners = new Map<string, string>();
  for (const element of cib.walk()) {
    const [id, owner] = [element.get('uname') ?? ownId(element), enclosingObject(element)];
    if (id !== undefined && owner) owners.set(id, owner.id);
  }
  return owners;
}
