import { ATTRIBUTE_SETS, RESOURCES, RESOURCES_AND_TEMPLATES } from '../../../cib/document/elements.js';
import { HIDDEN, hasMaskedPart } from '../../../cib/options/secrets.js';
import { CibError } from '../../../cib/result/error.js';
import { isPlainSet, nameOfPair, needsAssign, resourceView, settingsOf } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { editOperations, ownerOf, setAttribute } from '../../../lib/editing/edits.js';
import { sameInterval, withIds } from '../../../lib/editing/objects.js';
import type { ConfigurationEditor, Workspace } from '../../../lib/editing/workspace.js';
import { sequence, word } from '../../grammar/argument.js';
import { type Candidate, type Expectation, verbatim } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { isOptionName } from '../../syntax/option.js';
import { vocabularyOf } from '../../syntax/vocabulary.js';

const PATH: Expectation = {
  title: '<id>.[<operation>.][<interval>.]<name>',
  complete: (sources, partial) =>
    partial.includes('.') ? [] : sources.ids().map((id) => ({ text: `${id}.`, open: true })),
  find: ({ session }, partial) => settablePaths(session, partial.slice(0, partial.indexOf('.'))),
};

/** The paths of an object's settable values. */
async function settablePaths(session: Session, id: string): Promise<Candidate[]> {
  const element = id === '' ? undefined : (await session.workspace()).find(id)?.element;
  const paths = [...(element?.walk() ?? [])].flatMap((part) => {
    if (part.name === 'nvpair') return nameOfPair(part) ?? [];
    if (!RESOURCES_AND_TEMPLATES.has(part.name)) return [];
    const options = resourceView(part).operations.flatMap(({ name, element: op }) =>
      op.attributeNames().flatMap((each) => (each === 'id' || each === 'name' ? [] : `${name}.${each}`)),
    );
    return [...[...ATTRIBUTE_SETS].flatMap((kind) => settingsOf(part, kind).names()), ...options];
  });
  return [...new Set(paths)].map((path) => ({ text: `${id}.${path}` }));
}

export const SET = command({
  name: 'set',
  summary: 'Change one value of an object',
  help:
    'Changes an existing attribute of an object or of one of its operations. If several operations have the same ' +
    'name, specify the interval.',
  examples: ['set vip.ip 192.168.1.20', 'set vip.monitor.timeout 30s', 'set vip.monitor.10s.timeout 30s'],
  grammar: sequence({ path: word(PATH), value: word(verbatim('<value>')) }),
  isStatement: true,
  skill: 'administrator',
  async run({ path, value }, session) {
    if (value === HIDDEN || hasMaskedPart('', value))
      throw new CibError('EINVAL', `${HIDDEN} is the placeholder of a hidden value`);
    const workspace = await session.workspace();
    const words = path.split('.');
    // Ids and attribute names may contain dots.
    const ids = words.slice(1).map((_, at) => words.slice(0, at + 1).join('.'));
    const id = ids.findLast((each) => workspace.find(each)) ?? words[0] ?? '';
    const object = workspace.find(id)?.element;
    const name = path.slice(id.length + 1);
    const places = object ? placesOf(object, name) : [];
    const operation = name.split('.');
    const option = operation.pop() as string;
    if (places.length === 0 && (operation.length > 2 || !isOptionName(option))) {
      throw new CibError('EINVAL', `Invalid path: "${path}"; Valid path: "id.[op_type.][interval.]name"`);
    }
    if (!object) throw new CibError('ENXIO', `Object ${id} not found`);
    if (places.length > 1) throw new CibError('EINVAL', `Expected 1 attribute named ${name}, found ${places.length}`);
    if (places[0]) setValue(session, workspace, id, places[0], [name, value]);
    else if (operation.length > 0) setOption(session, workspace, id, operation, [option, value]);
    else throw new CibError('ENXIO', `Attribute not found: ${path}`);
  },
});

/** One stored pair, or a setting that the owner has in several sets, from its template or by reference. */
type Place = { readonly owner: Element } & ({ readonly pair: Element } | { readonly kind: string });

/** Where the object has this name. If it has none, where its members have. */
function placesOf(object: Element, name: string): Place[] {
  const owners = [...object.walk()].filter((each) => each === object || RESOURCES.has(each.name));
  const settings = owners.flatMap((owner) =>
    [...ATTRIBUTE_SETS].flatMap((kind) => (needsAssign(owner, kind, name) ? { owner, kind } : [])),
  );
  const isCovered = ({ parent: set }: Element): boolean =>
    settings.some(({ owner, kind }) => set?.parent === owner && set.name === kind && isPlainSet(set));
  const pairs = [...object.walk()].filter((each) => each.name === 'nvpair' && nameOfPair(each) === name);
  const all = [...settings, ...pairs.flatMap((pair) => (isCovered(pair) ? [] : { owner: ownerOf(pair), pair }))];
  const own = all.filter(({ owner }) => owner === object);
  return own.length > 0 ? own : all;
}

type Assignment = readonly [name: string, value: string];

function setValue(session: Session, workspace: Workspace, id: string, place: Place, [name, value]: Assignment): void {
  const isMember = place.owner !== workspace.find(id)?.element;
  const ownerIn = (editor: ConfigurationEditor): Element =>
    (isMember ? editor.findResource(place.owner.id ?? '') : editor.find(id))?.element as Element;
  if (isMember) session.say('info', `${id} has no ${name}; changed that of its member ${place.owner.id}`);
  if ('kind' in place) {
    workspace.edit((editor) => {
      setAttribute(ownerIn(editor), place.kind, [name, value], editor.ids);
      return [id];
    });
    return;
  }
  workspace.editInPlace((editor) => {
    const [{ pair }] = placesOf(editor.find(id)?.element as Element, name) as [Place & { pair: Element }];
    if (!pair.has('id-ref')) editor.set(pair, 'value', value);
    else editor.swap(pair, withIds(editor, new Element('nvpair', { name, value }), pair.parent?.id ?? id));
    return [id];
  });
}

function setOption(
  session: Session,
  workspace: Workspace,
  id: string,
  path: readonly string[],
  [name, value]: Assignment,
): void {
  editOperations(
    workspace,
    id,
    path[0] ?? '',
    (text) => session.say('info', text),
    (editor, object) => {
      const op = operationOf(object, id, path);
      const { opAttributes } = vocabularyOf(editor.cib.get('validate-with'));
      if (!op.has(name) && !opAttributes.has(name)) {
        throw new CibError(
          'EINVAL',
          `invalid operation option '${name}' (expected one of ${[...opAttributes].join(', ')})`,
        );
      }
      editor.set(op, name, value);
    },
  );
}

function operationOf(object: Element, id: string, [operation = '', interval]: readonly string[]): Element {
  const operations = object.child('operations')?.elements('op') ?? [];
  const named = operations.filter((op) => op.get('name') === operation);
  if (interval !== undefined) {
    const found = named.find(
      (op) => sameInterval(op.get('interval') ?? '0', interval) || op.id === `${id}-${operation}-${interval}`,
    );
    if (found) return found;
    throw new CibError('ENXIO', `Operation "${operation}" interval "${interval}" not found for resource ${id}`);
  }
  if (named.length > 1) throw new CibError('EINVAL', `Should specify interval of ${operation}`);
  if (!named[0]) throw new CibError('ENXIO', `Operation "${operation}" not found for resource ${id}`);
  return named[0];
}
