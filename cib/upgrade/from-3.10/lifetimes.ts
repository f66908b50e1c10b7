import { groupBy } from '../../order/lists.js';
import { Element, type Node } from '../../xml/element.js';
import { type Rewriter, rewrite } from '../rewrite.js';
import type { ReportChange } from '../step.js';
import { ID_PREFIX, type Provenance } from './provenance.js';

/**
 * Lifetimes of location constraints become part of their rules. Lifetimes of colocation and order constraints are
 * dropped. If a dropped rule is referenced elsewhere, it is kept in a location constraint that matches no resource.
 */
export function convertLifetimes(root: Element, provenance: Provenance, report: ReportChange): Element {
  let rules: Map<string, Element[]> | undefined;
  return rewrite(root, {
    copied: provenance.inherit,
    named: {
      constraints: (section, rewriter) => {
        const copy = rewriter.copy(section);
        const defined = droppedRules(section, provenance);
        if (defined.length > 0) rules ??= rulesById(root);
        const kept = defined.filter((rule) => isUsedElsewhere(rule, rules as Map<string, Element[]>));
        if (kept.length > 0) copy.append(placeholderLocation(rewriter.nodes(kept), provenance));
        return copy;
      },
      rsc_location: (location, rewriter) =>
        location.child('lifetime') ? limitedLocation(location, rewriter, provenance) : rewriter.copy(location),
      lifetime: (lifetime, rewriter) => {
        const constraint = lifetime.parent;
        if (constraint?.name !== 'rsc_colocation' && constraint?.name !== 'rsc_order') return rewriter.copy(lifetime);
        report(
          'warning',
          `Dropping lifetime element from constraint ${constraint.id ?? ''} because lifetime elements are no longer ` +
            'supported. Any rules contained there will no longer apply to the constraint',
        );
        return undefined;
      },
    },
  });
}

/** Rules defined in the lifetimes that are to be dropped. */
function droppedRules(section: Element, provenance: Provenance): Element[] {
  return [...section.elements()]
    .filter((constraint) => constraint.name === 'rsc_colocation' || constraint.name === 'rsc_order')
    .flatMap((constraint) => [...constraint.elements('lifetime')])
    .flatMap((lifetime) => [...lifetime.elements('rule')])
    .filter((rule) => !provenance.isDerived(rule));
}

const rulesById = (root: Element): Map<string, Element[]> =>
  groupBy(root.walk(), ({ name, id }) => (name === 'rule' ? id : undefined));

/** A rule also counts as used elsewhere if a single lifetime contains it twice. */
function isUsedElsewhere(rule: Element, rules: ReadonlyMap<string, Element[]>): boolean {
  const same = rules.get(rule.id ?? '') ?? [];
  const lifetimes = new Set(same.flatMap((copy) => enclosingDroppedLifetimes(copy)));
  return lifetimes.size !== same.length;
}

function enclosingDroppedLifetimes(rule: Element): Element[] {
  const around: Element[] = [];
  for (let at = rule.parent; at; at = at.parent) {
    const constraint = at.parent?.name;
    if (at.name === 'lifetime' && (constraint === 'rsc_colocation' || constraint === 'rsc_order')) around.push(at);
  }
  return around;
}

function placeholderLocation(rules: readonly Node[], provenance: Provenance): Element {
  const id = `${ID_PREFIX}coloc-order-lifetime-rules`;
  const rule = new Element('rule', { id: `${id}-rule`, score: '-INFINITY' }, rules);
  // The pattern matches nothing, as nothing comes before the start of a name.
  const location = new Element('rsc_location', { id, 'rsc-pattern': 'a^' }, [rule]);
  provenance.derive(rule);
  return provenance.derive(location);
}

/** Builds a rule that requires both the constraint's own rule or node, and any of the lifetime's rules. */
function limitedLocation(old: Element, rewriter: Rewriter, provenance: Provenance): Element {
  const location = rewriter.shallow(old);
  location.unset('node');
  location.unset('score');
  for (const set of rewriter.nodes(old.elements('resource_set'))) location.append(set);

  const id = `${ID_PREFIX}${old.id ?? ''}`;
  const andRule = location.append(new Element('rule', { id: `${id}-lifetime-and-rule`, 'boolean-op': 'and' }));
  provenance.derive(andRule);
  // The scheduler reads these from the outermost rule only. Pacemaker's conversion loses them.
  for (const [name, value] of (old.child('rule') ?? old).attributes())
    if (['score', 'score-attribute', 'role'].includes(name)) andRule.set(name, value);
  const own = old.child('rule') ? rewriter.nodes(old.elements('rule')) : [provenance.deriveAll(nodeRule(old, id))];
  for (const rule of own) andRule.append(rule);
  for (const lifetime of old.elements('lifetime')) {
    for (const node of lifetimeRule(lifetime, id, rewriter, provenance)) andRule.append(node);
  }
  return location;
}

/** The rule equivalent to a constraint's node and score. */
function nodeRule(location: Element, id: string): Element {
  const rule = new Element('rule', { id: `${id}-node-score-rule` });
  const score = location.get('score');
  if (score !== undefined) rule.set('score', score);
  rule.append(
    new Element('expression', {
      id: `${id}-node-score-rule-expr`,
      attribute: '#uname',
      operation: 'eq',
      value: location.get('node') ?? '',
    }),
  );
  return rule;
}

function lifetimeRule(lifetime: Element, id: string, rewriter: Rewriter, provenance: Provenance): readonly Node[] {
  const rules = [...lifetime.elements('rule')];
  if (rules.length === 0) return rewriter.node(lifetime);
  if (rules.length === 1) return rewriter.nodes(rules);
  const any = { id: `${id}-lifetime-or-rule`, 'boolean-op': 'or' };
  return [provenance.derive(new Element('rule', any, rewriter.nodes(rules)))];
}
