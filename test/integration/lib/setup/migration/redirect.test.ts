import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import type { Setup } from '../../../../../lib/hosts/setup.js';
import { redirectCommands, redirectionWarning, restoreCommands } from '../../../../../lib/setup/migration/redirect.js';

t.test('going back keeps a command that an rpm update has replaced', async (t) => {
  const directory = t.testdir({ theirs: { crm_mon: 'old', cibadmin: 'old' }, ours: {}, bin: {} });
  const [theirs, ours, bin] = ['theirs', 'ours', 'bin'].map((name) => join(directory, name)) as [
    string,
    string,
    string,
  ];
  for (const name of readdirSync(theirs)) writeFileSync(join(ours, name), 'ours', { mode: 0o755 });
  writeFileSync(join(bin, 'dpkg-divert'), '#!/bin/sh\n', { mode: 0o755 });
  const env = { PATH: `${bin}:${process.env['PATH']}` };
  const run = async (_: string, [name = '', ...args]: string[]) => spawnSync(name, args, { env, encoding: 'utf8' });
  const setup = { runner: { run } } as unknown as Setup;
  const commands = () => readdirSync(theirs).map((name) => `${name}: ${readFileSync(join(theirs, name), 'utf8')}`);

  await redirectCommands(setup, 'node', theirs, ours);
  t.has(commands(), ['cibadmin: ours', 'cibadmin.displaced: old', 'crm_mon: ours']);
  t.equal(await redirectionWarning(setup.runner, 'node', theirs), undefined);
  rmSync(join(theirs, 'crm_mon'));
  writeFileSync(join(theirs, 'crm_mon'), 'updated');
  t.match(await redirectionWarning(setup.runner, 'node', theirs), `replaced crm_mon in ${theirs} `);
  await restoreCommands(setup, 'node', theirs);
  t.same(commands(), ['cibadmin: old', 'crm_mon: updated']);
});
