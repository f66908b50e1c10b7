/**
 * The fixtures were written by commit 6835ed9 (format 1) and release 0.1.0 (format 2), and copied before a checkpoint:
 * their last change is only in the journal. Never edit one; add a directory for a new format.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { chmodSync, cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { changedHosts, parseKnownHosts } from '../../../lib/clients/pcsd/known-hosts.js';
import { describeTimeline } from '../../../lib/history/timeline/describe.js';
import { LabLayout } from '../../../lib/lab/layout.js';
import { systemFiles } from '../../../lib/os/fs/files.js';
import { STORE_FORMAT } from '../../../lib/os/versions.js';
import { parseTokens } from '../../../lib/pcsd/access.js';
import { encodeSegmentHeader } from '../../../lib/store/record.js';
import { recover } from '../../../lib/store/recovery.js';
import { readStoredCib } from '../../../lib/store/stored.js';
import { checkDraftFormat, dropDraft, findDraft } from '../../../shell/drafts/draft.js';
import { DaemonProcess } from '../../daemon/cib/process.js';
import { repository } from '../../harness/repository.js';

const ROOT = repository(import.meta.dirname);
const LOCATION = '/run/metronome/cib';
const DRAFT = `crm/drafts/${createHash('sha256').update(LOCATION).digest('hex').slice(0, 16)}.json`;
const NEWER = new RegExp(`has format ${STORE_FORMAT + 1}, but this build reads formats up to ${STORE_FORMAT}`);

function copyOf(t: Test, format: number) {
  const directory = mkdtempSync(join(tmpdir(), 'store-'));
  t.teardown(() => rmSync(directory, { recursive: true }));
  const at = (path: string) => join(directory, path);
  cpSync(join(ROOT, 'test', 'golden', 'stores', `format-${format}`), directory, { recursive: true });
  cpSync(at('draft.json'), at(DRAFT));
  chmodSync(at('node1'), 0o700);
  const env = { METRONOME_DIR: at('node1'), CIB_shadow_dir: at('shadow'), XDG_STATE_HOME: directory, HOME: directory };
  return { at, env, read: (path: string) => readFileSync(at(path), 'utf8') };
}

for (let format = 1; format <= STORE_FORMAT; format++)
  t.test(`format ${format}: CIB, journal, shadow copy and draft`, async (t) => {
    const { at, env, read } = copyOf(t, format);
    t.notMatch(read('node1/cib/cib.xml'), 'journalled');
    const daemon = await DaemonProcess.start(at('node1'));
    t.teardown(() => daemon.kill('SIGKILL'));
    const crm = (line: string) =>
      spawnSync(join(ROOT, 'dist', 'bin', 'crm'), line.split(' '), {
        env: { ...process.env, ...env },
        encoding: 'utf8',
      }).stdout;
    t.match(crm('configure show'), /primitive web .*journalled="grüß & <ok>"/s);
    t.match(crm('cib log'), /stonith-enabled.*primitive web.*journalled/s);
    t.match(crm('-c staging configure show'), /primitive web .*shadowed=yes/s);
    t.same(findDraft(LOCATION, env)?.changed, ['drafted']);
    t.notMatch(daemon.log.join('\n'), /warning|error/);
  });

t.test("format 2: terms, events, lab and pcsd's files", async (t) => {
  const { at, read } = copyOf(t, 2);
  const { terms } = await recover(systemFiles(), at('node1/cib'), 'another boot', () => {});
  t.ok(terms.configurationTerm > 0 && terms.term >= terms.configurationTerm);
  const events = read('node1/log/events.jsonl')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  t.match(
    JSON.stringify(
      describeTimeline(new Map([['node1', events]]), [], {
        names: [],
        isDetailed: true,
        collected: new Date(2026, 11, 31),
        from: undefined,
        to: undefined,
      }),
    ),
    'web',
  );
  const lab = new LabLayout(at('.'));
  t.match(lab.settings, { nodes: ['node1', 'node2'], engine: 'embedded' });
  t.same(lab.unconfiguredAmong(lab.settings.nodes), []);
  const token = btoa('fixture');
  t.match(parseKnownHosts(read('pcsd/known-hosts')).known_hosts, { node1: { token } });
  t.match(parseTokens(read('pcsd/pcs_users.conf')), [{ token, username: 'hacluster' }]);
});

t.test('a newer format is refused untouched', async (t) => {
  const { at, env, read } = copyOf(t, STORE_FORMAT);
  const format = STORE_FORMAT + 1;
  const header = encodeSegmentHeader({ after: 999, boot: '', format });
  writeFileSync(at('node1/cib/journal-0000000000000999'), Buffer.concat([header, Buffer.from('unknown records')]));
  for (const file of [DRAFT, 'lab.json']) writeFileSync(at(file), JSON.stringify({ format }));
  const contents = () =>
    [DRAFT, 'lab.json', ...readdirSync(at('node1/cib')).map((name) => `node1/cib/${name}`)].map(read);
  const before = contents();
  await t.rejects(DaemonProcess.start(at('node1')), /exited with 1/);
  await t.rejects(readStoredCib(at('node1/cib')), NEWER);
  t.throws(() => checkDraftFormat(LOCATION, env), NEWER);
  dropDraft(LOCATION, env);
  t.throws(() => new LabLayout(at('.')).remove(), NEWER);
  t.throws(() => changedHosts(parseKnownHosts('{"format_version":2}'), {}, []), /has format 2/);
  t.same(contents(), before);
});
