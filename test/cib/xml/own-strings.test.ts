import t from 'tap';
import { ownStrings } from '../../../cib/xml/own-strings.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';

t.test('copying strings preserves the tree', async (t) => {
  const many = Array.from({ length: 1500 }, (_, i) => `<e${i} a${i}="${i}"/>`).join('');
  const text = `<a __proto__="1" ${'n'.repeat(100)}="&quot;\\ä"><!--c--><__proto__/>${many}</a>`;
  t.equal(serialize(ownStrings(parseXml(text))), text);
});

t.test('elements of one name keep their own attributes, in their order', async (t) => {
  const text = '<r><e a="1" b="2"/><e a="1" b="3"/><e b="1" a="3" c="b"><e b="b"/></e><e/></r>';
  t.equal(serialize(ownStrings(parseXml(text))), text);
});
