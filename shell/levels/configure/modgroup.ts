import { CibError } from '../../../cib/result/error.js';
import { positionOf } from '../../../cib/xml/element.js';
import { constraintsOn, isOnlyMember } from '../../../lib/editing/edits.js';
import { choice, optional, sequence, word } from '../../grammar/argument.js';
import { type Expectation, fromSources } from '../../grammar/expectation.js';
import { command } from '../../level.js';

const GROUP = fromSources('<group>', (sources) => sources.ids('group'));
const STANDALONE_PRIMITIVE = fromSources('<primitive>', (sources) =>
  sources.idsWhere(({ name, parent }) => name === 'primitive' && parent?.name === 'resources'),
);
const memberOf = (group: string): Expectation =>
  fromSources('<primitive>', (sources) => sources.idsWhere(({ parent }) => parent?.id === group));

const argumentsFor = (members: Expectation, primitives: Expectation) =>
  sequence({
    group: word(GROUP),
    action: choice('add', 'remove'),
    primitive: word(primitives),
    place: optional(sequence({ where: choice('after', 'before'), member: word(members) })),
  });

/** The group and the action decide which primitives are completed. */
const GRAMMAR: ReturnType<typeof argumentsFor> = {
  ...argumentsFor(STANDALONE_PRIMITIVE, STANDALONE_PRIMITIVE),
  read(reader, session) {
    const [group = '', action] = reader.words.slice(reader.at).map(({ text }) => text);
    const members = memberOf(group);
    return argumentsFor(members, action === 'remove' ? members : STANDALONE_PRIMITIVE).read(reader, session);
  },
};

export const MODGROUP = command({
  name: 'modgroup',
  summary: 'Add or remove a group member',
  examples: ['modgroup web add fs before apache', 'modgroup web remove fs'],
  grammar: GRAMMAR,
  async run({ group, action, primitive, place }, session) {
    const workspace = await session.workspace();
    workspace.editInPlace((editor) => {
      const found = editor.findResource(group);
      if (!found) throw new CibError('ENXIO', `group ${group} does not exist`);
      if (found.element.name !== 'group') throw new CibError('EINVAL', `element ${group} is not a group`);
      const member = editor.findResource(primitive);
      if (action === 'remove') {
        if (!member || member.element.parent !== found.element) {
          throw new CibError('EINVAL', `${primitive} is not member of ${group}`);
        }
        if (isOnlyMember(member.element)) {
          throw new CibError('EINVAL', `${primitive} is the only member of ${group}: delete the group instead`);
        }
        editor.insert(editor.section('resources'), member.element);
        return [group, primitive];
      }
      if (!member) throw new CibError('ENXIO', `${group} refers to missing object ${primitive}`, { object: group });
      if (member.kind.name !== 'primitive') {
        throw new CibError('EINVAL', `a group may contain only primitives; ${primitive} is ${member.kind.name}`, {
          object: primitive,
        });
      }
      const { parent } = member.element;
      if (parent === found.element)
        throw new CibError('EINVAL', `child ${primitive} listed more than once in ${group}`);
      if (parent?.name !== 'resources')
        throw new CibError('EINVAL', `${primitive} already in use at ${parent?.id}`, { object: primitive });
      const sibling = place && editor.findResource(place.member)?.element;
      if (place && sibling?.parent !== found.element) {
        throw new CibError('EINVAL', `${place.member} is not member of ${group}`);
      }
      editor.insert(found.element, member.element, sibling && positionOf(sibling) + (place?.where === 'after' ? 1 : 0));
      for (const { id } of constraintsOn(editor, primitive)) {
        session.say('warning', `${id}: resource ${primitive} is grouped, constraints should apply to the group`);
      }
      return [group, primitive];
    });
    return undefined;
  },
});
