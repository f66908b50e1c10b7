import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { archivedChanges } from '../../../../lib/clients/pacemaker/archive.js';

const cib = (epoch: number, ids: string) =>
  `<cib admin_epoch="0" epoch="${epoch}"><configuration><resources>${[...ids].map((id) => `<primitive id="${id}"/>`).join('')}</resources></configuration></cib>`;

/** In the order of writing. After `x`, `y` and `z` were added, the file of epoch 2 was put back. */
const WRITTEN = [cib(1, ''), cib(2, 'a'), cib(3, 'ax'), cib(4, 'axy'), cib(5, 'axyz'), cib(2, 'a'), cib(3, 'ab')];

for (const first of [0, 94, 97]) {
  t.test(`abandoned revisions are not in the history, with backups from number ${first}`, async (t) => {
    const backups = WRITTEN.map((text, at) => [`cib-${(first + at) % 100}.raw`, text]);
    const series = String((first + WRITTEN.length) % 100);
    const directory = t.testdir({ ...Object.fromEntries(backups), 'cib.xml': cib(4, 'abc'), 'cib.last': series });
    const changes = archivedChanges(parseXml(cib(4, 'abc')), {}, 'root', directory);
    t.same(
      changes.map(({ to, patch }) => [to.epoch, patch.match(/id=["']\w["']/g)]),
      [...'abc'].map((id, at) => [at + 2, [`id="${id}"`]]),
    );
  });
}
