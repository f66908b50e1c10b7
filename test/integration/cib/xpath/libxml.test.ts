import assert from 'node:assert';
import t from 'tap';
import { loadEngine } from '../../../../cib/xpath/select.js';
import { drawFrom, Grammar, seeds } from '../../../cib/xpath/grammar.js';
import { libxmlResults, ourResults, type Result } from '../../../cib/xpath/libxml.js';
import { fc } from '../../../harness/property.js';
import { scaled } from '../../../harness/scale.js';

await loadEngine();

const EXPRESSIONS_PER_DOCUMENT = 50;

interface Comparison {
  readonly expected: Result;
  readonly actual: Result;
  /** The expression and the document. */
  readonly input: string;
}

function compare(xml: string, expressions: readonly string[]): Comparison[] {
  const expected = libxmlResults(xml, expressions);
  const actual = ourResults(xml, expressions);
  return expressions.map((text, i) => ({ expected: expected[i]!, actual: actual[i]!, input: `${text} in ${xml}` }));
}

function forRandomCases(documents: number, tokensOf: (from: Grammar) => string[], check: (each: Comparison) => void) {
  const property = fc.property(seeds, (seed) => {
    const grammar = new Grammar(drawFrom(seed));
    const expressions = Array.from({ length: EXPRESSIONS_PER_DOCUMENT }, () => grammar.spell(tokensOf(grammar)));
    compare(grammar.document(), expressions).forEach(check);
  });
  fc.assert(property, { numRuns: scaled(documents) });
}

t.test("expressions of the whole grammar give libxml2's result", async (t) => {
  const counts = { all: 0, nonEmpty: 0 };
  forRandomCases(
    120,
    (grammar) => grammar.expression(),
    ({ expected, actual, input }) => {
      assert.notEqual(expected, 'invalid', input);
      assert.deepEqual(actual, expected, input);
      counts.all++;
      if (expected.length > 0) counts.nonEmpty++;
    },
  );
  t.ok(counts.nonEmpty > counts.all / 3, 'many select something');
});

t.test("a damaged expression is reported as invalid, or gives libxml2's result", async (t) => {
  let rejected = 0;
  forRandomCases(
    40,
    (grammar) => grammar.damaged(grammar.expression()),
    ({ expected, actual, input }) => {
      // libxml2 overlooks a few errors, such as a missing last parenthesis, and those in parts that it does not reach.
      if (actual === 'invalid') rejected++;
      else assert.deepEqual(actual, expected, input);
    },
  );
  t.ok(rejected > 0);
});

const DOCUMENT = `<cib><group id="g" a="1"><primitive id="p" a="x"><op id="o" b="2"/></primitive><!--c--></group>
<primitive id="q" xml:lang="en-GB"><resource_ref id="r"/></primitive></cib>`.replace('\n', '');

const CASES = `//op[not (@timeout)]
  //*[contains (@id , 'p')][position () = last ()]
  //primitive/child :: op
  //primitive[@a andnot(@b)]
  ///primitive
  //op/following::*
  //op/preceding::node()
  //primitive/@a/following::*
  //@a/self::*
  //*[number(@nosuch) = 0 or @nosuch + 1 = 1]
  //*[@a = 1. or @b * 500 = 1e3]
  //op[count(/) = 1]
  id('q r g')
  id(//primitive/@id)/*
  //*[lang('en')]
  //*[count(namespace::*) = 1 and name(namespace::xml) = 'xml']
  string(/cib/namespace::node())
  concat(1 div 3, ' ', 1 div 30, ' ', 1e10, ' ', 1e-7, ' ', -1 div 0, ' ', 2147483647, ' ', 0.1 + 0.2, ' ', -0)
  concat(substring('12345', 1.5, 2.6), substring('12345', -1 div 0, 1 div 0), round(-2.5), -5 mod 2)
  //op | //nosuch[nosuch()]
  //op[nosuch()]
  //op[count('a')]
  //op[not()]
  //op[$v]
  //p:op
  //primitive[@id=]]`.split(/\n */);

t.test('particular expressions', async (t) => {
  for (const { expected, actual, input } of compare(DOCUMENT, CASES)) t.same(actual, expected, input);
});
