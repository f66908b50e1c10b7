import assert from 'node:assert/strict';
import t from 'tap';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { DEFAULT_LIMITS, parseAny } from '../../../cib/xml/parse.js';
import { parsePlain } from '../../../cib/xml/plain.js';
import { fc } from '../../harness/property.js';
import { NEEDS_CASES } from '../../harness/repository.js';
import { scaled } from '../../harness/scale.js';
import { conformanceCibs } from '../conformance.js';

/** Everything a tree holds, lines included. */
function shape(element: Element): unknown {
  const { name, line, flat, children } = element;
  return [name, line, flat, children.map((child) => (child.kind === 'element' ? shape(child) : child.kind))];
}

function shapeByAny(text: string): unknown {
  try {
    return shape(parseAny(text, DEFAULT_LIMITS));
  } catch (error) {
    if (error instanceof CibError) return undefined;
    throw error;
  }
}

t.test('the fast parser accepts plain documents', async (t) => {
  const texts = [
    '<a/>',
    '<a></a>',
    ' <a x="1" y=\'2\' ><b\n  z="3"/> <b z=""/>\n</a >\n',
    '<a\r\n b="c"/>',
    '<A.b-c_1 _x="  two  words "><d><e/></d></A.b-c_1>',
    '<a b="&lt;&gt;&amp;&quot;&apos;" c="&amp;lt; a&amp;&amp;b"/>',
    // Tags like earlier ones, and not quite
    '<a><b x="1" y="2"/><b x="&lt;3" y=""></b><b y="4" x="5"/><b x=\'6\' y="7"/><b\nx="8"\n\ny="9"/><b/></a>',
    '<a><b x.y="1"/><b xzy="2"/></a>',
    '<a><b x="0"/><b x="12"/><b x="1"/><b x="13"/><b x="13"/><b x="14"/><b x=""/></a>',
  ];
  for (const text of texts) {
    const tree = parsePlain(text, 256);
    t.ok(tree, text);
    t.same(tree && shape(tree), shapeByAny(text), text);
  }
});

t.test('other documents are left to the full parser', async (t) => {
  const texts = [
    '',
    '  ',
    'a',
    '<',
    '<a',
    '<a>',
    '<a/',
    '<a/>x',
    '<a/><b/>',
    '<a></b>',
    '<a></aa>',
    '<a></a/>',
    '</a>',
    '<1/>',
    '<a b/>',

    '<a b=c/>',
    '<a b="1" b="2"/>',
    '<a b="1"c="2"/>',
    '<a b="<"/>',
    '<a b="&#60;"/>',
    '<a b="&x;"/>',
    '<a b="&lt"/>',
    '<a b="& lt;"/>',
    '<a b="&"/>',
    '<a b="\t"/>',
    '<a b="é"/>',

    '<a>text</a>',
    '<!-- c --><a/>',
    '<a><!-- c --></a>',
    '<?xml version="1.0"?><a/>',
    '<!DOCTYPE a><a/>',
    '<a:b/>',

    '<a><b x="1"/><b x="&#60;"/></a>',
    '<a><b x="1"/><b x="1" x="1"/></a>',
    '<a><b x="1"/><b x="<"/></a>',
    '<a><b x="1"/><b x="é"/></a>',
    '<a><![CDATA[x]]></a>',
    '<a\r b="c"/>',
    '< a/>',
    '<a / >',
  ];
  for (const text of texts) t.equal(parsePlain(text, 256), undefined, text);
  t.equal(parsePlain('<a><b><c/></b></a>', 2), undefined, 'too deep');
  t.ok(parsePlain('<a><b><c/></b></a>', 3));
});

t.test('the fast and the full parser agree', async () => {
  const token = fc.constantFrom(
    '<a',
    '<b1',
    '</a>',
    '</b1>',
    '>',
    '/>',
    ' ',
    '\n',
    ' x="1"',
    " y='2'",
    '="',
    '"',
    '&amp;',
    ' z="&lt;1&amp;"',
    ' z="&no;"',
    '<',
    '/',
    'é',
    '\r',
    ' x=',
    '<!--',
    '-->',
    ']]>',
    '\u0000',
  );
  const text = fc.array(token, { maxLength: 14 }).map((tokens) => tokens.join(''));
  fc.assert(
    fc.property(text, (input) => {
      const tree = parsePlain(input, 256);
      if (tree) assert.deepEqual(shape(tree), shapeByAny(input));
    }),
    { numRuns: scaled(5000) },
  );
});

const corpus = conformanceCibs();
t.test('real CIBs', { skip: corpus.length === 0 && NEEDS_CASES }, async (t) => {
  let plain = 0;
  for (const { name, text } of corpus) {
    const tree = parsePlain(text, 256);
    if (!tree) continue;
    plain++;
    t.same(shape(tree), shapeByAny(text), name);
  }
  t.ok(plain > 100, `${plain} of them are plain`);
});
