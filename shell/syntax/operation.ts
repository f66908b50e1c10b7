import { Element } from '../../cib/xml/element.js';
import { nearest } from '../../lib/command/suggest.js';
import { type Expectation, free } from '../grammar/expectation.js';
import type { Reader } from '../grammar/reader.js';
import type { ParseContext } from './kind.js';
import { OPERATION_SETS, readPairs, readSets, writeSets } from './nvset.js';
import { readName, setOption } from './option.js';
import { IDSPEC } from './patterns.js';
import { description, type PrintOptions, pair } from './text.js';

/** Lines for an `operations` element: its id if it has one, then the operations. */
export function writeOperations(operations: Element, printOptions: PrintOptions): string[] {
  const { paint } = printOptions;
  const id = operations.get('id');
  const reference = operations.get('id-ref');
  let names = id ? pair('$id', id, paint) : '';
  if (reference) names += ` ${pair('$id-ref', reference, paint)}`;
  const lines = names ? [`${paint.keyword('operations')} ${names}`] : [];
  for (const child of operations.children) {
    if (child.kind === 'element') lines.push(...writeOperation(child, printOptions));
  }
  return lines;
}

function writeOperation(op: Element, printOptions: PrintOptions): string[] {
  const { paint } = printOptions;
  const words = [`${paint.keyword('op')} ${op.get('name')}`];
  for (const [name, value] of op.attributes()) {
    if (name !== 'name' && name !== 'id') words.push(pair(name, value, paint));
  }
  return [words.join(' '), ...description(op, paint), ...writeSets(op, OPERATION_SETS, printOptions)];
}

const OPERATION_NAME: Expectation = { title: '<operation>', complete: (sources) => sources.operations() };

/** `operations $id=…`, then any number of `op …`; all go into one `operations` element. */
export function readOperations(reader: Reader, context: ParseContext, into: Element): void {
  const operations = into.child('operations') ?? into.append(new Element('operations'));
  if (reader.keyword('operations')) {
    reader.beginClause();
    const idspec = reader.need(IDSPEC, 'Expected $id-ref=<id> or $id=<id>', free('$id=<id>'));
    setOption(reader, operations, (idspec[1] as string).slice(1).toLowerCase(), idspec[2] as string);
  }
  while (reader.keyword('op')) operations.append(readOperation(reader, context));
}

function readOperation(reader: Reader, context: ParseContext): Element {
  reader.beginClause();
  const name = readName(reader, OPERATION_NAME);
  const op = new Element('op', { name });
  let parameters: Element | undefined;
  const first = reader.at;
  for (const [at, nvpair] of readPairs(reader, context, 'op').entries()) {
    const attribute = nvpair.get('name') ?? '';
    // Like crmsh, `show` repeats the description in a line of its own.
    if (attribute === 'description' && op.has(attribute)) reader.beginClause(first + at);
    if (!context.vocabulary.opAttributes.has(attribute)) {
      parameters ??= op.append(new Element('instance_attributes'));
      parameters.append(nvpair);
    } else if (parameters) {
      const first = parameters.child('nvpair')?.get('name') ?? '';
      const near = nearest(first, [...context.vocabulary.opAttributes]);
      if (near) reader.fail(`Unknown option '${first}' of ${name} (did you mean ${near}?)`);
      reader.fail(`Attribute order error: ${attribute} must appear before any instance attribute`);
    } else {
      const value = nvpair.get('value');
      if (value === undefined) reader.fail(`Expected a value for ${attribute}`);
      setOption(reader, op, attribute, value);
    }
  }
  // A monitor is recurring, so its default interval comes from the agent's metadata.
  if (name !== 'monitor' && !op.has('interval')) op.set('interval', '0s');
  readSets(reader, context, op, OPERATION_SETS, { implicit: 'op_params' });
  return op;
}
