/** A tool acts on exactly what its arguments name. */

import { writeFileSync } from 'node:fs';
import t from 'tap';
import { cibadmin } from '../../tools/cibadmin/main.js';
import { crmAttribute } from '../../tools/crm_attribute.js';
import { crmResource } from '../../tools/crm_resource/main.js';
import { pairs } from '../harness/cib.js';
import { CibFile } from '../harness/cib-file.js';

const primitive = (id: string): string =>
  `<primitive id="${id}" class="ocf" provider="test" type="Thing"><instance_attributes id="${id}-set">
    <nvpair id="${id}-ip" name="ip" value="1"/></instance_attributes></primitive>`;
const SECTIONS = { resources: ['db', 'DB', 'web'].map(primitive).join('') };
const cib = new CibFile(SECTIONS);
t.beforeEach(() => cib.reset(SECTIONS));
t.teardown(() => cib.remove());
const ids = (pattern: RegExp): string[] => [...cib.text.matchAll(pattern)].map(([, id]) => id as string);

t.test('of two ids that differ in case, a deletion takes the one that is named', async (t) => {
  await cib.run(crmResource, '--resource DB --delete-parameter ip');
  t.same(ids(/nvpair id="(\w+)-ip"/g), ['db', 'web']);
  for (const id of ['DB', 'WEB']) await cib.run(cibadmin, ['--delete', '--xml-text', `<primitive id="${id}"/>`]);
  t.same(ids(/primitive id="(\w+)"/g), ['db']);
});

t.test('crm_resource refuses two resources', async (t) => {
  const before = cib.text;
  const ran = await cib.run(crmResource, '-r db -r web --set-parameter ip -v 2');
  t.match(ran, { code: 64, stderr: '--resource takes one resource' });
  t.equal(cib.text, before);
});

t.test('simultaneous changes of one element both stay', async (t) => {
  await Promise.all([
    cib.run(crmResource, '-r web --element --set-parameter description -v text'),
    cib.run(crmResource, '-r web --element --set-parameter type -v Other'),
  ]);
  t.match(cib.text, /id="web".*type="Other" description="text"/);
  await cib.run(crmResource, '-r web --element --delete-parameter description');
  t.notMatch(cib.text, 'description');
});

t.test('pcs exports a colocation set without a score as 0', async (t) => {
  const set = '<resource_set id="set"><resource_ref id="db"/><resource_ref id="web"/></resource_set>';
  cib.reset({ ...SECTIONS, constraints: `<rsc_colocation id="near">${set}</rsc_colocation>` });
  t.match((await cib.pcs('constraint config --output-format=cmd')).stdout, 'setoptions id=near score=0');
});

t.test('the upgrade of the schema keeps the score of a location with a lifetime', async (t) => {
  const lifetime =
    '<lifetime><rule id="r" score="0"><date_expression id="d" operation="gt" start="2020-01-01"/></rule></lifetime>';
  cib.reset({
    ...SECTIONS,
    constraints: `<rsc_location id="l" rsc="db" node="n1" score="77">${lifetime}</rsc_location>`,
  });
  writeFileSync(cib.path, cib.text.replace('pacemaker-4.0', 'pacemaker-3.10'));
  t.match(await cib.run(cibadmin, '--upgrade --force'), { code: 0 });
  t.match(cib.text, /<rsc_location id="l"[^>]*>\s*<rule [^>]*score="77"/);
});

t.test('a deletion that is ambiguous fails', async (t) => {
  const sets = ['one', 'two'].map((id) => pairs('cluster_property_set', id, { 'batch-limit': '3' }));
  cib.reset({ crm_config: sets.join('') });
  t.match(await cib.run(crmAttribute, '--name batch-limit --delete'), { code: 109 });
});
