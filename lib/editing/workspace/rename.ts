import { RESOURCES } from '../../../cib/document/elements.js';
import { hasRemoteAgent, nodeAttributeOf } from '../../../cib/references/mentions.js';
import { retarget } from '../../../cib/references/targets.js';
import { CibError } from '../../../cib/result/error.js';
import { type Element, positionOf } from '../../../cib/xml/element.js';
import { FENCING_TOPOLOGY, type ObjectKind } from '../kinds.js';
import { type ConfiguredObject, enclosingObject, noSuchObject } from '../objects.js';
import type { ConfigurationEditor } from './configuration.js';
import { constraintsOn, renameIn } from './constraints.js';
import { referableIds } from './dependants.js';
import { remarkOnPatterns } from './patterns.js';
import { describe, type Remark } from './remove.js';
import { withTemplate } from './template.js';

/**
 * Rename an object, and update the references to it.
 * @param kind selects among objects that share the id
 * @returns the ids of the changed objects
 */
export function rename(
  editor: ConfigurationEditor,
  from: string,
  to: string,
  remark: Remark,
  kind?: ObjectKind,
): string[] {
  if (editor.ids.has(to)) throw new CibError('EEXIST', `${to}: id is already in use`, { object: to });
  const object = kind ? editor.findAs(kind, from) : editor.find(from);
  if (!object) throw noSuchObject(from);
  if (object.kind.name === 'node') throw new CibError('EINVAL', 'cannot rename nodes');
  if (object.kind === FENCING_TOPOLOGY) throw new CibError('EINVAL', 'cannot rename the fencing topology');
  if (object !== editor.find(from)) {
    // This ACL user shares its id with another object. References and rename records apply to that object only.
    editor.set(object.element, 'id', to);
    return [to];
  }
  const changed = [to];
  // Report them in document order.
  const constraints = constraintsOn(editor, from)
    .map((constraint) => ({ constraint, place: positionOf(constraint.element) }))
    .sort((a, b) => a.place - b.place);
  for (const { constraint } of constraints) {
    renameIn(editor, constraint, to);
    remark(`modified ${describe(constraint)} from ${from} to ${to}`);
    changed.push(...renameRelocation(editor, constraint, from, to));
  }
  if (referableIds(object.element).includes(from)) for (const id of retargetAll(editor, from, to)) changed.push(id);
  if (RESOURCES.has(object.element.name)) for (const id of renameMentions(editor, object, to, remark)) changed.push(id);
  editor.set(object.element, 'id', to);
  editor.markRemoved(from);
  editor.renamed.push([from, to]);
  return changed;
}

/** Point all references to an id at another id. @returns the ids of the changed objects */
function retargetAll(editor: ConfigurationEditor, from: string, to: string): string[] {
  return editor.referrersOf(from).map((referrer) => {
    const wanted = referrer.cloneShallow();
    retarget(wanted, from, to);
    for (const [name, value] of wanted.attributes()) editor.set(referrer, name, value);
    return enclosingObject(referrer)?.id ?? to;
  });
}

/** Update or report the uses of a resource's id in free text. @returns the ids of the changed objects */
function renameMentions(
  editor: ConfigurationEditor,
  { id: from, element }: ConfiguredObject,
  to: string,
  remark: Remark,
): string[] {
  if (element.parent?.name === 'resources') remarkOnPatterns(editor, from, to, remark);
  const whole = withTemplate(editor, element) ?? element;
  const isRemote = hasRemoteAgent(whole);
  const changed: string[] = [];
  for (const mention of editor.mentioning(from)) {
    const [owner, attribute] = [enclosingObject(mention), nodeAttributeOf(mention)];
    const namesNode = attribute !== undefined || mention.get('name')?.startsWith('pcmk_host_');
    if (!owner || (namesNode && !isRemote)) continue;
    if (attribute === undefined) {
      remark(`${describe(owner)} still names ${from} in ${mention.get('name') ?? 'an XPath expression'}`);
      continue;
    }
    editor.set(mention, attribute, to);
    remark(`modified ${describe(owner)} from node ${from} to ${to}`);
    changed.push(renameBanOn(editor, owner, from, to));
  }
  if (isRemote) renameRemoteNode(editor, whole, to, remark);
  return changed;
}

/** A remote node has the name of its connection. */
function renameRemoteNode(editor: ConfigurationEditor, connection: Element, to: string, remark: Remark): void {
  const { id: from = '' } = connection;
  const node = editor.findNode(from)?.element;
  if (node?.get('type') === 'remote') {
    for (const name of ['id', 'uname']) editor.set(node, name, to);
    remark(`renamed node ${from} to ${to}`);
  }
  if (!connection.some((pair) => pair.name === 'nvpair' && ['server', 'addr'].includes(pair.get('name') ?? ''))) {
    remark(`${to} now connects to the host ${to}; to keep the old one, set server=${from}`);
  }
}

/** Updates the node name in a ban's id, by which `clear` finds the ban. @returns the resulting id */
function renameBanOn(editor: ConfigurationEditor, { id, element }: ConfiguredObject, from: string, to: string): string {
  const prefix = `cli-ban-${element.get('rsc')}-on-`;
  if (id !== prefix + from || editor.ids.has(prefix + to)) return id;
  rename(editor, id, prefix + to, () => {});
  return prefix + to;
}

/**
 * Updates the resource name in the ids of a move or ban, because later moves, `clear` and expiry match on it.
 * @returns the ids of the constraint afterwards, and of the objects that refer to it
 */
function renameRelocation(
  editor: ConfigurationEditor,
  { element, id }: ConfiguredObject,
  from: string,
  to: string,
): string[] {
  const renamed = (own = ''): string | undefined => {
    const ban = `cli-ban-${from}-on-`;
    if (own.startsWith(ban)) return `cli-ban-${to}-on-${own.slice(ban.length)}`;
    const prefix = MOVE_PREFIXES.find((each) => own === each + from);
    return prefix && prefix + to;
  };
  const newId = renamed(id);
  if (newId === undefined || editor.ids.has(newId)) return [id];
  const changed = [newId];
  for (const part of [...element.walk()]) {
    const wanted = renamed(part.id);
    if (wanted === undefined || editor.ids.has(wanted)) continue;
    changed.push(...retargetAll(editor, part.id as string, wanted));
    editor.set(part, 'id', wanted);
  }
  editor.markRemoved(id);
  editor.renamed.push([id, newId]);
  return changed;
}

const MOVE_PREFIXES = ['cli-prefer-', 'cli-prefer-rule-', 'cli-prefer-expr-', 'cli-prefer-lifetime-end-'];
