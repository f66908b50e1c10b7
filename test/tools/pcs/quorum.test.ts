/** Quorum options and devices in a corosync.conf of their own. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CibFile } from '../../harness/cib-file.js';
import { pcs } from '../../harness/pcs.js';

const file = join(t.testdir({}), 'corosync.conf');
const node = (id: number): string =>
  `node {\n ring0_addr: 10.0.0.${id}\n name: n${id}\n nodeid: ${id}\n quorum_votes: 1\n}`;
const BEFORE = `# ours\ntotem {\n version: 2\n}\nnodelist {\n${node(1)}\n${node(2)}\n}\nquorum {\n provider: corosync_votequorum\n two_node: 1\n}\n`;
t.beforeEach(() => writeFileSync(file, BEFORE));

/** Lines of the quorum section, without its layout. */
const quorum = (): string =>
  (readFileSync(file, 'utf8').split(/^quorum \{$/m)[1] ?? '')
    .trimEnd()
    .slice(0, -1)
    .split(/\s*\n\s*/)
    .filter(Boolean)
    .join(' ');

const DEVICE = 'device add model net host=q algorithm=ffsplit';
const CASES: Readonly<Record<string, readonly [stderr: string, quorum?: string]>> = {
  'update wait_for_all=1': ['', 'provider: corosync_votequorum two_node: 1 wait_for_all: 1'],
  'update auto_tie_breaker=1': ['', 'provider: corosync_votequorum auto_tie_breaker: 1'],
  'update wait_for_all=2': ["Error: '2' is not a valid wait_for_all value, use '0', '1'"],
  'update last_man_standing_window=5': ['Error: If quorum option'],
  [DEVICE]: ['', 'provider: corosync_votequorum device { model: net votes: 1 net { algorithm: ffsplit host: q } }'],
  'device add model net host=q algorithm=lms heuristics mode=on exec_a=/bin/true': [
    '',
    'provider: corosync_votequorum device { model: net net { algorithm: lms host: q } heuristics { exec_a: /bin/true mode: on } }',
  ],
  'device add model disk --force': [
    "Warning: 'disk' is not a valid model value, use 'net'",
    'provider: corosync_votequorum device { model: disk }',
  ],
  'device add model net host=}x{ algorithm=lms --force': ['Error: host cannot contain {}\\n\\r characters'],
  'device remove': ['Error: no quorum device is defined in this cluster'],
};

for (const [line, [stderr, after]] of Object.entries(CASES)) {
  t.test(`pcs quorum ${line}`, async (t) => {
    const words = ['quorum', ...line.split(' '), '--corosync_conf', file];
    const ran = await pcs(words);
    t.ok(ran.stderr.startsWith(stderr), ran.stderr);
    t.equal(ran.code, after === undefined ? 1 : 0);
    if (after === undefined) t.equal(readFileSync(file, 'utf8'), BEFORE);
    else t.equal(quorum(), after);
  });
}

t.test('pcs quorum unblock', async (t) => {
  const cib = new CibFile({});
  t.teardown(() => cib.remove());
  const [cmap, admin, log] = ['cmap', 'admin', 'log'].map((name) => join(cib.directory, name)) as [
    string,
    string,
    string,
  ];
  const waiting = (state: number) =>
    writeFileSync(
      cmap,
      `#!/bin/sh\ncase "$1" in -g) echo "x (u8) = ${state}";; -s) echo "$*" >> ${log};; *) echo "runtime.members.1.status (str) = joined";; esac\n`,
      { mode: 0o755 },
    );
  writeFileSync(admin, `#!/bin/sh\necho "$*" >> ${log}\n`, { mode: 0o755 });
  const env = {
    CIB_file: cib.path,
    PCS_SETTINGS_corosync_conf_file: file,
    'PCS_SETTINGS_corosync-cmapctl_exec': cmap,
    PCS_SETTINGS_stonith_admin_exec: admin,
  };
  const before = cib.text;
  waiting(0);
  t.match(await pcs('quorum unblock --yes', { env }), { code: 1, stderr: /cluster is not waiting for nodes/ });
  waiting(1);
  t.match(await pcs('quorum unblock', { env }), {
    code: 1,
    stderr: /If node\(s\) 'n2' are not powered off .*use --yes/,
  });
  t.equal(cib.text, before);
  t.match(await pcs('quorum unblock --yes', { env }), {
    code: 0,
    stderr: /Quorum unblocked\nWaiting for nodes canceled\n$/,
  });
  t.equal(readFileSync(log, 'utf8'), '-C n2\n-s quorum.cancel_wait_for_all u8 1\n');
  t.notMatch(cib.text, 'startup-fencing');
  t.match(await pcs('quorum unblock --force', { env }), { code: 0, stderr: /deprecated.*Quorum unblocked/s });

  writeFileSync(log, '');
  writeFileSync(file, BEFORE.replace(/nodeid: \d/g, ''));
  t.match(await pcs('quorum unblock --yes', { env }), { code: 1, stderr: /member '1' has no nodeid/ });
  t.equal(readFileSync(log, 'utf8'), '', 'a member with a generated id is not confirmed as fenced');
});
