import type { Element, Node } from '../../xml/element.js';
import type { Rewriter } from '../rewrite.js';
import type { ReportChange } from '../step.js';
import { hasRule, type PairResult, replacePair, rewriteSet } from './nvset.js';
import { operations, requirements } from './operations.js';
import { announce, find, type Replacement } from './replacements.js';
import { RESOURCE_META, RESOURCE_PARAMETERS } from './retired.js';

/** Upgrades a primitive or template. The `requires` of its operations becomes a resource meta-attribute. */
export function resource(old: Element, rewriter: Rewriter, report: ReportChange): Element {
  const copy = rewriter.shallow(old);
  for (const child of old.children) for (const node of upgradeChild(child, old, rewriter, report)) copy.append(node);
  for (const set of requirements(old, rewriter, report)) copy.append(set);
  return copy;
}

function upgradeChild(child: Node, owner: Element, rewriter: Rewriter, report: ReportChange): readonly Node[] {
  if (child.kind !== 'element') return [child.clone()];
  switch (child.name) {
    case 'operations':
      return [operations(child, owner, rewriter, report)];
    case 'instance_attributes':
      return toList(parameters(child, rewriter, report));
    case 'meta_attributes':
      return toList(metaAttributes(child, owner, rewriter, report));
    default:
      return rewriter.node(child);
  }
}

const toList = (set: Element | undefined): Element[] => (set ? [set] : []);

function parameters(set: Element, rewriter: Rewriter, report: ReportChange): Element | undefined {
  return rewriteSet(set, rewriter, 'all', (pair) => {
    const replacement = find(RESOURCE_PARAMETERS, pair.get('name') ?? '', pair.get('value') ?? '');
    if (!replacement) return rewriter.copy(pair);
    announce(RESOURCE_PARAMETERS, pair.id ?? '', replacement, report);
    return replacement.as === undefined ? 'dropped' : replacePair(pair, replacement);
  });
}

function metaAttributes(set: Element, owner: Element, rewriter: Rewriter, report: ReportChange): Element | undefined {
  return rewriteSet(set, rewriter, 'all', (pair): PairResult => {
    const replacement = replacementOf(pair);
    if (!replacement) return rewriter.copy(pair);
    announce(RESOURCE_META, `${owner.id ?? ''} (meta=${set.id ?? ''})`, replacement, report);
    if (replacement.as === undefined) return 'dropped';
    const remaining = remainingPairs(set, owner);
    const isAlone = !remaining.some((other) => replacementOf(other)?.as === replacement.as);
    return isAlone || remaining[0] === pair ? replacePair(pair, replacement) : 'shadowed';
  });
}

const replacementOf = (pair: Element): Replacement | undefined =>
  find(RESOURCE_META, pair.get('name') ?? '', pair.get('value') ?? '');

/**
 * The pairs that are kept in the unconditional sets, starting at `set`. If several are renamed to the same name, such a
 * pair survives only if it is the first in this list.
 */
function remainingPairs(set: Element, owner: Element): Element[] {
  const sets = [...owner.elements('meta_attributes')];
  const later = sets.slice(sets.indexOf(set)).filter((candidate) => !hasRule(candidate));
  return later.flatMap((candidate) => [...candidate.elements('nvpair')]).filter(isKept);
}

function isKept(pair: Element): boolean {
  const replacement = replacementOf(pair);
  return !replacement || replacement.as !== undefined;
}
