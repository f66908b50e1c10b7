/** Computes the side effects of an edit: what it changes besides the objects that the command names. */
import { permissionsOf } from '../../../cib/acl/acl.js';
import { Marks } from '../../../cib/acl/marks.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import { type ResourceView, resourceView } from '../../../cib/view/view.js';
import { type Element, rootOf } from '../../../cib/xml/element.js';
import type { ObjectChange } from '../objects/changes.js';
import { type ConfiguredObject, enclosingObject } from '../objects/configured.js';
import { Configuration } from '../workspace/configuration.js';
import type { Edits } from '../workspace/merge.js';
import { Workspace } from '../workspace/workspace.js';
import {
  ConstraintFacts,
  cached,
  type Fact,
  isMandatoryColocation,
  isMandatoryOrder,
  limitsPlacement,
  lineageOf,
  operationFacts,
  permissionOn,
  settingFacts,
} from './facts.js';

interface Difference {
  /** A setting, operation, constraint or permission. */
  readonly label: string;
  readonly change: 'now applies' | 'no longer applies' | 'changes';
  /** By default, `side-effect`. */
  readonly code?: 'order-left-behind';
}

export interface SideEffect extends Difference {
  /** The affected objects, after the edit. A large group can gain many constraints, so they are listed on demand. */
  subjects(): readonly Element[];
}

const on = (subject: Element, found: readonly Difference[]): SideEffect[] =>
  found.map((difference) => ({ ...difference, subjects: () => [subject] }));

/** An object before and after the edit. */
export type Versions = readonly [old: ResourceView, now: ResourceView];

/**
 * Reads only the changed objects and those that use them. The XPath engine must be loaded if there are ACLs.
 * @param named the ids that the command names; by default those of all changed objects
 * @returns the side effects, and all surviving objects that the edit affects
 */
export function sideEffects(
  edits: Edits,
  changes: readonly ObjectChange[],
  named: ReadonlySet<string> = new Set(changes.map(({ id }) => id)),
): { readonly effects: SideEffect[]; readonly affected: Versions[] } {
  const { base, cib, renames = [] } = edits;
  const [before, after] =
    edits instanceof Workspace ? [edits.original, edits] : [new Configuration(base), new Configuration(cib)];
  const newIds = new Map([...changes.map(({ id, earlier }) => [earlier?.id, id] as const), ...renames]);
  const newId = (id: string): string => newIds.get(id) ?? id;
  const versionsOf = ({ kind, id, element }: ConfiguredObject): Versions[] => {
    const later = after.findAs(kind, newId(id));
    return later ? [[resourceView(element), resourceView(later.element)]] : [];
  };
  const affected = affectedBy(changes, before).flatMap(versionsOf);
  if (affected.length === 0) return { effects: [], affected };
  // A command on a container may edit its members, and the reverse. Only resources are always named by their ids.
  const topOf = ({ element }: ConfiguredObject): Element => resourceView(element).top.element;
  const trees = new Set([...named].flatMap((id) => after.named(id)).map(topOf));
  const isMeant = (change: ObjectChange): boolean => change.kind.section !== 'resources' || trees.has(topOf(change));
  const edited = new Set(changes.filter(isMeant).map(({ element }) => element));
  const constraints = new ConstraintComparison(before, after, named);
  const templateEdits = new Map<string, ReadonlySet<string>>();
  const effects = affected.flatMap(([old, now]) => {
    const [oldIds = [], ids = []] = [old, now].map((each) => lineageOf(each).map(({ id }) => id));
    const isTarget = named.has(now.id) || edited.has(now.element);
    const isNamed = isTarget || ids.some((id) => named.has(id));
    // A container's settings are meant for its members, and those of a new one are part of the command.
    const unexpected = [
      ...(isNamed ? [] : [old.id, now.id]),
      ...oldIds.slice(1).filter((id) => !ids.includes(newId(id))),
      ...ids.slice(1).filter((id) => before.findResource(id) && !oldIds.includes(id)),
    ];
    const hasOtherTemplate = newId(old.template?.id ?? '') !== (now.template?.id ?? '');
    const isMoved = now.isPrimitive && (oldIds.join() !== ids.join() || hasOtherTemplate);
    const own = [
      ...(unexpected.length > 0 ? differences(settingFacts(old), settingFacts(now), unexpected) : []),
      ...(isNamed ? lostTemplateOperations([old, now]) : differences(operationFacts(old), operationFacts(now))),
      ...(isNamed && !isTarget ? templateChanges([old, now], templateEdits) : []),
    ];
    return [...on(now.element, own), ...(isMoved ? constraints.effectsOn([old, now]) : [])];
  });
  const roles = before.ofKind('role').flatMap(versionsOf);
  return { effects: [...effects, ...roles.flatMap((role) => accessEffects(role, affected))], affected };
}

