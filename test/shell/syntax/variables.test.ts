// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are the variables of crm syntax
import t from 'tap';
import type { Element } from '../../../cib/xml/element.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { ANY_CLUSTER, readTexts } from '../../../shell/syntax/read.js';

const read = (text: string, values?: Record<string, string>): Element[] =>
  readTexts([{ text, file: 'a.crm', variables: values && new Map(Object.entries(values)) }], ANY_CLUSTER).map(
    ({ element }) => element,
  );
const xmlOf = (elements: Element[]): string => elements.map((each) => serialize(each)).join('');

const VALUES = [
  'two words op stop',
  '"',
  "'",
  'a\\',
  'a\nprimitive b Dummy',
  '\r\t\u2028',
  '#',
  'a=b',
  '$id=x',
  '@x',
  'abc:',
  '${X}',
  '$${X}',
  '$&',
  '"/><x y="',
  '&amp;',
  '( a b )',
  'a{param}',
  '/a/',
  '😀 🐀',
  ' x ',
];

t.test('a value is stored as it is, and changes nothing else', async (t) => {
  for (const text of [
    'primitive a Dummy params ip=${X} b=1',
    "primitive a Dummy ip='${X}' op monitor interval=1 depth=${X}",
    'primitive a Dummy description="<${X}>" meta $m:n=${X}',
    'group g a description=${X}',
    'property x=${X}',
    'node n attributes x=${X}',
    'location l a rule 1: site eq ${X}',
    'alert a ${X} to ${X}',
    'order o Mandatory: a ( b ${X} ) c',
    'xml <primitive id="a" class="lsb" type="x" description="${X}"/>',
  ]) {
    for (const X of text.includes('=') ? [...VALUES, '', 'meta'] : VALUES) {
      const expected = read(text.replaceAll('${X}', 'MARK'));
      for (const element of expected.flatMap((each) => [...each.walk()]))
        for (const [name, value] of element.attributes()) element.set(name, value.split('MARK').join(X));
      t.equal(xmlOf(read(text, { X })), xmlOf(expected), `${text} with ${encodeURI(X)}`);
    }
  }
});

t.test('ids, agents, scores, roles and nodes can be variables', async (t) => {
  for (const [text, X] of [
    ['primitive ${X}-ip Dummy\nmonitor ${X}-ip 10s', 'shop'],
    ['primitive a ${X}', 'ocf:pacemaker:Dummy'],
    ['primitive a ${X}', 'systemd:getty@tty1'],
    ['location l a ${X}: n', '-inf'],
    ['colocation c inf: a b:${X}', 'Promoted'],
    ['order o ${X}: a b', 'Optional'],
    ['location l a rule 1: date lt ${X}', '2030-01-01T10:00:00'],
    ['node ${X}\nfencing_topology f', 'n2'],
  ] as const)
    t.equal(xmlOf(read(text, { X })), xmlOf(read(text.replaceAll('${X}', X))), text);
});

t.test('literal text', async (t) => {
  const text = '# ${NONE}\nproperty a=$${X},$$${X},$X,$$';
  t.match(xmlOf(read(text, { X: '1' })), 'value="${X},$1,$X,$$"');
  t.match(xmlOf(read(text)), 'value="$${X},$$${X},$X,$$"');
});

t.test('errors have the positions of the file', async (t) => {
  for (const [text, X, message, line, column] of [
    ['property a=${X} \\\n b="${NONE}"', 'long value', /NONE is not defined/, 2, 5],
    ['xml <tag id="${NONE}"/>', '', /NONE is not defined/, 1, 14],
    ['property a=${X:-1}', '', /invalid variable/, 1, 12],
    ['property a=${X}', '\0', /invalid in XML/, 1, 12],
    ['role r write meta:${X}', "a']|//*['", /./, 1, 14],
    ['${X} a Dummy', 'primitive', /keyword/, 1, 1],
    ['group g a ${X} b', 'meta', /keyword near <\$\{X\}>/, 1, 11],
    ['primitive a Dummy params b=1 ${X} stop', 'op', /keyword/, 1, 30],
    ['primitive a Dummy params ${X}', 'b=1', /NAME=/, 1, 26],
  ] as const)
    t.throws(() => read(text, { X }), { message, place: { line, column } }, text);
});
