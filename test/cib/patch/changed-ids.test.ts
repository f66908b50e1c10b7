import t from 'tap';
import { changedIds } from '../../../cib/patch/changed-ids.js';
import { diff } from '../../../cib/patch/diff.js';
import { writePatchset } from '../../../cib/patch/patchset.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';

const cib = (resources: string, status = '') =>
  parseXml(`<cib><configuration><resources>${resources}</resources></configuration><status>${status}</status></cib>`);
const idsOf = (before: string, after: string, status?: string) =>
  changedIds(serialize(writePatchset(diff(cib(before), cib(after, status), { ignoreVersion: true }))));
const pair = (value: string): string =>
  `<primitive id="a"><meta_attributes id="set"><nvpair id="pair" value="${value}"/></meta_attributes></primitive>`;

t.test('a patchset names the elements that it changes', async (t) => {
  t.same(idsOf('', pair('1')), ['a', 'set', 'pair']);
  t.same(idsOf(pair('1'), pair('2'), '<node_state id="1"/>'), ['pair']);
  t.same(idsOf(pair('1'), ''), ['a']);
  t.same(idsOf('<primitive id="a"><operations/></primitive>', '<primitive id="a"/>'), ['a']);
  t.equal(idsOf('', Array.from({ length: 201 }, (_, index) => `<primitive id="r${index}"/>`).join('')), undefined);
});
