/** Booth configurations: sites, arbitrators and tickets. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CibFile } from '../../harness/cib-file.js';
import { pcs } from '../../harness/pcs.js';

const directory = t.testdir({});
const config = join(directory, 'booth.conf');
const key = join(directory, 'booth.key');
const BEFORE = 'site = 10.0.0.1\nsite = 10.0.0.2\narbitrator = 10.0.0.3\nticket = "A"\n  expire = 10\n';
t.beforeEach(() => writeFileSync(config, BEFORE));

const CASES: Readonly<Record<string, readonly [stderr: string, config?: string]>> = {
  'setup sites 10.0.0.1 10.0.0.2 arbitrators 10.0.0.3': [
    '',
    `authfile = ${key}\nsite = 10.0.0.1\nsite = 10.0.0.2\narbitrator = 10.0.0.3\n`,
  ],
  'setup sites 10.0.0.1 arbitrators 10.0.0.3': [
    "Error: lack of sites for booth configuration (need 2 at least): sites '10.0.0.1'\nError: odd number of peers is required (entered 2 peers)\n",
  ],
  'ticket add B timeout=5 mode=MANUAL': ['', `${BEFORE}ticket = "B"\n  mode = manual\n  timeout = 5\n`],
  'ticket add A': ["Error: booth ticket name 'A' already exists in configuration\n"],
  'ticket add B site=x --force': ["Error: invalid booth ticket option 'site'"],
  'ticket remove A': ['', BEFORE.slice(0, BEFORE.indexOf('ticket'))],
  'ticket remove B': ["Error: booth ticket name 'B' does not exist\n"],
};

for (const [line, [stderr, after]] of Object.entries(CASES)) {
  t.test(`pcs booth ${line}`, async (t) => {
    const ran = await pcs(`booth ${line} --booth-conf=${config} --booth-key=${key}`);
    t.ok(ran.stderr.startsWith(stderr), ran.stderr);
    t.equal(ran.code, after === undefined ? 1 : 0);
    t.equal(readFileSync(config, 'utf8'), after ?? BEFORE);
  });
}

/** Commands for booth's cluster resources, run in this order. */
const STEPS: readonly (readonly [line: string, ids: readonly string[], says?: string])[] = [
  ['create ip 10.0.0.9', ['booth-booth-group', 'booth-booth-ip', 'booth-booth-service']],
  [
    'create ip 10.0.0.9',
    ['booth-booth-group', 'booth-booth-ip', 'booth-booth-service'],
    "Error: booth instance 'booth' is already created as cluster resource\n",
  ],
  ['remove', [], 'Warning: Resources are not going to be stopped'],
  ['delete', [], "Error: booth instance 'booth' not found in cib\n"],
];

t.test('a cluster runs booth', async (t) => {
  const cib = new CibFile({});
  t.teardown(() => cib.remove());
  for (const [line, ids, says = ''] of STEPS) {
    const env = { PCS_SETTINGS_booth_config_dir: directory };
    const { code, stderr } = await cib.pcs(`booth ${line} --force`, { env });
    t.equal(code, says.startsWith('Error') ? 1 : 0, stderr);
    t.ok(stderr.includes(says), stderr);
    t.same(
      [...cib.text.matchAll(/<(?:group|primitive) id="([^"]+)"/g)].map(([, id]) => id),
      ids,
    );
  }
});

t.test('the files of an instance are removed, unless it runs', async (t) => {
  const programs = t.testdir({});
  const env = { PATH: programs, PCS_SETTINGS_booth_config_dir: directory, PCS_SETTINGS_cib_dir: programs };
  writeFileSync(config, `authfile = ${key}\n${BEFORE}`);
  writeFileSync(key, 'key');
  writeFileSync(join(programs, 'test'), '#!/bin/sh\n', { mode: 0o755 });
  const states = (booth: string) =>
    `#!/bin/sh\necho LoadState=loaded\ncase "$*" in *booth@*) echo ActiveState=${booth};; esac\n`;
  writeFileSync(join(programs, 'systemctl'), states('active'), { mode: 0o755 });
  t.match(await pcs('booth destroy', { env }), {
    code: 1,
    stderr: /'booth' is used - it is running in service manager/,
  });
  t.ok(existsSync(config));
  writeFileSync(join(programs, 'systemctl'), states('inactive'), { mode: 0o755 });
  t.match(await pcs('booth destroy', { env }), { code: 0, stderr: '' });
  t.same([existsSync(config), existsSync(key)], [false, false]);
});

