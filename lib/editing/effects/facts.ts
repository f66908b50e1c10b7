/** What applies to an object, in a form that can be compared between two configurations. */
import type { Marks } from '../../../cib/acl/marks.js';
import { canonicalValue, restoresDefault } from '../../../cib/merge/equivalence.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { PRIMITIVE_META } from '../../../cib/options/primitive.js';
import { ANY_RESOURCE } from '../../../cib/references/names.js';
import { clusterOptions, mayBe, type ResourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { objectAt, objectName } from '../objects/configured.js';
import { withoutIds } from '../objects/identity.js';
import type { Configuration } from '../workspace/configuration.js';
import { constraintsOn } from '../workspace/constraints.js';
import { matchesPattern } from '../workspace/unfinished.js';

export interface Fact {
  /** Names the fact in messages, so it has no value that could be a secret. */
  readonly label: string;
  readonly value: string;
  /** The id of the resource or container that has the setting, of the operation, or of the constraint. */
  readonly source: string;
}

const NOUNS = [
  ['instance_attributes', 'parameter'],
  ['meta_attributes', 'meta attribute'],
  ['utilization', 'utilization'],
] as const;

/** The meta attributes that decide how a primitive runs. A container's others describe the container itself. */
const BEHAVIOUR = new Set(PRIMITIVE_META.options.map(({ name }) => name).filter((name) => !name.startsWith('remote-')));

/** A resource and its containers, innermost first. */
export const lineageOf = (resource: ResourceView | undefined): ResourceView[] =>
  resource ? [resource, ...lineageOf(resource.parent)] : [];

/** The agent and the effective settings, without the resource defaults. */
export function* settingFacts(resource: ResourceView): Generator<Fact> {
  if (resource.agent) yield { label: 'the agent', value: JSON.stringify(resource.agent), source: resource.id };
  for (const [kind, noun] of NOUNS) {
    const seen = new Set<string>();
    for (const owner of lineageOf(resource)) {
      const settings = owner.local(kind);
      for (const name of settings.names().filter((each) => !seen.has(each))) {
        seen.add(name);
        const { definitions } = settings.get(name);
        const isBehaviour = kind === 'meta_attributes' && BEHAVIOUR.has(name);
        const applies = owner === resource || isBehaviour || kind === 'instance_attributes';
        if (!applies || definitions.every(({ pair }) => restoresDefault(pair))) continue;
        const value = definitions.map(({ pair }) => canonicalValue(pair, 'value')).join(' or ');
        yield { label: isBehaviour ? `${name}=${definitions[0]?.value}` : `${noun} ${name}`, value, source: owner.id };
      }
    }
  }
}

export const operationFacts = ({ operations }: ResourceView): Fact[] =>
  operations.map(({ element, name, intervalMs }) => ({
    label: `operation ${name}${intervalMs > 0 ? ` (interval ${intervalMs / 1000}s)` : ''}`,
    value: serialize(withoutIds(element)),
    source: element.id ?? '',
  }));

/** The constraints on resources, also through a container, template, tag or pattern. The copies of one have the same value. */
export class ConstraintFacts {
  private readonly isNamed = new Map<string, boolean>();
  private readonly byHolders = new Map<string, readonly Fact[]>();

  constructor(private readonly configuration: Configuration) {}

  /** The members that have only the constraints of their containers share one list. */
  of(resource: ResourceView): readonly Fact[] {
    const { top, template } = resource;
    // The scheduler ignores a constraint that names a member of a clone.
    const templateIds = template?.id === undefined ? [] : [template.id];
    const lineage = top.isClone ? [top.id] : [...templateIds, ...lineageOf(resource).map(({ id }) => id)];
    const hasReferrers = (id: string): boolean => this.configuration.referrersOf(id).length > 0;
    const holders = lineage.filter((id) => id === top.id || cached(this.isNamed, id, hasReferrers));
    return cached(this.byHolders, holders.join(' '), () => constraintFacts(this.configuration, holders));
  }
}

export function cached<Key, Value>(cache: Map<Key, Value>, key: Key, compute: (key: Key) => Value): Value {
  if (!cache.has(key)) cache.set(key, compute(key));
  return cache.get(key) as Value;
}

/** @param ids the last is a top-level resource */
function constraintFacts(configuration: Configuration, ids: readonly string[]): Fact[] {
  const tags = ids.flatMap((id) => configuration.referrersOf(id)).filter(({ name }) => name === 'obj_ref');
  const named = [...ids, ...tags.map(({ parent }) => parent?.id ?? '')].flatMap((id) =>
    constraintsOn(configuration, id),
  );
  const matching = configuration.mentioning(ANY_RESOURCE).filter((each) => matchesPattern(each, ids.at(-1) ?? ''));
  return [...named, ...matching.flatMap((location) => objectAt(location) ?? [])].map((constraint) => {
    const { element, id, kind } = constraint;
    const terms = ['node', 'score', 'ticket'].map((name) => element.get(name));
    const rules = element.elements('rule').map((rule) => serialize(withoutIds(rule)));
    return { label: objectName(constraint), value: [kind.name, ...terms, ...rules].join(' '), source: id };
  });
}

/** Whether a constraint is a ban or a ticket, or a location that is more than a preference for one resource. */
export function limitsPlacement(constraint: Element): boolean {
  const isOptIn = mayBe(clusterOptions(constraint).get('symmetric-cluster'), (value) => !isTrue(value ?? 'true'));
  if (constraint.name === 'rsc_location' && (isOptIn || constraint.has('rsc-pattern'))) return true;
  return constraint.name === 'rsc_ticket' || constraint.some((part) => part.get('score')?.startsWith('-') === true);
}

export const isMandatoryColocation = (constraint: Element | undefined): boolean =>
  constraint?.name === 'rsc_colocation' && constraint.some((part) => part.get('score')?.endsWith('INFINITY') === true);

export const isMandatoryOrder = (constraint: Element | undefined): boolean =>
  constraint?.name === 'rsc_order' &&
  (constraint.get('kind') ?? 'Mandatory') === 'Mandatory' &&
  constraint.get('score') !== '0';

/** The kind of the permission that decides a role's access to an element; undefined if none applies. */
export function permissionOn(marks: Marks, element: Element): string | undefined {
  const refusal = marks.refusal(element, 'read');
  if (refusal === undefined) return marks.may(element, 'write') ? 'write' : 'read';
  return refusal === '' || refusal === 'Parent ' ? 'deny' : undefined;
}
