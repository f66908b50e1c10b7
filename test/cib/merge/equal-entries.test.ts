/** Entries that differ only in their ids: each side deletes any of three. */
import t from 'tap';
import { mergeThreeWay } from '../../../cib/merge/merge.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { cibWith, pairs, primitive } from '../../harness/cib.js';

const IDS = ['x', 'y', 'z'];
const SUBSETS = Array.from({ length: 8 }, (_, bits) => IDS.filter((_id, at) => bits & (1 << at)));

const KINDS: Readonly<Record<string, (ids: readonly string[]) => string>> = {
  sets: (ids) => ids.map((id) => pairs('meta_attributes', id, { k: 1 })).join(''),
  pairs: (ids) =>
    `<meta_attributes id="m">${ids.map((id) => `<nvpair id="${id}" name="k" value="1"/>`).join('')}</meta_attributes>`,
  operations: (ids) =>
    `<operations>${ids.map((id) => `<op id="${id}" name="monitor" interval="5"/>`).join('')}</operations>`,
};

for (const [kind, xmlOf] of Object.entries(KINDS)) {
  const version = (ids: readonly string[]) => parseXml(cibWith({ resources: primitive('a', xmlOf(ids)) }));
  const faults = SUBSETS.flatMap((mine) =>
    SUBSETS.flatMap((theirs) => {
      const { cib } = mergeThreeWay(
        { base: version(IDS), mine: version(mine), theirs: version(theirs) },
        { resolve: () => 'mine' },
      );
      const left = IDS.filter((id) => cib.some((each) => each.id === id)).join();
      return left === mine.filter((id) => theirs.includes(id)).join() ? [] : `${mine} and ${theirs} leave ${left}`;
    }),
  );
  t.same(faults, [], kind);
}
