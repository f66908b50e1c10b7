/** Which resources and pairs a change of a resource's attribute concerns, by Pacemaker's rules. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { bundleOf, isClone, isPrimitive } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { needsAssign, removableDefinition } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { matchLines } from '../../clients/cib/find.js';
import type { Configuration } from '../workspace/configuration.js';
import type { Remark } from './operation.js';

/** Selects pairs. Without `set`, also those of members. */
export interface PairQuery {
  readonly name: string;
  readonly set?: string | undefined;
  readonly setId?: string | undefined;
  readonly pairId?: string | undefined;
}

export interface AttributeTarget extends PairQuery {
  readonly set: string;
  readonly resource: Resource;
  /** The resource as the user has named it. */
  readonly id: string;
  /** Undefined deletes the attribute. */
  readonly value: string | undefined;
}

export class Pairs {
  constructor(
    private readonly configuration: Configuration,
    private readonly remarks: Remark[],
  ) {}

  /** Undefined for an implicit resource. */
  elementOf({ xml }: Resource): Element | undefined {
    return this.configuration.findResource(xml.id ?? '')?.element;
  }

  /** The resource's element, unless the user has named the set or the pair. */
  unnamedOwner(resource: Resource, { setId, pairId }: PairQuery): Element | undefined {
    return setId === undefined && pairId === undefined ? this.elementOf(resource) : undefined;
  }

  /** Reports the matches if there are several. */
  find(resource: Resource, { set, setId, pairId, name }: PairQuery): Element[] {
    const owner = this.configuration.findResource(withoutInstance(resource.id))?.element;
    const sets = set === undefined ? owner?.elements() : owner?.elements(set);
    const found = (sets ?? [])
      .filter(({ id }) => setId === undefined || id === setId)
      .flatMap((each) => [...each.walk()])
      .filter((pair) => pair.name === 'nvpair' && pair.get('name') === name && (pairId ?? pair.id) === pair.id);
    if (found.length > 1) this.remarks.push({ code: 'several-matches', text: matchLines(name, found).join('\n') });
    return found;
  }

  /**
   * The resources to change. For a clone and its child, that is the one that has the attribute. Otherwise it is the
   * descendants that have it, followed by the resource itself.
   */
  holdersFor(target: AttributeTarget): Resource[] {
    const { resource, id, name, value } = target;
    const verb = value === undefined ? 'delete' : 'update';
    const instead = (other: Resource, text: string): Resource[] => {
      this.remarks.push({ code: 'other-target', text });
      return [other];
    };
    const { parent } = resource;
    // The clone inside a bundle is implicit, so it cannot hold attributes.
    if (isClone(parent) && !bundleOf(parent)) {
      // A clone has no utilization of its own.
      if (target.set === 'utilization' || this.has(resource, target)) return [resource];
      return instead(parent, `Performing ${verb} of '${name}' on '${parent.id}', the parent of '${id}'`);
    }
    if (parent || !isClone(resource)) return [...this.descendantsWith(resource, target), resource];
    const [child] = resource.children;
    if (isPrimitive(child) && target.set === 'utilization') return [child];
    if (!isPrimitive(child) || !this.has(child, target)) return [resource];
    const exists = `A value for '${name}' already exists in child '${withoutInstance(child.id)}'`;
    return instead(child, `${exists}, performing ${verb} on that instead of '${id}'`);
  }

  private has(resource: Resource, target: AttributeTarget): boolean {
    const { set, name, value } = target;
    const owner = this.unnamedOwner(resource, target);
    if (owner && needsAssign(owner, set, name))
      return value !== undefined || removableDefinition(owner, set, name) !== undefined;
    return this.find(resource, target).length === 1;
  }

  /** Innermost first. One instance represents a clone. */
  private descendantsWith(resource: Resource, target: AttributeTarget): Resource[] {
    const parts = isClone(resource) ? resource.children.slice(0, 1) : resource.children;
    return parts.flatMap((part) => [...this.descendantsWith(part, target), ...(this.has(part, target) ? [part] : [])]);
  }
}
