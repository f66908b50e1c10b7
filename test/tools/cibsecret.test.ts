import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CibError } from '../../cib/result/error.js';
import { FileClient } from '../../lib/clients/cib/file.js';
import { withCall } from '../../lib/clients/cib/forced.js';
import { NO_DAEMONS } from '../../lib/command/daemons.js';
import { cibsecret } from '../../tools/cibsecret/main.js';
import { runEmbedded } from '../../tools/embedded.js';
import type { Sections } from '../harness/cib.js';
import { CibFile } from '../harness/cib-file.js';

const SECTIONS: Sections = {
  resources:
    '<primitive id="fence" class="stonith" type="fence_x"><instance_attributes id="ia">' +
    '<nvpair id="ia-passwd" name="passwd" value="open sesame"/></instance_attributes></primitive>' +
    '<primitive id="bare" class="ocf" provider="heartbeat" type="Dummy"/>',
};
const cib = new CibFile(SECTIONS);
t.teardown(() => cib.remove());
const secrets = join(cib.directory, 'secrets');
const world = { PCMK_secrets_dir: secrets, PATH: join(cib.directory, 'bin') };
const run = (line: string | string[], stdin = '', env = world) => cib.run(cibsecret, line, { env, stdin });
const done = { code: 0, stdout: '', stderr: '' };

t.test('stash and unstash', async (t) => {
  t.match(await run('get fence passwd'), { code: 78, stderr: /not set as secret, nothing to check\n$/ });
  t.same(await run('stash fence passwd'), done);
  t.match(cib.text, '<nvpair id="ia-passwd" name="passwd" value="lrm://"/>');
  const file = join(secrets, 'fence', 'passwd');
  t.equal(readFileSync(file, 'utf8'), 'open sesame\n');
  t.equal(statSync(file).mode & 0o777, 0o600);
  t.equal(statSync(`${file}.sign`).mode & 0o777, 0o600);
  t.equal(statSync(join(secrets, 'fence')).mode & 0o777, 0o700);
  t.equal(readFileSync(`${file}.sign`, 'utf8'), '54ef36ec71201fdf9d1423fd26f97f6b\n');

  t.same(await run('check fence passwd'), done);
  t.same(await run('get fence passwd'), { ...done, stdout: 'open sesame\n' });
  t.match(await run('stash fence passwd'), { code: 108, stderr: /already set as secret\n$/ });
  t.same(await run('unstash fence passwd'), done);
  t.match(cib.text, 'value="open sesame"');
  t.notOk(existsSync(file));
  t.match(await run('unstash fence passwd'), { code: 105, stderr: /^Nothing to unstash/ });
});

t.test('a secret whose change of the CIB is declined is not stored', async (t) => {
  const file = await FileClient.open('file', cib.path, { program: 'test' });
  const declining = withCall(file, async (request) => {
    if (request.operation === 'patch') {
      t.ok(existsSync(join(secrets, 'bare', 'pin')), 'it comes before its placeholder');
      throw new CibError('ECANCELED');
    }
    return file.call(request);
  });
  const embedder = { ...NO_DAEMONS, env: world, now: () => new Date(), cib: async () => declining };
  t.not((await runEmbedded(embedder, 'cibsecret', ['set', 'bare', 'pin', 's3'])).status, 0);
  t.notOk(existsSync(join(secrets, 'bare', 'pin')));
});

t.test('a secret is set, found damaged, and deleted', async (t) => {
  t.same(await run('set bare key s3'), done);
  t.match(cib.text, '<nvpair id="bare-instance_attributes-key" name="key" value="lrm://"/>');
  t.match(await run(['set', 'bare', 'key'], 'from stdin\n'), { code: 0, stdout: /bare is not restarted/ });
  t.same(await run('get bare key'), { ...done, stdout: 'from stdin\n' });
  writeFileSync(join(secrets, 'bare', 'key'), 'other\n');
  t.match(await run('check bare key'), { code: 104, stderr: 'Checksum mismatch for resource bare parameter key\n' });
  t.match(await run('get bare key'), { code: 104, stdout: '' });
  writeFileSync(join(secrets, 'bare', 'key'), 'p\u00e4ss\n', 'latin1');
  t.match(await run('check bare key'), { code: 104, stderr: /^Invalid secret for .* key: it is not UTF-8/ });
  t.same(await run('delete bare key'), done);
  t.notMatch(cib.text, 'bare-instance_attributes-key');
  t.match(await run('set fence passwd else'), { code: 78, stderr: /^CIB value <\*{6}> different/ });
  t.match(await run('set nothing key s3'), { code: 105, stderr: "Resource 'nothing' not found\n" });
});

t.test('without the CIB', async (t) => {
  const before = cib.text;
  t.same(await run('-C set bare key s4'), done);
  t.same(await run('--no-cib get bare key'), { ...done, stdout: 's4\n' });
  t.match(await run('-C stash bare key'), { code: 64, stderr: 'No access to Pacemaker, stash not supported\n' });
  t.match(await run('-C check bare nothing'), {
    code: 105,
    stderr: 'No checksum for resource bare parameter nothing\n',
  });
  t.equal(cib.text, before);
});

t.test('usage errors', async (t) => {
  const subcommands = 'check, delete, get, set, stash, sync, unstash';
  const cases: [string, RegExp | string][] = [
    ['', /^cibsecret: Must specify a command option\n\nUsage:/],
    ['steal', `cibsecret: Invalid subcommand given; valid subcommands: ${subcommands}\n`],
    ['constructor', `cibsecret: Invalid subcommand given; valid subcommands: ${subcommands}\n`],
    ['get bare', 'cibsecret: Usage: get <resource-id> <resource-parameter>\n'],
    ['sync now', 'cibsecret: Usage: sync\n'],
    ['get ../x y', 'cibsecret: Invalid name of the resource: it must be usable as a file name\n'],
    ['get bare ..', 'cibsecret: Invalid name of the parameter: it must be usable as a file name\n'],
  ];
  for (const [line, stderr] of cases) t.match(await run(line), { code: 64, stdout: '', stderr }, line);
});

t.test('the files do not change where the cluster would not see that', async (t) => {
  const node = t.testdir({ cib: { 'secrets-0': '' } });
  const env = { ...world, METRONOME_DIR: node };
  t.match(await run('-C set bare key s5', '', env), { code: 102, stderr: /without the running cluster/ });
  const file = await FileClient.open('shadow', cib.path, { program: 'test' });
  const embedder = { ...NO_DAEMONS, env: world, now: () => new Date(), cib: async () => file };
  for (const line of ['set bare key s5', 'unstash bare key', 'delete bare key'])
    t.match(await runEmbedded(embedder, 'cibsecret', line.split(' ')), { status: 102, errorOutput: /shadow copy/ });
  t.same(await run('-C get bare key'), { ...done, stdout: 's4\n' });
});