t.test('on a node of a site that does not run booth itself', async (t) => {
  const programs = t.testdir({});
  const script = '#!/bin/sh\ncase $1 in status) exit 7;; grant) echo "$*"; exit 1;; *) echo "$1";; esac\n';
  writeFileSync(join(programs, 'booth'), script, { mode: 0o755 });
  const owners = Object.entries({ A: 'booth', gone: 'booth', foreign: 'other' });
  const states = owners.map(([id, owner]) => `<ticket_state id="${id}" booth-cfg-name="${owner}"/>`);
  const cib = new CibFile({ status: `<tickets>${states.join('')}</tickets>` });
  t.teardown(() => cib.remove());
  const settings = { PCS_SETTINGS_booth_config_dir: directory };
  const booth = (line: string) => pcs(`booth ${line}`, { env: { ...settings, PATH: programs, CIB_file: cib.path } });

  t.match(await booth('status'), { code: 0, stdout: /TICKETS:\nlist\s+PEERS:\npeers/ });
  t.match(await booth('ticket grant A'), { code: 1, stderr: /cannot determine local site ip/ });
  await cib.pcs('booth create ip 10.0.0.2 --force', { env: settings });
  t.match(await booth('ticket grant A'), { stderr: /reason: grant -s 10.0.0.2 -c booth A/ });
  t.match(await booth('ticket grant A 10.0.0.1 --name=other'), { stderr: /reason: grant -s 10.0.0.1 -c other A/ });
  t.match(await booth('ticket cleanup'), { code: 0 });
  t.same(cib.text.match(/(?<=ticket_state id=")\w+/g), ['A', 'foreign']);

  writeFileSync(join(directory, 'other.conf'), BEFORE);
  t.match(await booth('ticket cleanup --name=other'), { code: 0 });
  t.notMatch(cib.text, 'foreign');
  await cib.pcs('booth create ip 10.0.0.3 --force --name=other', { env: settings });
  const env = { ...settings, CIB_file: cib.path, PCS_SETTINGS_crm_resource_exec: '/bin/true' };
  t.match(await pcs('booth restart --name=other --force --debug', { env }), {
    code: 0,
    stderr: /--restart --resource booth-other-service/,
  });
  t.match(await booth('delete --name=other --no-stop --future'), { code: 0 });
  t.same(cib.text.match(/booth-\w+-group/g), ['booth-booth-group']);
});

t.test('a ticket of an installed configuration gets an acquire-after', async (t) => {
  const cib = new CibFile({
    resources:
      '<primitive id="db" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="db-stop" name="stop" interval="0" timeout="300s"/></operations></primitive>',
  });
  t.teardown(() => cib.remove());
  const added = async (options: string, CIB_file: string, before = BEFORE) => {
    writeFileSync(config, before);
    const env = { PCS_SETTINGS_booth_config_dir: directory, CIB_file };
    const { code, stderr } = await pcs(`booth ticket add B ${options}`.trim(), { env });
    t.equal(code, 0, stderr);
    return readFileSync(config, 'utf8').slice(before.length).replace('ticket = "B"\n', '') + stderr;
  };
  t.match(await added('expire=9', cib.path), /^ {2}acquire-after = 360\n {2}expire = 9\n.*after 360s/);
  t.match(await added('', join(directory, 'absent.xml')), /^ {2}acquire-after = 80\nWarning: .*default timeouts/);
  t.equal(await added('acquire-after=0', cib.path), '  acquire-after = 0\n');
  t.equal(await added('mode=Manual', cib.path), '  mode = manual\n');
  const inheriting = (seconds: number) => `${BEFORE}ticket = "__defaults__"\n  acquire-after = ${seconds}\n`;
  t.equal(await added('', cib.path, inheriting(600)), '');
  t.match(await added('', cib.path, inheriting(60)), /^ {2}acquire-after = 360\n/);
});

t.test('a resource may name its instance as booth does', async (t) => {
  for (const [parameter, isFound] of [
    ['booth', true],
    ['booth.conf', true],
    [undefined, true],
    ['other', false],
  ] as const) {
    const pair = `<instance_attributes id="p"><nvpair id="c" name="config" value="${parameter}"/></instance_attributes>`;
    const cib = new CibFile({
      resources: `<primitive id="site" class="ocf" provider="pacemaker" type="booth-site">${parameter ? pair : ''}</primitive>`,
    });
    t.teardown(() => cib.remove());
    const { stderr } = await pcs('booth remove', {
      env: { PCS_SETTINGS_booth_config_dir: directory, CIB_file: cib.path },
    });
    t.equal(!stderr.includes('not found in cib'), isFound, String(parameter));
  }
});
