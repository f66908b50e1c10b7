import { createHash } from 'node:crypto';
import t from 'tap';
import { Cib } from '../../../cib/document/cib.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { LiveDocument } from '../../../daemon/cib/document.js';

const DATE = ' cib-last-written="Mon Jan  5 10:00:00 2026"';

const textOf = (count: number, outer: string, inner: string) =>
  `<cib epoch="1"${outer}>\n  <status>\n${'    <e a="ä😀"/>\n'.repeat(count)}    <e${inner}/>\n  </status>\n</cib>\n`;

const digestOf = (text: string) =>
  new LiveDocument(new Cib(parseXml(text)), { term: 1, configurationTerm: 1 }, () => {}).state(1, undefined).digest;

const md5 = (text: string) => createHash('md5').update(text).digest('hex');

t.test("as in every release, a replica's digest is that of its text without the first cib-last-written", async (t) => {
  for (const count of [0, 1000]) {
    t.equal(digestOf(textOf(count, DATE, DATE)), md5(textOf(count, '', DATE)));
    t.equal(digestOf(textOf(count, '', DATE)), md5(textOf(count, '', '')));
    t.equal(digestOf(textOf(count, '', '')), md5(textOf(count, '', '')));
  }
});
