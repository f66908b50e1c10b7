/** Configuration checkpoints, and `pcs cluster edit`. */
import { utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { cibWith } from '../../harness/cib.js';
import { CibFile } from '../../harness/cib-file.js';
import { pcs } from '../../harness/pcs.js';

const property = (value: string) => ({
  crm_config: `<cluster_property_set id="s"><nvpair id="s-b" name="batch-limit" value="${value}"/></cluster_property_set>`,
});
const cib = new CibFile(property('3'));
t.teardown(() => cib.remove());
t.beforeEach(() => cib.reset(property('3')));
for (const number of [1, 2]) {
  const path = join(cib.directory, `cib-${number}.raw`);
  writeFileSync(path, cibWith(property(String(number))));
  const time = new Date(2026, 0, 2, 3, 4, number);
  utimesSync(path, time, time);
}
const empty = t.testdir({});
const env = { PCS_SETTINGS_cib_dir: cib.directory };
const shown = (value: number): string => `  batch-limit=${value}`;

const CASES: Readonly<Record<string, readonly [output: string, value?: number]>> = {
  'config checkpoint diff 1 2': [
    `Differences between checkpoint 1 (-) and checkpoint 2 (+):\n  Cluster Properties: s\n- ${shown(1)}\n+ ${shown(2)}\n`,
  ],
  'config checkpoint diff 2 live': [
    `Differences between checkpoint 2 (-) and live configuration (+):\n  Cluster Properties: s\n- ${shown(2)}\n+ ${shown(3)}\n`,
  ],
  'config checkpoint diff 1 1': ['Error: cannot diff a checkpoint against itself\n'],
  'config checkpoint diff 1 9': ["Error: unable to read checkpoint '9'\n"],
  'config checkpoint restore 2': ['', 2],
  'config checkpoint restore 9': ["Error: unable to read the checkpoint: there is no checkpoint '9'\n"],
  'cluster edit scope=crm_config': ['CIB updated\n', 7],
  'cluster edit --config': ['CIB updated\n', 7],
  'cluster edit scope=resources': ['CIB not updated, no changes detected\n'],
};

for (const [line, [output, value = 3]] of Object.entries(CASES)) {
  t.test(`pcs ${line}`, async (t) => {
    const EDITOR = `sed -i 's/value="3"/value="7"/'`;
    const { code, stdout, stderr } = await cib.pcs(line, { env: { ...env, EDITOR } });
    t.ok(`${stdout}${stderr}`.startsWith(output), `${stdout}${stderr}`);
    t.equal(code, output.startsWith('Error') ? 1 : 0);
    t.match(cib.text, `value="${value}"`);
  });
}

t.test('checkpoints are listed and shown', async (t) => {
  t.match(await pcs('config checkpoint', { env }), {
    stdout: 'checkpoint 1: date 2026-01-02 03:04:01\ncheckpoint 2: date 2026-01-02 03:04:02\n',
  });
  t.match(await pcs('config checkpoint view 1', { env }), { stdout: `Cluster Properties: s\n${shown(1)}\n` });
  t.match(await pcs('config checkpoint', { env: { PCS_SETTINGS_cib_dir: empty } }), {
    code: 0,
    stderr: 'No checkpoints available\n',
  });
});
