/** A copy is independent of its host's name and settings, and of how its directory is written. */
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { runBuiltCrm } from '../../../../harness/crm.js';

const directory = mkdtempSync(join(tmpdir(), 'lab-host-'));
const at = (name: string): string => join(directory, name);
t.teardown(() => rmSync(directory, { recursive: true, force: true }));
writeFileSync(at('script'), `#!/bin/sh\ntouch ${at('canary')}\n`, { mode: 0o755 });
writeFileSync(
  at('cluster.crm'),
  `node 1: ${hostname()}\nnode 2: other\nprimitive init lsb:${at('script')}\nproperty stonith-enabled=false\n`,
);

t.test('a directory with a colon is refused', async (t) => {
  const env = { METRONOME_LAB: at('lab:1'), HOME: directory };
  await t.rejects(runBuiltCrm(env, ['lab', 'up', '--from', at('cluster.crm')]), /invalid lab directory/);
  t.same(
    readdirSync(directory).filter((name) => name.startsWith('lab')),
    [],
  );
});

t.test('a copy in the current directory, on a node of its original', async (t) => {
  const env = { METRONOME_LAB: '.', HOME: directory, PCMK_logfile: at('host.log') };
  const lab = async (...words: string[]): Promise<string> => (await runBuiltCrm(env, ['lab', ...words])).stdout;
  const before = process.cwd();
  process.chdir(directory);
  t.teardown(() => lab('down').finally(() => process.chdir(before)));
  await lab('up', '--from', 'cluster.crm');
  await lab('sh', 'other', `cd / && crm cluster stop ${hostname()}`);
  t.same((await lab('status')).match(/^.*(?=: running)/gm), ['other']);
  t.same(['canary', 'host.log'].map(at).filter(existsSync), []);
});
