import { Element } from '../../../cib/xml/element.js';
import { BUNDLE, REFERENCE } from '../../../lib/editing/objects.js';
import { free, fromSources, withWords } from '../../grammar/expectation.js';
import type { Reader } from '../../grammar/reader.js';
import type { ObjectSyntax, ParseContext } from '../kind.js';
import { CONTAINER_SETS, readPairs, readSetContent, wordFor, writeSetContent } from '../nvset.js';
import { readDescription, readName, setOption } from '../option.js';
import { description, type PrintOptions, pair } from '../text.js';

const CONTAINERS = ['docker', 'podman', 'rkt'];
const MAPPINGS = ['port-mapping', 'storage-mapping'];
/** The words that cannot be the id of the primitive. */
const SECTIONS = ['network', 'storage', 'meta', 'primitive'];
const KEYWORDS = [...CONTAINERS, ...SECTIONS, 'params'];

function writePart(child: Element, printOptions: PrintOptions): string {
  const { paint } = printOptions;
  const word = wordFor(CONTAINER_SETS, child.name) ?? child.name;
  let text = paint.keyword(word);
  if (CONTAINERS.includes(child.name) || child.name === 'network') {
    for (const [name, value] of child.attributes()) text += ` ${pair(name, value, paint)}`;
  }
  if (child.name === 'primitive') return `${text} ${child.get('id')}`;
  for (const mapping of MAPPINGS) {
    for (const element of child.elements(mapping)) {
      text += ` ${mapping}`;
      for (const [name, value] of element.attributes()) text += ` ${pair(name, value, paint)}`;
    }
  }
  return child.name.endsWith('_attributes') ? text + writeSetContent(child, printOptions) : text;
}

function readPart(word: string, reader: Reader, context: ParseContext, bundle: Element): void {
  const set = CONTAINER_SETS[word];
  if (set) {
    bundle.append(readSetContent(reader, context, set, { until: KEYWORDS }) as Element);
    return;
  }
  if (word === 'primitive') reader.expect(fromSources('<resource>', (sources) => sources.resources(true)));
  const pairs = readPairs(reader, context, word, { until: word === 'primitive' ? SECTIONS : KEYWORDS });
  if (word === 'network') reader.expect(withWords(free(''), 'port-mapping'));
  if (word === 'storage') reader.expect(withWords(free(''), 'storage-mapping'));
  if (word === 'primitive') {
    const [only, ...more] = pairs;
    if (!only || more.length > 0 || only.get('value')) {
      const got = pairs.map((nvpair) => `${nvpair.get('name')}=${nvpair.get('value') ?? ''}`).join(', ');
      reader.fail(`Expected primitive reference, got ${got}`);
    }
    bundle.append(new Element(REFERENCE, { id: only.get('name') ?? '' }));
    return;
  }
  const part = bundle.child(word) ?? bundle.append(new Element(word));
  let into = part;
  for (const nvpair of pairs) {
    const name = nvpair.get('name') ?? '';
    if (MAPPINGS.includes(name)) into = part.append(new Element(name));
    else setOption(reader, into, name, nvpair.get('value') ?? '');
  }
}

export const BUNDLE_SYNTAX: ObjectSyntax = {
  kind: BUNDLE,
  keywords: [...KEYWORDS, ...MAPPINGS],
  minArguments: 2,
  write: (bundle, printOptions) => [
    `${printOptions.paint.keyword('bundle')} ${printOptions.paint.id(bundle.get('id') ?? '')}`,
    ...description(bundle, printOptions.paint),
    ...[...bundle.elements()].map((child) => writePart(child, printOptions)),
  ],
  read(reader, context) {
    const bundle = new Element('bundle', { id: readName(reader) });
    readDescription(reader, bundle);
    for (;;) {
      const word = reader.keyword(...KEYWORDS);
      if (word === undefined) return bundle;
      reader.beginClause();
      readPart(word, reader, context, bundle);
    }
  },
};
