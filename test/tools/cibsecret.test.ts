import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { CibError } from '../../cib/result/error.js';
import { FileClient } from '../../lib/clients/cib/file.js';
import { withCall } from '../../lib/clients/cib/forced.js';
import { NO_DAEMONS } from '../../lib/command/daemons.js';
import { markedCommand } from '../../lib/hosts/login-shell.js';
import { cibsecret } from '../../tools/cibsecret/main.js';
import { runEmbedded } from '../../tools/embedded.js';
import type { PcsContext } from '../../tools/pcs/cli/context.js';
import { setupContext } from '../../tools/pcs/system/setup-context.js';
import { pairs, primitive, type Sections } from '../harness/cib.js';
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
    if (request.operation === 'patch') throw new CibError('ECANCELED');
    return file.call(request);
  });
  const embedder = { ...NO_DAEMONS, env: world, now: () => new Date(), cib: async () => declining };
  t.not((await runEmbedded(embedder, 'cibsecret', ['set', 'bare', 'pin', 's3'])).status, 0);
  t.ok(existsSync(join(secrets, 'bare')), 'it had been written');
  t.notOk(existsSync(join(secrets, 'bare', 'pin')));
});

t.test('a secret is set, found damaged, and deleted', async (t) => {
  t.same(await run('set bare key s3'), done);
  t.match(cib.text, '<nvpair id="bare-instance_attributes-key" name="key" value="lrm://"/>');
  t.same(await run(['set', 'bare', 'key'], 'from stdin\n'), done);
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

t.test('other nodes get a copy', async (t) => {
  cib.reset({ ...SECTIONS, nodes: '<node id="1" uname="up"/><node id="2" uname="down"/>' });
  const bin = join(cib.directory, 'bin');
  const log = join(cib.directory, 'log');
  const program = (name: string, body: string) => {
    writeFileSync(join(bin, name), `#!/bin/sh\n${body}\n`);
    chmodSync(join(bin, name), 0o755);
  };
  mkdirSync(bin);
  const file = join(secrets, 'bare', 'key');
  t.match(await run('set bare key s5'), { code: 5, stderr: 'Please install ssh\n' });
  t.notMatch(cib.text, 'bare-instance_attributes-key', 'nothing is done by halves');

  // The peer shares this machine's files, so it runs an empty script instead.
  const succeed = `exec ${markedCommand('', [])}`;
  program('ssh', `case $* in *' down '*) exit 255;; esac; printf '%s\\n' "$*" >> ${log}; ${succeed}`);
  program('sh', 'PATH=/usr/bin:/bin exec /bin/sh "$@"');
  const banned = 'Banned bare from down until `cibsecret sync` updates the secret';
  t.same(await run('set bare key s5'), {
    ...done,
    stdout: `Node down is down - you'll need to update it with \`cibsecret sync\` later\n${banned}\nSyncing ${file} to up ...\n`,
  });
  t.match(readFileSync(log, 'utf8'), `set-secret ${secrets} bare key'`, 'one command changes both files');
  t.notMatch(readFileSync(log, 'utf8'), /StrictHostKeyChecking=no|\bs5\b/);
  writeFileSync(log, '');
  t.match(await run('sync'), { code: 0, stdout: `Syncing ${secrets} to up ...\n` });
  t.match(readFileSync(log, 'utf8'), `unpack ${secrets}'`);
  t.match(await run('--no-cib sync'), { code: 0, stdout: `Syncing ${secrets} to up ...\n` });

  const ban = '<rsc_location id="cibsecret-outdated-bare-on-down" rsc="bare" node="down" score="-INFINITY"/>';
  const record = '<outdated_secret id="bare:down" resource="bare" node="down"/>';
  t.match(cib.text, record, 'a secret that is new here may have an older copy there');
  t.notMatch((await run('set bare key s5')).stdout, 'Banned', 'an unchanged secret leaves no outdated copy');
  t.match(await run('set bare key s6'), { code: 0, stdout: /Banned bare from down until `cibsecret sync`/ });
  t.match(cib.text, ban, 'the node that keeps the old secret may not run the resource');
  t.equal(cib.text.split('<rsc_location').length, 2);
  await run('sync');
  t.match(cib.text, ban, 'while it is down');
  program('ssh', `printf '%s\\n' "$*" >> ${log}; ${succeed}`);
  t.match(await run('sync'), { code: 0, stdout: /\.\.\.\nRemoved the ban of bare from down\n$/ });
  t.notMatch(cib.text, /rsc_location|outdated_secret/);

  const saved = readFileSync(file);
  rmSync(file);
  t.match(await run('sync'), { code: 0 }, 'no node has that secret');
  program('ssh', `case $* in *lacks-secret*) exec ${markedCommand('exit 1', [])};; esac; ${succeed}`);
  t.match(await run('sync'), { code: 1, stderr: /this node lacks the secret key of bare, which up has/ });
  writeFileSync(file, saved);
  program('ssh', `printf '%s\\n' "$*" >> ${log}; ${succeed}`);

  const env = { ...world, CRM_CONFIG_FILE: join(cib.directory, 'crm.conf') };
  writeFileSync(env.CRM_CONFIG_FILE, '[core]\nhosts = alice@up\n');
  const ofPcs = await setupContext({ env, world: { terminal: false } } as unknown as PcsContext).runner();
  for (const connect of [() => run('sync', '', env), () => ofPcs.run('up', ['true'])]) {
    writeFileSync(log, '');
    await connect();
    const login = `-- alice@up ${process.getuid?.() === 0 ? 'sudo' : 'sh'} `;
    t.match(readFileSync(log, 'utf8'), login, 'core.hosts names the user, and only root gets sudo');
  }

  // A node name must not inject options into root's ssh.
  const evil = '-oProxyCommand=reboot';
  cib.reset({ ...SECTIONS, nodes: `<node id="1" uname="up"/><node id="3" uname="${evil}"/>` });
  writeFileSync(log, '');
  t.match(await run('sync'), { code: 0, stdout: `Node ${evil} is down` });
  t.notMatch(readFileSync(log, 'utf8'), 'Proxy');

  program('ssh', 'echo no route >&2; exit 255');
  const status = '<node_state id="1" uname="up" in_ccm="true" crmd="online" join="member" expected="member"/>';
  cib.reset({ ...SECTIONS, nodes: '<node id="1" uname="up"/>', status });
  t.match(await run('delete bare key'), { code: 1, stderr: /no route\nup is online/ });
  t.ok(existsSync(file));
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

t.test('the node that has missed a change does not spread its old secret', async (t) => {
  const ban = `<rsc_location id="cibsecret-outdated-bare-on-me" rsc="bare" node="${hostname()}" score="-INFINITY"/>`;
  cib.reset({ ...SECTIONS, nodes: `<node id="1" uname="up"/><node id="2" uname="${hostname()}"/>`, constraints: ban });
  t.match(await run('sync'), { code: 1, stdout: /^$/, stderr: /missed a change.*cibsecret-outdated-bare-on-me/s });
  const status = `<outdated_secret id="bare:me" resource="bare" node="${hostname()}"/>`;
  cib.reset({ ...SECTIONS, nodes: `<node id="1" uname="up"/><node id="2" uname="${hostname()}"/>`, status });
  t.match(await run('sync'), { code: 1, stderr: /missed a change.*<outdated_secret id="bare:me"/s }, 'without its ban');
});

t.test('without quorum, a secret changes although no ban can be added', async (t) => {
  const resources = primitive('bare', pairs('instance_attributes', 'p', { key: 'lrm://' }));
  cib.reset({ resources, nodes: '<node id="1" uname="down"/>' });
  await run('--no-cib set bare key old');
  writeFileSync(join(cib.directory, 'bin', 'ssh'), '#!/bin/sh\nexit 255\n');
  const withoutQuorum: typeof cibsecret = {
    ...cibsecret,
    async run(args, context) {
      const client = await context.cib();
      const call: typeof client.call = (request) =>
        request.operation === 'query' ? client.call(request) : Promise.reject(new CibError('no_quorum'));
      return cibsecret.run(args, { ...context, cib: async () => ({ ...client, call }) });
    },
  };
  const result = await cib.run(withoutQuorum, 'set bare key new', { env: world });
  t.match(result, { code: 0, stderr: /^warning: cannot ban bare from down without quorum/ });
  t.same(await run('get bare key'), { ...done, stdout: 'new\n' });
});
