import { Element } from '../../../cib/xml/element.js';
import { LOCATION } from '../../../lib/editing/objects.js';
import { assignments, type Expectation, free, fromSources } from '../../grammar/expectation.js';
import type { Reader } from '../../grammar/reader.js';
import type { Word } from '../../grammar/words.js';
import type { ObjectSyntax } from '../kind.js';
import { readName, setOption } from '../option.js';
import { RESOURCE, SCORE } from '../patterns.js';
import { readResourceSets, separateBrackets, writeResourceSets } from '../resource_set.js';
import { readRules, refuseBareScore, scoreAttribute, writeRule } from '../rule.js';
import { description, type PrintOptions, scoreOf } from '../text.js';
import { roleName } from '../vocabulary.js';

const ROLE = /\$?role=(.+)/i;
const OPTION = assignments({
  role: ['Started', 'Promoted', 'Unpromoted'],
  'resource-discovery': ['always', 'never', 'exclusive'],
});
const SCORE_WORD: Expectation = {
  title: '<score>:',
  complete: () => [{ text: 'inf:' }, { text: '-inf:' }, { text: 'advisory:' }],
};

/** The constraint's resource, pattern or resource sets. */
function writeSubject(location: Element, printOptions: PrintOptions): string | undefined {
  const { paint } = printOptions;
  const resource = location.get('rsc');
  const pattern = location.get('rsc-pattern');
  if (resource !== undefined) return paint.resource(resource);
  if (pattern !== undefined) return paint.resource(`/${pattern}/`);
  if (!location.child('resource_set')) return undefined;
  return `{ ${writeResourceSets(location, 'role', printOptions, -1).join(' ')} }`;
}

/** The words between `{` and `}`. Spaces around the braces are optional. */
function wordsInBraces(reader: Reader): Word[] {
  const words: Word[] = [];
  while (words.at(-1)?.text !== '}') {
    const word = reader.words[reader.at];
    if (reader.next === undefined || !word) reader.fail('Expected }');
    reader.any(free('<resource>'));
    words.push(...separateBrackets([word]));
  }
  if (words.length === 2) reader.fail('Empty resource set');
  return words.slice(1, -1);
}

export const LOCATION_SYNTAX: ObjectSyntax = {
  kind: LOCATION,
  minArguments: 2,
  write(location, printOptions) {
    const { paint } = printOptions;
    const resources = writeSubject(location, printOptions);
    if (resources === undefined) return undefined;
    let head = `${paint.keyword('location')} ${paint.id(location.get('id') ?? '')} ${resources}`;
    for (const name of ['role', 'resource-discovery']) {
      const value = location.get(name);
      if (value !== undefined) head += ` ${name}=${value}`;
    }
    const node = location.get('node');
    if (node !== undefined) head += ` ${paint.score(scoreOf(location))}: ${node}`;
    const rules = [...location.elements('rule')];
    return [
      head,
      ...description(location, paint),
      ...rules.map((rule) => `${paint.keyword('rule')} ${writeRule(rule, printOptions)}`),
    ];
  },
  read(reader, context) {
    const location = new Element('rsc_location', { id: readName(reader) });
    const pattern = reader.take(/\/(.+)\//, free('/<pattern>/'));
    if (pattern) location.set('rsc-pattern', pattern[1] as string);
    else if (reader.next?.startsWith('{')) {
      for (const set of readResourceSets(wordsInBraces(reader), 'role', context)) location.append(set);
    } else {
      const resource = fromSources('<resource>', (sources) => sources.resources());
      location.set('rsc', reader.need(RESOURCE, 'Expected resource', resource)[0]);
    }
    for (let option = reader.take(/\$?([^=]+)=(.*)/, OPTION); option; option = reader.take(/\$?([^=]+)=(.*)/, OPTION)) {
      const [, name = '', value = ''] = option;
      setOption(reader, location, name, name === 'role' ? roleName(value, context.vocabulary) : value);
    }
    refuseBareScore(reader);
    const score = reader.take(SCORE, SCORE_WORD);
    if (score) {
      setOption(reader, location, ...scoreAttribute(score[1] as string));
      setOption(
        reader,
        location,
        'node',
        readName(
          reader,
          fromSources('<node>', (sources) => sources.nodes()),
        ),
      );
      const role = reader.take(ROLE, free('role=<role>'));
      if (role) setOption(reader, location, 'role', roleName(role[1] as string, context.vocabulary));
      return location;
    }
    const rules = readRules(reader, context);
    for (const rule of rules) location.append(rule);
    if (rules.length === 0) reader.fail('expected <score>: <node> or <rule> [<rule> ...]');
    return location;
  },
};
