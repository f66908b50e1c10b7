/** Sets and deletes pairs in a copy of the configuration, and keeps the small requests that would do the same. */

import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { releaseHolds } from '../../../cib/merge/holds.js';
import type { Request } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import {
  holdsEndedBy,
  needsAssign,
  remainsOf,
  removableDefinition,
  setForModify,
  settingsOf,
  withoutRuleBased,
} from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { sanitizeId } from '../../../cib/xml/name.js';
import { xpathLiteral } from '../../../cib/xpath/literal.js';
import type { CibClient } from '../../clients/cib/client.js';
import { createPair } from '../../clients/cib/create-pair.js';
import { Configuration } from '../workspace/configuration.js';
import { freeId, setAttribute } from '../workspace/meta.js';
import { type AttributeTarget, Pairs } from './attribute-targets.js';
import { OperationFailed, type Remark } from './operation.js';

/** Where a value is stored. The set is named if the user has named it, or the pair is new. */
export interface PairIds {
  readonly setId: string | undefined;
  readonly pairId: string | undefined;
}

export class AttributeWriter {
  readonly pairs: Pairs;
  /** Undefined once an edit needs a patch. */
  requests: ((client: CibClient) => Promise<unknown>)[] | undefined = [];
  private readonly configuration: Configuration;

  constructor(
    cib: Element,
    private readonly remarks: Remark[],
  ) {
    this.configuration = new Configuration(cib);
    this.pairs = new Pairs(this.configuration, remarks);
  }

  /**
   * In the same commit as the change, so that the resource cannot start in between. Emptied sets stay, because an ACL
   * may forbid deleting them.
   * @returns whether there were any
   */
  endHolds({ resource, set, name, pairId }: AttributeTarget): boolean {
    const owner = pairId === undefined ? this.pairs.elementOf(resource) : undefined;
    const holds = owner ? holdsEndedBy(owner, set, name) : [];
    if (holds.length === 0) return false;
    releaseHolds(holds, true);
    this.requests = undefined;
    return true;
  }

  /** @throws CibError `ENOTUNIQ` if the user has to choose a pair, `ENXIO` for an implicit resource */
  set(holder: Resource, target: AttributeTarget, value: string): PairIds {
    const { set, name } = target;
    const owner = this.pairs.unnamedOwner(holder, target);
    if (owner && this.assign(owner, target)) {
      const definition = settingsOf(owner, set).get(name).definitions.at(-1);
      return { setId: definition?.set.id, pairId: definition?.pair.id };
    }
    const matches = this.pairs.find(holder, target);
    const [pair, ...others] = owner ? withoutRuleBased(owner, matches) : matches;
    if (others.length > 0) throw new OperationFailed('ENOTUNIQ');
    if (!pair) return this.create(holder, target, value, matches.length);
    const { id = '' } = pair.set('value', value);
    this.send({ operation: 'modify', section: 'resources', input: new Element('nvpair', { id, name, value }) });
    return { setId: target.setId, pairId: id };
  }

  /**
   * @returns undefined if the resource does not have the attribute
   * @throws CibError `ENOTUNIQ` if several pairs match
   */
  delete(holder: Resource, target: AttributeTarget): PairIds | undefined {
    const { set, name, setId } = target;
    const owner = this.pairs.unnamedOwner(holder, target);
    const own = owner && removableDefinition(owner, set, name);
    if (owner && this.assign(owner, target)) {
      for (const text of remainsOf(owner, set, name)) this.remarks.push({ code: 'overridden', text });
      return own && { setId, pairId: own.entry.id };
    }
    const matches = this.pairs.find(holder, target);
    const [pair, ...others] = matches.length > 1 ? withoutRuleBased(this.pairs.elementOf(holder), matches) : matches;
    if (others.length > 0) throw new OperationFailed('ENOTUNIQ');
    if (!pair) return undefined;
    const { id } = pair;
    pair.remove();
    if (id === undefined) this.requests = undefined;
    else this.send({ operation: 'delete', section: 'resources', input: new Element('nvpair', { id, name }) });
    return { setId, pairId: id };
  }

  /** @returns false if one request is enough */
  private assign(owner: Element, { set, name, value }: AttributeTarget): boolean {
    if (!needsAssign(owner, set, name)) return false;
    setAttribute(owner, set, [name, value], this.configuration.ids);
    this.requests = undefined;
    return true;
  }

  private create(holder: Resource, target: AttributeTarget, value: string, matches: number): PairIds {
    const { set, name } = target;
    const { ids } = this.configuration;
    const owner = this.pairs.elementOf(holder);
    if (!owner) throw new OperationFailed('ENXIO');
    const id = withoutInstance(holder.id);
    const place =
      target.setId === undefined ? setForModify(owner, set, name, `${id}-${set}`, ids) : { id: target.setId };
    const pairId = target.pairId ?? freeId(sanitizeId(`${place.id}-${name}`), ids);
    const pair = new Element('nvpair', { id: pairId, name, value });
    const input = new Element(owner.name, { id }, [new Element(set, place, [pair.clone()])]);
    ids.add(place.id);
    (owner.child(set, place.id) ?? owner.append(new Element(set, place))).append(pair);
    this.requests?.push(async (client) => {
      const request = { operation: 'modify', section: 'resources', input } as const;
      if (!(await createPair(client, request, pairsPath(id, target), matches))) throw new CibError('old_data');
    });
    return { setId: place.id, pairId: target.pairId === undefined ? pair.id : undefined };
  }

  private send(request: Request): void {
    this.requests?.push((client) => client.call(request));
  }
}

function pairsPath(id: string, { set, setId, pairId, name }: AttributeTarget): string {
  const withId = (wanted: string | undefined): string => (wanted === undefined ? '' : `[@id=${xpathLiteral(wanted)}]`);
  const pairs = `nvpair${withId(pairId)}[@name=${xpathLiteral(name)}]`;
  return `/cib/configuration/resources//*${withId(id)}/${set}${withId(setId)}//${pairs}`;
}
