import { HIDDEN, hasMaskedPart } from '../../../cib/options/secrets.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { sameInterval } from '../../../lib/editing/interval.js';
import { ownerOf } from '../../../lib/editing/workspace/hidden.js';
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
  const paths: string[] = [];
  for (const part of element?.walk() ?? []) {
    const operation = part.name === 'op' ? `${part.get('name')}.` : '';
    if (operation) {
      for (const name of part.attributeNames().filter((each) => each !== 'id' && each !== 'name')) {
        paths.push(`${id}.${operation}${name}`);
      }
    } else if (part.name === 'nvpair') paths.push(`${id}.${part.get('name')}`);
  }
  return paths.map((text) => ({ text }));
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
    workspace.editInPlace((editor) => {
      const words = path.split('.');
      // Ids and attribute names may contain dots.
      const ids = words.slice(1).map((_, at) => words.slice(0, at + 1).join('.'));
      const id = ids.findLast((each) => editor.find(each)) ?? words[0] ?? '';
      const object = editor.find(id)?.element;
      const name = path.slice(id.length + 1);
      const pairs = object ? pairsNamed(object, name) : [];
      const operation = name.split('.');
      const option = operation.pop() as string;
      if (pairs.length === 0 && (operation.length > 2 || !isOptionName(option))) {
        throw new CibError('EINVAL', `Invalid path: "${path}"; Valid path: "id.[op_type.][interval.]name"`);
      }
      if (!object) throw new CibError('ENXIO', `Object ${id} not found`);
      if (pairs.length > 1) throw new CibError('EINVAL', `Expected 1 attribute named ${name}, found ${pairs.length}`);
      const [pair] = pairs;
      if (pair) editor.set(pair, 'value', value);
      else if (operation.length > 0) {
        const op = operationOf(object, id, operation);
        const { opAttributes } = vocabularyOf(editor.cib.get('validate-with'));
        if (!op.has(option) && !opAttributes.has(option)) {
          throw new CibError(
            'EINVAL',
            `invalid operation option '${option}' (expected one of ${[...opAttributes].join(', ')})`,
          );
        }
        editor.set(op, option, value);
      } else throw new CibError('ENXIO', `Attribute not found: ${path}`);
      const owner = pair ? ownerOf(pair) : object;
      if (owner !== object) session.say('info', `${id} has no ${name}; changed that of its member ${owner.id}`);
      return [id];
    });
    return undefined;
  },
});

/** The object's nvpairs with this name. If it has none, its members' nvpairs with this name. */
function pairsNamed(object: Element, name: string): Element[] {
  const all = [...object.walk()].filter((element) => element.name === 'nvpair' && element.get('name') === name);
  const own = all.filter((pair) => ownerOf(pair) === object);
  return own.length > 0 ? own : all;
}

function operationOf(object: Element, id: string, [operation = '', interval]: readonly string[]): Element {
  const operations = [...(object.child('operations')?.elements('op') ?? [])];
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
