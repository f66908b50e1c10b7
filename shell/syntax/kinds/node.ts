import { Element } from '../../../cib/xml/element.js';
import { NODE } from '../../../lib/editing/objects.js';
import { type Expectation, free, orAnyName } from '../../grammar/expectation.js';
import { readArguments } from '../arguments.js';
import type { ObjectSyntax } from '../kind.js';
import { NODE_SETS, writeSets } from '../nvset.js';
import { readDescription } from '../option.js';
import { INITIAL_ID } from '../patterns.js';
import { description, isBare } from '../text.js';

const NAME: Expectation = orAnyName({
  title: '<name>[:<type>]',
  complete(sources, partial) {
    const [name, type] = partial.split(':');
    return (type === undefined ? sources.nodes() : [`${name}:member`, `${name}:remote`]).map((text) => ({ text }));
  },
});
const NAME_AND_TYPE = /([^:]+)(?::(normal|member|ping|remote))?/i;

export const NODE_SYNTAX: ObjectSyntax = {
  kind: NODE,
  minArguments: 1,
  write(node, printOptions) {
    const { paint } = printOptions;
    const [id = '', name = '', type] = ['id', 'uname', 'type'].map((attribute) => node.get(attribute));
    const words = [paint.keyword('node')];
    if (id !== name) words.push(isBare(id) ? `${id}:` : `$id="${id}"`);
    words.push(type && type !== 'normal' ? `${paint.id(name)}:${type}` : paint.id(name));
    return [words.join(' '), ...description(node, paint), ...writeSets(node, NODE_SETS, printOptions)];
  },
  read(reader, context) {
    const node = new Element('node');
    const id = reader.take(INITIAL_ID, free('<id>:'));
    if (id) node.set('id', (id[1] ?? id[2]) as string);
    const [, name = '', type] = reader.need(NAME_AND_TYPE, 'Expected uname[:type]', NAME);
    node.set('uname', name);
    if (type) node.set('type', type.toLowerCase());
    readDescription(reader, node);
    readArguments(reader, context, node, NODE_SETS, { implicit: 'attributes' });
    return node;
  },
};