/** The earlier versions of the changed objects, of their members, and of all that use a part of them. */
function affectedBy(changes: readonly ObjectChange[], before: Configuration): ConfiguredObject[] {
  const found = new Map<Element, ConfiguredObject>();
  const add = (object: ConfiguredObject | undefined): unknown => object && found.set(object.element, object);
  for (const { earlier, element } of changes) {
    add(earlier);
    for (const { id } of resourceView(element).members) add(before.findResource(id));
  }
  for (const element of found.keys()) {
    for (const part of element.walk()) {
      const users = before.referrersOf(part.id ?? '').filter((user) => user.has('id-ref') || user.name === 'primitive');
      for (const each of [part, ...users]) add(enclosingObject(each));
    }
  }
  return [...found.values()];
}

/** @param sources report only the facts that come from these, before or after */
function differences(before: Iterable<Fact>, after: Iterable<Fact>, sources?: readonly string[]): Difference[] {
  const byLabel = (facts: Iterable<Fact>): Map<string, Fact> => new Map([...facts].map((fact) => [fact.label, fact]));
  const old = byLabel(before);
  const now = byLabel(after);
  return [...new Set([...old.keys(), ...now.keys()])].flatMap((label) => {
    const was = old.get(label);
    const is = now.get(label);
    if (was?.value === is?.value || sources?.every((id) => id !== was?.source && id !== is?.source)) return [];
    return { label, change: was && is ? 'changes' : was ? 'no longer applies' : 'now applies' };
  });
}

const factsOf = (resource: ResourceView): Fact[] => [...settingFacts(resource), ...operationFacts(resource)];

/**
 * What a primitive inherits from an edit of its template.
 * @param edits a cache of the labels that differ, by the ids of both templates
 */
function templateChanges([old, now]: Versions, edits: Map<string, ReadonlySet<string>>): Difference[] {
  const earlier = old.template;
  const later = now.template;
  if (!earlier || !later) return [];
  const edited = cached(edits, `${earlier.id} ${later.id}`, () => {
    const found = differences(factsOf(resourceView(earlier)), factsOf(resourceView(later)));
    return new Set(found.map(({ label }) => label));
  });
  return edited.size > 0 ? differences(factsOf(old), factsOf(now)).filter(({ label }) => edited.has(label)) : [];
}

/**
 * A primitive loses a template's operations when it leaves the template. Its own operation also hides those that have
 * the same name and role, whatever their interval.
 */
function lostTemplateOperations([old, now]: Versions): Difference[] {
  const { template } = old.template?.id === now.template?.id ? now : old;
  const ids = template
    ?.child('operations')
    ?.elements('op')
    .map(({ id = '' }) => id);
  const found = ids ? differences(operationFacts(old), operationFacts(now), ids) : [];
  return found
    .filter(({ change }) => change === 'no longer applies')
    .map(({ label, change }) => ({ label: `${label} of template ${template?.id}`, change }));
}

/**
 * The constraints that a resource loses or gains by a new id, container or template. Preferences are expected to change, and so
 * are colocations and orderings unless they are deleted, or a mandatory one stays behind with a group.
 */
class ConstraintComparison {
  private readonly oldFacts: ConstraintFacts;
  private readonly newFacts: ConstraintFacts;
  private readonly summaries = new Map<readonly Fact[], PresentConstraints>();

  constructor(
    private readonly before: Configuration,
    private readonly after: Configuration,
    private readonly named: ReadonlySet<string>,
  ) {
    this.oldFacts = new ConstraintFacts(before);
    this.newFacts = new ConstraintFacts(after);
  }

