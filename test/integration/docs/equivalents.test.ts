/** Each row of the table in docs/crm-and-pcs.md leaves the same configuration with either front end. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { readPage } from '../../harness/examples.js';
import { startTutorialLab } from './tutorials.js';

/** The attributes of all elements, without ids. */
const factsIn = (file: string): string[] =>
  [...(parseXml(readFileSync(file, 'utf8')).child('configuration')?.walk() ?? [])]
    .flatMap((element) =>
      [...element.attributes()].flatMap(([name, value]) => (name === 'id' ? [] : `${element.name} ${name}=${value}`)),
    )
    .sort();

t.test('crm and pcs side by side', async (t) => {
  const { directory, sh } = await startTutorialLab(t);
  await sh('cibadmin --query > crm.xml; cp crm.xml pcs.xml');
  const rows = [...readPage('docs/crm-and-pcs.md').matchAll(/^\| (.*) \| `(crm .*)` \| `(pcs .*)` \|$/gm)];
  t.ok(rows.length > 10);
  for (const [, task = '', crm, pcs] of rows) {
    const { status, output } = await sh(`CIB_file=crm.xml ${crm}; CIB_file=pcs.xml ${pcs}`);
    t.equal(status, 0, task, { output });
    t.same(factsIn(join(directory, 'crm.xml')), factsIn(join(directory, 'pcs.xml')), task);
  }
});
