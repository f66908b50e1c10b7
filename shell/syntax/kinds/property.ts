import { Element } from '../../../cib/xml/element.js';
import { type ObjectKind, OP_DEFAULTS, PROPERTY, RSC_DEFAULTS } from '../../../lib/editing/objects.js';
import { free } from '../../grammar/expectation.js';
import type { Reader } from '../../grammar/reader.js';
import type { ObjectSyntax, ParseContext } from '../kind.js';
import { readPairs, writePair } from '../nvset.js';
import { givenTwice } from '../option.js';
import { IDSPEC, INITIAL_ID } from '../patterns.js';
import { readRules, writeRule } from '../rule.js';
import { description, isBare, type PrintOptions } from '../text.js';

function write(keyword: string, set: Element, printOptions: PrintOptions): string[] {
  const { paint } = printOptions;
  const id = set.get('id') ?? '';
  const name = isBare(id) ? `${paint.id(id)}:` : `${paint.id('$id')}="${paint.value(id)}"`;
  const parts = [`${paint.keyword(keyword)} ${name}`, ...description(set, paint)];
  for (const child of set.elements()) {
    if (child.name === 'rule') parts.push(`${paint.keyword('rule')} ${writeRule(child, printOptions)}`);
    else if (child.name === 'nvpair') parts.push(writePair(child, printOptions));
  }
  return parts;
}

function read(keyword: string, element: string, reader: Reader, context: ParseContext): Element {
  const set = new Element(element);
  const id = reader.take(INITIAL_ID, free('<id>:'));
  const idspec = id ? undefined : reader.take(IDSPEC, free('$id-ref=<id>'));
  if (id) set.set('id', (id[1] ?? id[2]) as string);
  else if (idspec) set.set((idspec[1] as string).slice(1).toLowerCase(), idspec[2] as string);
  for (const rule of readRules(reader, context)) set.append(rule);
  const options = context.typed ? { until: [], nonEmpty: true } : {};
  const first = reader.at;
  for (const [at, nvpair] of readPairs(reader, context, keyword, options).entries()) {
    reader.beginClause(first + at);
    set.append(nvpair);
  }
  if (context.typed) rejectConflictingValues(reader, set);
  return set;
}

/** Applies only to commands: a file may have been saved from a CIB that contains duplicate names. */
function rejectConflictingValues(reader: Reader, set: Element): void {
  const values = new Map<string, string>();
  for (const pair of set.elements('nvpair')) {
    const name = pair.get('name');
    const value = pair.get('value');
    if (name === undefined || value === undefined) continue;
    const earlier = values.get(name) ?? value;
    if (earlier !== value) reader.fail(givenTwice(name, earlier, value));
    values.set(name, value);
  }
}

const syntax = (kind: ObjectKind): ObjectSyntax => ({
  kind,
  minArguments: 1,
  write: (set, printOptions) => write(kind.name, set, printOptions),
  read: (reader, context) => read(kind.name, kind.element, reader, context),
});

export const PROPERTY_SYNTAX = syntax(PROPERTY);
export const RSC_DEFAULTS_SYNTAX = syntax(RSC_DEFAULTS);
export const OP_DEFAULTS_SYNTAX = syntax(OP_DEFAULTS);
