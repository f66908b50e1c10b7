import { contentDigest } from '../digest/digest.js';
import type { Element, Node } from '../xml/element.js';
import { formatStep } from '../xml/path.js';
import { diffAttributes } from './attributes.js';
import { commonPrefix, type Matching, matchChildren } from './match.js';
import { findMoved } from './moves.js';
import { type Delete, type PatchChange, type Patchset, VERSION_ATTRIBUTES, versionOf } from './patchset.js';
import { formatPath } from './path.js';

export interface DiffOptions {
  /** Reordered attributes do not count as a change. */
  readonly ignoreAttributeOrder?: boolean;
  /** Leave out versions, and changes to them. */
  readonly ignoreVersion?: boolean;
  /** Add the digest of the new document. */
  readonly digest?: boolean;
  /**
   * Make the patchset reproduce the new document exactly, except for text nodes. Pacemaker's patchsets miss comments
   * that moved or differ only in case, and their paths find only the first of several siblings with the same name and
   * id. Exact patchsets delete and recreate such nodes, and so are larger.
   */
  readonly exact?: boolean;
}

/**
 * The patchset that turns `before` into `after`. Neither is modified. Subtrees that both share by reference are
 * skipped, so comparing a partial copy costs only as much as its changes.
 */
export function diff(before: Element, after: Element, options: DiffOptions = {}): Patchset {
  const { digest, ignoreVersion = false } = options;
  const target = ignoreVersion ? withVersionOf(after, before) : after;
  const found = new Comparison(options).compare(before, target);
  // Pacemaker defaults a missing source field to 1, and a missing target field to the source's.
  const source = versionOf(before, [1, 1, 1]);
  return {
    ...(!ignoreVersion && { source, target: versionOf(after, source) }),
    ...(digest && { digest: contentDigest(after) }),
    changes: found ? [...found.deletes, ...found.others] : [],
  };
}

/** A copy of `root` with the version attributes that `from` defines. The children are shared. */
function withVersionOf(root: Element, from: Element): Element {
  const copy = root.cloneShallow();
  for (const name of VERSION_ATTRIBUTES) {
    const value = from.get(name);
    if (value !== undefined) copy.set(name, value);
  }
  for (const child of root.children) copy.children.push(child);
  return copy;
}

/** The changes below an element. The format lists deletions in the old order, then the rest in the new order. */
interface Difference {
  readonly deletes: Delete[];
  readonly others: PatchChange[];
}

class Comparison {
  private readonly exact: boolean;
  private readonly orderMatters: boolean;
  /** The new elements from the root to the current one. Paths are built only for changed nodes. */
  private readonly chain: Element[] = [];

  constructor(options: DiffOptions) {
    this.exact = options.exact ?? false;
    this.orderMatters = this.exact || !options.ignoreAttributeOrder;
  }

  compare(before: Node, after: Node): Difference | undefined {
    if (before === after || before.kind !== 'element' || after.kind !== 'element') return undefined;
    this.chain.push(after);
    const attributes = diffAttributes(before.flat, after.flat, this.orderMatters);
    const below = this.compareChildren(before.children, after.children);
    const path = attributes.length > 0 ? formatPath(this.chain) : '';
    this.chain.pop();
    if (attributes.length === 0) return below;
    const own: PatchChange = { operation: 'modify', path, attributes, result: after.cloneShallow() };
    return { deletes: below?.deletes ?? [], others: [own, ...(below?.others ?? [])] };
  }

  private compareChildren(before: readonly Node[], after: readonly Node[]): Difference | undefined {
    const prefix = commonPrefix(before, after, this.exact);
    /** The differences inside each child, by its old index. */
    let nested: (Difference | undefined)[] | undefined;
    for (let i = 0; i < prefix; i++) {
      const difference = this.compare(before[i] as Node, after[i] as Node);
      if (difference) (nested ??= [])[i] = difference;
    }
    const aligned = prefix === before.length && prefix === after.length;
    if (aligned && !nested) return undefined;
    const matching = matchChildren(before, after, prefix, this.exact);
    nested ??= [];
    for (let i = prefix; i < before.length; i++) {
      const j = matching.toNew[i] as number;
      if (j >= 0) nested[i] = this.compare(before[i] as Node, after[j] as Node);
    }
    return { deletes: this.deletes(before, matching, nested), others: this.others(after, matching, nested) };
  }

  private deletes(before: readonly Node[], { toNew, ambiguous }: Matching, nested: Nested): Delete[] {
    const deletes: Delete[] = [];
    const parent = formatPath(this.chain);
    let kept = 0;
    for (const [i, child] of before.entries()) {
      if ((toNew[i] as number) >= 0) {
        kept++;
        for (const change of nested[i]?.deletes ?? []) deletes.push(change);
      } else if (child.kind === 'comment') {
        deletes.push({ operation: 'delete', path: parent + stepTo(child), position: kept });
      } else if (child.kind === 'element') {
        const step = ambiguous.has(child.name) ? formatStep(child.name, undefined) : stepTo(child);
        deletes.push({ operation: 'delete', path: parent + step });
      }
    }
    return deletes;
  }

  private others(after: readonly Node[], { toNew, toOld }: Matching, nested: Nested): PatchChange[] {
    const others: PatchChange[] = [];
    const parent = formatPath(this.chain);
    const moved = findMoved(toNew, toOld);
    for (const [j, child] of after.entries()) {
      const i = toOld[j] as number;
      if (child.kind === 'text') continue;
      if (i < 0) others.push({ operation: 'create', path: parent, position: j, node: child.clone() });
      else for (const change of nested[i]?.others ?? []) others.push(change);
      if (moved[j]) others.push({ operation: 'move', path: parent + stepTo(child), position: j });
    }
    return others;
  }
}

type Nested = readonly (Difference | undefined)[];

const stepTo = (node: Node): string => (node.kind === 'element' ? formatStep(node.name, node.id) : '/comment');
