import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { CibProgress } from '../../../daemon/controller/cib/progress.js';

const versionOf = (numUpdates: number) => `admin_epoch="0" epoch="7" num_updates="${numUpdates}"`;

t.test('a scheduler input is outdated unless it has all notified changes', async (t) => {
  const text = `<cib crm_feature_set="3.20.5" ${versionOf(4)}>\n  <configuration epoch="9"/>\n</cib>\n`;
  const progress = new CibProgress();
  t.ok(progress.isIncludedIn(text), 'nothing was told of');
  for (const [numUpdates, isIn] of [
    [4, true],
    [5, false],
  ] as const) {
    const version = `<version><source ${versionOf(numUpdates - 1)}/><target ${versionOf(numUpdates)}/></version>`;
    progress.note(parseXml(`<diff format="2">${version}</diff>`));
    t.equal(progress.isIncludedIn(text), isIn, `told of ${numUpdates}`);
  }
});
