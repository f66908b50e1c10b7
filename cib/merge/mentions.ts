/** Applies one side's renames to the names that the other side wrote in free text: ACL XPaths and remote node names. */
import { hasRemoteAgent, nodeAttributeOf } from '../references/mentions.js';
import type { Element } from '../xml/element.js';
import { type Alignment, ownElements } from './alignment.js';
import { NAME, VALUE } from './aspects.js';
import type { Side } from './conflict.js';
import type { Decisions } from './decisions.js';
import type { Draft } from './draft.js';
import { otherSide, type Unit, type Version } from './unit.js';

/** @param isNode the name is that of a node, not the id of an object */
type Replace = (name: string, isNode: boolean) => string;

/** Skips ACL users, whose ids are a separate namespace. A `cli-prefer-` constraint's id contains its resource's id. */
const XPATH_NAME = /(?<!acl_target\[)(@(id|rsc|uname)\s*=\s*(['"])(?:cli-prefer-)?)(.*?)(?=\3)/g;

/** The attributes in which an element names objects or nodes, with each name replaced. */
function replaceNames(element: Element, replace: Replace): [attribute: string, value: string][] {
  const xpath = element.get('xpath');
  if (xpath !== undefined) {
    return [
      ['xpath', xpath.replace(XPATH_NAME, (_, head, key, _quote, name) => head + replace(name, key === 'uname'))],
    ];
  }
  const isRemoteNode = element.name === 'node' && element.get('type') === 'remote';
  return (isRemoteNode ? ['id', 'uname'] : [nodeAttributeOf(element) ?? []].flat()).flatMap((attribute) => {
    const name = element.get(attribute);
    return name === undefined ? [] : [[attribute, replace(name, true)]];
  });
}

function namesIn(elements: Iterable<Element>): { name: string; isNode: boolean }[] {
  const names: { name: string; isNode: boolean }[] = [];
  for (const element of elements) {
    replaceNames(element, (name, isNode) => {
      names.push({ name, isNode });
      return name;
    });
  }
  return names;
}

/** The object that a name refers to. A node name can refer only to a remote connection resource. */
function objectNamed(alignment: Alignment, version: Version, name: string, isNode: boolean): Unit | undefined {
  const unit = alignment.ownerOf(version, name);
  const element = unit?.element(version);
  if (!unit?.isObject || element?.id !== name) return undefined;
  const template = alignment.ownerOf(version, element.get('template') ?? '')?.element(version);
  return !isNode || hasRemoteAgent(template ?? element) ? unit : undefined;
}

/** The units to which a side added a mention of the object. */
export function newMentions(alignment: Alignment, object: Unit, side: Side): Unit[] {
  const mentions = (unit: Unit, version: Version): boolean =>
    namesIn(ownElements(unit, version)).some(
      ({ name, isNode }) => objectNamed(alignment, version, name, isNode) === object,
    );
  return alignment.units.filter((unit) => mentions(unit, side) && !mentions(unit, 'base'));
}

export function propagateRenames(decisions: Decisions, draft: Draft): void {
  const { alignment } = decisions;
  for (const unit of alignment.hasRenames ? draft.nodes.keys() : []) {
    const merged = draft.element(unit);
    if (!merged || (!unit.isWhole && merged.name !== 'node')) continue;
    const side = decisions.sideOf(unit, unit.isWhole ? VALUE : NAME);
    const newName: Replace = (name, isNode) => {
      const object = objectNamed(alignment, side, name, isNode);
      const id = (object && draft.element(object)?.id) ?? name;
      if (id === name || (merged.name === 'node' && merged.parent?.child('node', id))) return name;
      // If the side that renamed the object also has the old name here, it kept that name deliberately.
      return namesIn(ownElements(unit, otherSide(side))).some((each) => each.name === name) ? name : id;
    };
    const [node] = namesIn(merged.walk());
    for (const element of unit.isWhole ? merged.walk() : [merged]) {
      for (const [attribute, value] of replaceNames(element, newName)) element.set(attribute, value);
    }
    if (node?.isNode && alignment.referrersOf(side, unit).size === 0) {
      renameBan(draft.root, merged, node.name, newName(node.name, true));
    }
  }
}

/** `clear` finds a ban by the node in its id. */
function renameBan(cib: Element, constraint: Element, from: string, to: string): void {
  const prefix = `cli-ban-${constraint.get('rsc')}-on-`;
  if (from === to || constraint.id !== prefix + from) return;
  if (!cib.some(({ id }) => id === prefix + to)) constraint.set('id', prefix + to);
}
