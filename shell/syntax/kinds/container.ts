import { Element } from '../../../cib/xml/element.js';
import { CLONE, GROUP, MASTER, REFERENCE } from '../../../lib/editing/objects.js';
import { except, fromSources } from '../../grammar/expectation.js';
import type { Reader } from '../../grammar/reader.js';
import { readArguments } from '../arguments.js';
import type { ObjectSyntax, ParseContext } from '../kind.js';
import { CONTAINER_SETS, writeSets } from '../nvset.js';
import { readDescription, readName } from '../option.js';
import { RESOURCE } from '../patterns.js';
import { description, type PrintOptions } from '../text.js';

function write(keyword: string, container: Element, printOptions: PrintOptions): string[] {
  const { paint } = printOptions;
  const children = [...container.elements()]
    .filter(({ name }) => name === 'primitive' || name === 'group')
    .map((child) => paint.resource(child.get('id') ?? ''));
  const head = `${paint.keyword(keyword)} ${paint.id(container.get('id') ?? '')} ${children.join(' ')}`;
  return [head, ...description(container, paint), ...writeSets(container, CONTAINER_SETS, printOptions)];
}

const MEMBER = fromSources('<resource>', (sources) => sources.resources(true));

function readContainerOptions(
  reader: Reader,
  context: ParseContext,
  container: Element,
  children: Iterable<string>,
): Element {
  readDescription(reader, container);
  readArguments(reader, context, container, CONTAINER_SETS, { implicit: 'params' });
  for (const id of children) container.append(new Element(REFERENCE, ['id', id]));
  return container;
}

function readClone(element: string, reader: Reader, context: ParseContext): Element {
  const clone = new Element(element, { id: readName(reader) });
  return readContainerOptions(reader, context, clone, [reader.need(RESOURCE, 'Expected resource', MEMBER)[0]]);
}

export const GROUP_SYNTAX: ObjectSyntax = {
  kind: GROUP,
  minArguments: 2,
  write: (element, printOptions) => write('group', element, printOptions),
  read(reader, context) {
    const id = readName(reader);
    const children = new Set<string>();
    for (;;) {
      const { next } = reader;
      if (next === undefined) reader.expect(except(MEMBER, [...children]));
      if (
        !next ||
        next === '#' ||
        next.includes('=') ||
        next.toLowerCase() === 'params' ||
        next.toLowerCase() === 'meta'
      )
        break;
      reader.any(MEMBER);
      if (children.has(next)) reader.fail(`child ${next} listed more than once in group ${id}`);
      children.add(next);
    }
    return readContainerOptions(reader, context, new Element('group', { id }), children);
  },
};

export const CLONE_SYNTAX: ObjectSyntax = {
  kind: CLONE,
  minArguments: 2,
  write: (element, printOptions) => write('clone', element, printOptions),
  read: (reader, context) => readClone('clone', reader, context),
};

export const MASTER_SYNTAX: ObjectSyntax = {
  kind: MASTER,
  aliases: ['master'],
  minArguments: 2,
  write: (element, printOptions) => write('ms', element, printOptions),
  read: (reader, context) => readClone('master', reader, context),
};
