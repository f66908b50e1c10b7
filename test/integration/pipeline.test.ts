/** What examples/pipeline.sh runs on the node. test/system/pipeline.test.ts has real hosts. */
import { spawnSync } from 'node:child_process';
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CHECKOUT } from '../harness/examples.js';

const cwd = t.testdir({
  bin: {
    // Like OpenSSH, it hands one string to the login's shell.
    ssh: '#!/bin/sh\nshift 5\nexec sh -c "$*"',
    crm: '#!/bin/sh\nprintf "<%s>" "$@"',
    git: '#!/bin/sh\nexit 128',
  },
  conf: { 'a.crm': '', 'b.crm': '' },
  "it's;$HOME.crm": '',
  'site.env': '',
});
for (const name of ['ssh', 'crm', 'git']) chmodSync(join(cwd, 'bin', name), 0o755);

function pipeline(args: readonly string[], variables: Readonly<Record<string, string>>) {
  const env = { PATH: `${cwd}/bin:${process.env['PATH']}`, NODE: 'node1', ...variables };
  const { status, stdout } = spawnSync(join(CHECKOUT, 'examples/pipeline.sh'), args, { cwd, env, encoding: 'utf8' });
  return { status, stdout };
}

for (const [variables, words] of [
  [{}, '<conf>'],
  [{ CONF: 'conf\n' }, '<conf>'],
  [{ CONF: 'conf/a.crm\nconf/b.crm' }, '<conf/a.crm><conf/b.crm>'],
  [{ CONF: 'conf/*.crm' }, '<conf/a.crm><conf/b.crm>'],
  [{ CONF: "it's;$HOME.crm" }, "<it's;$HOME.crm>"],
  [{ VARS: '\nsite.env\n' }, '<--vars><site.env><conf>'],
] as const)
  t.test(`a plan is one command with ${JSON.stringify(variables)}`, async (t) => {
    t.same(pipeline(['plan'], variables), {
      status: 0,
      stdout: `<configure><apply><--plan><--keep-operations>${words}`,
    });
  });

t.test('each value of a deploy is one word, even if it is empty', async (t) => {
  t.same(pipeline(['deploy', '12\n34'], { SOAK: '1 min' }), {
    status: 0,
    stdout:
      '<configure><apply><--if-plan><12\n34><--rollback-on-failure><--queue><--soak><1 min><--comment><>' +
      '<--keep-operations><conf>',
  });
});

for (const variables of [{ CONF: join(cwd, 'conf') }, { CONF: 'conf/../conf' }, { VARS: join(cwd, 'site.env') }])
  t.test(`the node never reads a file of its own for ${Object.keys(variables)}`, async (t) => {
    t.same(pipeline(['plan'], variables), { status: 64, stdout: '' });
  });
