/** Every tool reads a CIB in any declared encoding, compressed or not, and never partially. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import t from 'tap';
import type { Command } from '../../lib/command/command.js';
import { cibadmin } from '../../tools/cibadmin/main.js';
import { crmAttribute } from '../../tools/crm_attribute.js';
import { crmDiff } from '../../tools/crm_diff.js';
import { crmMon } from '../../tools/crm_mon/main.js';
import { crmResource } from '../../tools/crm_resource/main.js';
import { crmSimulate } from '../../tools/crm_simulate/main.js';
import { crmVerify } from '../../tools/crm_verify.js';
import { cibWith } from '../harness/cib.js';
import { CibFile } from '../harness/cib-file.js';

const SECTIONS = {
  crm_config:
    '<cluster_property_set id="o"><nvpair id="o-f" name="fencing-enabled" value="false"/></cluster_property_set>',
  resources: '<primitive id="a" class="ocf" provider="pacemaker" type="Dummy" description="café"/>',
};
const cib = new CibFile(SECTIONS);
t.teardown(() => cib.remove());
t.beforeEach(() => cib.reset(SECTIONS));

const TEXT = cibWith(SECTIONS).replace('epoch="1"', 'epoch="2"');
const DECLARED = `<?xml version="1.0" encoding="ISO-8859-1"?>\n${TEXT}`;

const FORMS: Record<string, Uint8Array> = {
  'Latin-1': Buffer.from(DECLARED, 'latin1'),
  'UTF-16': Buffer.from(`\ufeff${TEXT}`, 'utf16le'),
  gzip: gzipSync(TEXT),
  'with stray text': Buffer.from(TEXT.replace('<constraints>', '...<constraints>...')),
};

// biome-ignore lint/suspicious/noExplicitAny: commands of every value and option type
const READERS: [command: Command<any, any>, args: (file: string) => string[], shown: string][] = [
  [cibadmin, (file) => ['-R', '-x', file], ''],
  [crmVerify, (file) => ['-V', '-x', file], ''],
  [crmSimulate, (file) => ['-x', file], 'a\t(ocf:pacemaker:Dummy)'],
  [crmMon, (file) => ['-1', '-r', '-x', file], 'a\t(ocf:pacemaker:Dummy)'],
  [crmDiff, (file) => ['-o', file, '-n', file], ''],
];

for (const [form, content] of Object.entries(FORMS)) {
  t.test(`a CIB ${form}`, async (t) => {
    const file = join(cib.directory, 'given');
    writeFileSync(file, content);
    for (const [command, args, shown] of READERS) {
      const { code, stdout, stderr } = await cib.run(command, args(file));
      t.same({ code, stderr }, { code: 0, stderr: '' }, command.name);
      t.match(stdout, shown, command.name);
    }
    t.match(cib.text, 'description="café"');
    writeFileSync(cib.path, content);
    t.match(await cib.run(crmAttribute, '-n a -v 1'), { code: 0, stderr: '' }, 'a change to it');
    t.match(cib.text, 'description="café"');
  });
}

t.test('a wrongly encoded file is refused and left unchanged', async (t) => {
  const file = join(cib.directory, 'given');
  const content = Buffer.from(TEXT, 'latin1');
  writeFileSync(file, content);
  const before = cib.text;
  for (const [command, args] of READERS) {
    t.match((await cib.run(command, args(file))).stderr, /given:\d: the text is not valid UTF-8\n/, command.name);
  }
  t.equal(cib.text, before);
  writeFileSync(cib.path, content);
  for (const [command, line] of [
    [crmAttribute, '-n a -v 1'],
    [crmResource, '-L'],
    [crmSimulate, '-L'],
  ] as const) {
    const { code, stderr } = await cib.run(command, line);
    t.equal(code, 78, command.name);
    t.match(stderr, /cib\.xml:\d: the text is not valid UTF-8\n/, command.name);
  }
  t.same(readFileSync(cib.path), content);
});

t.test('crm_simulate reports why it cannot use the current CIB', async (t) => {
  writeFileSync(cib.path, cib.text.replace('<constraints>', '<unknown/><constraints>'));
  t.match(await cib.run(crmSimulate, '-L'), { code: 78, stderr: /does not conform[\s\S]*unknown/ });
  writeFileSync(cib.path, cib.text.replace(/validate-with="[^"]*"/, 'validate-with="other"'));
  t.match(await cib.run(crmSimulate, '-L'), { code: 78, stderr: /unknown validate-with/ });
});