  /** A constraint that several members gain is one effect, which the first of them gets. */
  effectsOn([old, now]: Versions): SideEffect[] {
    const { after } = this;
    const was = this.oldFacts.of(old);
    const present = cached(this.summaries, this.newFacts.of(now), (is) => this.summaryOf(is));
    const { copies, kept, unexpected } = present;
    const group = old.parent?.element.name === 'group' ? after.findResource(old.parent.id) : undefined;
    const hasLeftGroup = group !== undefined && group.element !== now.parent?.element;
    const leftBehind = ({ source }: Fact): Element | undefined =>
      hasLeftGroup && !kept.has(source) ? after.findResource(source)?.element : undefined;
    const earlier = new Set(
      was.filter((fact) => this.isUnexpected(fact, copies) || isMandatoryColocation(leftBehind(fact))),
    );
    const orders = was.filter((fact) => !earlier.has(fact) && isMandatoryOrder(leftBehind(fact)));
    const lost = [...earlier].filter(({ label }) => !unexpected.has(label));
    const lostOrders = differences(orders, []).map((order) => ({ ...order, code: 'order-left-behind' as const }));
    return [
      ...on(now.element, differences(lost, [])),
      ...gains(present, { subject: now.element, had: new Set([...earlier].map(({ label }) => label)) }),
      ...on(now.element, lostOrders),
    ];
  }

  private summaryOf(facts: readonly Fact[]): PresentConstraints {
    const copies = new Set(facts.filter(({ source }) => !this.before.findResource(source)).map(({ value }) => value));
    const kept = new Set(facts.map(({ source }) => source));
    const labels = facts.filter((fact) => this.isUnexpected(fact, copies)).map(({ label }) => label);
    return { copies, kept, unexpected: new Set(labels), unreported: new Set(labels), holders: [] };
  }

  private isUnexpected({ source, value }: Fact, copies: ReadonlySet<string>): boolean {
    const constraint = this.before.findResource(source)?.element;
    if (!constraint || copies.has(value)) return false;
    if (this.after.findResource(source)) return limitsPlacement(constraint);
    return !this.named.has(source) && (constraint.name !== 'rsc_location' || limitsPlacement(constraint));
  }
}

/** The constraints after the edit, for all resources that have the same ones. */
interface PresentConstraints {
  /** The values of the new ones. */
  readonly copies: ReadonlySet<string>;
  /** The ids of all. */
  readonly kept: ReadonlySet<string>;
  /** The labels of those that a resource is not expected to gain. */
  readonly unexpected: ReadonlySet<string>;
  /** Those of them that no resource has gained so far. */
  readonly unreported: Set<string>;
  /** The resources so far. */
  readonly holders: Holder[];
}

interface Holder {
  readonly subject: Element;
  /** The labels of its constraints before the edit. */
  readonly had: ReadonlySet<string>;
}

/**
 * Adds a holder.
 * @returns the effects of the constraints that it is the first to gain
 */
function gains({ unreported, holders }: PresentConstraints, holder: Holder): SideEffect[] {
  holders.push(holder);
  const labels = [...unreported].filter((label) => !holder.had.has(label));
  for (const label of labels) unreported.delete(label);
  return labels.map((label) => ({
    label,
    change: 'now applies',
    subjects: () => holders.flatMap(({ subject, had }) => (had.has(label) ? [] : subject)),
  }));
}

/** The changes of a role's access that it would also undergo without an edit of its own permissions. */
function accessEffects([oldRole, role]: Versions, affected: readonly Versions[]): SideEffect[] {
  const marksOf = ({ element }: ResourceView, scope: ResourceView): Marks | undefined => {
    try {
      return new Marks(rootOf(scope.element), { user: '', permissions: permissionsOf(element) });
    } catch (error) {
      // A permission that exceeds the limits of XPath must not block edits, least of all its own repair.
      return ignoreCibError(error);
    }
  };
  const old = marksOf(oldRole, oldRole);
  const unedited = marksOf(oldRole, role);
  const now = marksOf(role, role);
  if (!old || !unedited || !now) return [];
  const keyOf = (part: Element): string => `${part.name} ${part.id} ${part.get('id-ref')}`;
  return affected.flatMap(([{ element: earlier }, { element: subject }]) => {
    const twins = new Map([...subject.walk()].map((part) => [keyOf(part), part]));
    return [...earlier.walk()].flatMap((part): SideEffect[] => {
      const twin = part === earlier ? subject : twins.get(keyOf(part));
      if (!twin || enclosingObject(part)?.element !== earlier) return [];
      const from = permissionOn(old, part);
      const to = permissionOn(now, twin);
      if (from === to || from === permissionOn(unedited, twin)) return [];
      const isLost = to === undefined || from === 'deny' || (from === 'write' && to === 'read');
      const label = `the ${isLost ? from : to} permission of role ${role.id}`;
      return on(subject, [{ label, change: isLost ? 'no longer applies' : 'now applies' }]);
    });
  });
}
