import { isConstraint } from '../../../cib/references/constraints.js';
import { targetsOf } from '../../../cib/references/names.js';
import { CibError } from '../../../cib/result/error.js';
import { resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { constraintsOn, isOnlyMember, keepSuspensions } from '../../../lib/editing/edits.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { choice, type Grammar, optional, sequence, word } from '../../grammar/argument.js';
import { type Expectation, fromSources, orAnyName } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { DEVICES, TARGET } from '../../syntax/kinds/fencing_topology.js';
import { editLevels, editReferences, type MemberEdit, placeMember } from './members.js';

const TOPOLOGY = 'fencing_topology';
const hasReferences = (element: Element): boolean => element.name === 'tag' || isConstraint(element);

const GROUP = fromSources('<id>', (sources) => [
  ...sources.ids('group', 'tag'),
  ...sources.idsWhere((element) => element.child('resource_set') !== undefined),
  ...(sources.devices().length > 0 ? [TOPOLOGY] : []),
]);

/** The members of a group, tag or constraint, or the resources that it can take. */
const candidates = (id: string, areMembers: boolean): Expectation =>
  fromSources('<member>', (sources) => {
    const listed = new Set<string>();
    const owners = sources.idsWhere((element) => {
      if (element.id !== id || !hasReferences(element)) return false;
      for (const target of [...element.walk()].flatMap(targetsOf)) listed.add(target);
      return true;
    });
    if (owners.length > 0) return areMembers ? [...listed] : sources.resources().filter((each) => !listed.has(each));
    return sources.idsWhere(({ name, parent }) =>
      areMembers ? parent?.id === id : name === 'primitive' && parent?.name === 'resources',
    );
  });

/** How to take a primitive out of its container. */
function releaseAdvice(member: Element): string {
  const container = member.parent?.id;
  return isOnlyMember(member)
    ? `first use \`delete ${container}\`, which keeps ${member.id}`
    : `first use \`modgroup ${container} remove ${member.id}\``;
}

interface Input extends MemberEdit {
  readonly group: string;
  /** Only for fencing levels. */
  readonly target: string | undefined;
}

const GRAMMAR: Grammar<Input> = {
  usage: '<id> {add|remove} [<target>] <member> [{after|before} <member>]',
  read(reader, session) {
    const group = word(GROUP).read(reader, session);
    const action = choice('add', 'remove').read(reader, session);
    const target = group === TOPOLOGY ? word(orAnyName(TARGET)).read(reader, session) : undefined;
    const member = (isPresent: boolean) => word(group === TOPOLOGY ? orAnyName(DEVICES) : candidates(group, isPresent));
    const item = member(action === 'remove').read(reader, session);
    const place = optional(sequence({ where: choice('after', 'before'), member: member(true) })).read(reader, session);
    return { group, action, target, item, place };
  },
};

function removeFromGroup(
  editor: ConfigurationEditor,
  container: Element,
  { group, item: primitive }: Input,
  warn: (text: string) => void,
): void {
  const member = editor.findResource(primitive);
  if (!member || member.element.parent !== container) {
    throw new CibError('ENXIO', `${primitive} is not member of ${group}`);
  }
  if (isOnlyMember(member.element)) {
    throw new CibError('EINVAL', `${primitive} is the only member of ${group}: delete the group instead`);
  }
  for (const text of keepSuspensions(editor, member.element, resourceView(container).top.element)) warn(text);
  editor.insert(editor.section('resources'), member.element);
}

function addToGroup(
  editor: ConfigurationEditor,
  container: Element,
  { group, item: primitive, place }: Input,
): { isMove: boolean } {
  const member = editor.findResource(primitive);
  if (!member) throw new CibError('ENXIO', `${group} refers to missing object ${primitive}`, { object: group });
  if (member.kind.name !== 'primitive') {
    throw new CibError('EINVAL', `a group may contain only primitives; ${primitive} is ${member.kind.name}`, {
      object: primitive,
    });
  }
  const { parent } = member.element;
  const isMove = parent === container;
  if (isMove && !place) {
    const hint = 'to move it, add `after` or `before` and another member';
    throw new CibError('EINVAL', `child ${primitive} listed more than once in group ${group}: ${hint}`);
  }
  if (!isMove && parent?.name !== 'resources') {
    const hint = releaseAdvice(member.element);
    throw new CibError('EINVAL', `${primitive} already in use at ${parent?.id}: ${hint}`, { object: primitive });
  }
  const sibling = place && editor.findResource(place.member)?.element;
  if (place && sibling?.parent !== container) {
    throw new CibError('ENXIO', `${place.member} is not member of ${group}`);
  }
  placeMember(editor, container, member.element, sibling, place?.where);
  return { isMove };
}

/** @returns the ids of the changed objects */
function editMembers(editor: ConfigurationEditor, input: Input, warn: (text: string) => void): string[] {
  const { group, action, target, item: primitive } = input;
  if (target !== undefined) {
    editLevels(editor, target, input);
    return editor.removed.has(group) ? [] : [group];
  }
  const found = editor.findResource(group);
  if (found && hasReferences(found.element)) {
    for (const text of editReferences(editor, found.element, input)) warn(text);
    return [group];
  }
  if (!found) throw new CibError('ENXIO', `group ${group} does not exist`);
  if (found.element.name !== 'group') throw new CibError('EINVAL', `element ${group} is not a group`);
  if (action === 'remove') {
    removeFromGroup(editor, found.element, input, warn);
    return [group, primitive];
  }
  const { isMove } = addToGroup(editor, found.element, input);
  if (isMove) return [group];
  for (const { id } of constraintsOn(editor, primitive)) {
    warn(`${id}: resource ${primitive} is grouped, constraints should apply to the group`);
  }
  return [group, primitive];
}

export const MODGROUP = command({
  name: 'modgroup',
  summary: 'Add or remove a member of a group, tag or set, or a fencing level',
  help: [
    'The <id> is a group, a tag, a constraint with resource sets, or `fencing_topology`. A new member comes last by default. With a position, `add` also moves a member within its group, tag or set. In a constraint, it joins the set of the member that follows `after` or `before`, and takes the role or action of that set. Adding a member twice, or removing one that is absent, is an error for a group, and otherwise does nothing. An unknown name is an error.',
    'Only `fencing_topology` takes a <target>: a node, pattern:<regex> or attr:<name>=<value>. Its members are levels, each written as its devices with commas, as in `modgroup fencing_topology add node1: pdu1,pdu2 after ipmi`.',
  ].join('\n\n'),
  examples: ['modgroup web add fs before apache', 'modgroup web remove fs'],
  effect: 'edits',
  grammar: GRAMMAR,
  async run(input, session) {
    const workspace = await session.workspace();
    try {
      workspace.editInPlace((editor) => editMembers(editor, input, (text) => session.say('warning', text)));
      return undefined;
    } catch (error) {
      if (error instanceof CibError && error.code === 'already') return remarks(error.message);
      throw error;
    }
  },
});
