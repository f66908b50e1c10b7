/** Editing in an external editor, and concurrent changes to the CIB. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DaemonProcess } from '../../../../daemon/cib/process.js';
import type { Terminal } from '../../../../harness/pty.js';
import { CONFIGURE, ENTER, type Person, PROMPT, scene } from './person.js';

/**
 * An editor that does to its file, at each call, what the next of these lines says; it notes how it
 * was called.
 */
function editorOf(person: Person, ...steps: readonly string[]): string {
  const file = join(person.home, 'nano');
  const cases = steps.map((step, at) => `${at + 1}) ${step};;`).join('\n');
  const script = `#!/bin/sh
echo "$*" >> ${person.home}/calls
for file; do :; done
case $(wc -l < ${person.home}/calls) in
${cases}
esac
`;
  writeFileSync(file, script, { mode: 0o755 });
  return file;
}

const calls = (person: Person): string[] => readFileSync(join(person.home, 'calls'), 'utf8').trim().split('\n');
const change = (what: string): string => `sed -i '${what}' "$file"`;

scene('edits take effect on commit', async (t, person) => {
  const editor = editorOf(person, change('s/10.0.0.1/10.9.9.9/'));
  const before = person.saved;
  const terminal = await person.begin({ env: { EDITOR: editor } });
  await terminal.dialogue([`configure${ENTER}`, CONFIGURE], [`edit vip${ENTER}`, CONFIGURE]);
  t.equal(person.saved, before);
  await terminal.dialogue([`commit${ENTER}`, CONFIGURE]);
  t.match(person.saved, 'value="10.9.9.9"');
});

scene('the editor reopens at the faulty line', async (t, person) => {
  const editor = editorOf(person, change('2s/10.0.0.1/"10/'), `cp "$file" "$HOME/seen"; ${change('2s/"10/10.0.0.2/')}`);
  const terminal = await person.begin({ env: { EDITOR: editor } });
  await terminal.dialogue(
    [`configure${ENTER}`, CONFIGURE],
    [`edit vip${ENTER}`, /ERROR: .*\n.*Edit or discard changes.*\? $/s],
    [`y${ENTER}`, CONFIGURE],
  );
  const [first = '', second = '', ...more] = calls(person);
  t.same(more, []);
  t.notMatch(first, /^\+/);
  t.match(second, /^\+2 \//);
  t.match(readFileSync(join(person.home, 'seen'), 'utf8'), /ip="10 \\\n#>> ERROR: \S/, 'with the message below it');
  const shown = await terminal.dialogue([`show vip${ENTER}`, /monitor.*configure# $/s]);
  t.match(shown, 'params ip=10.0.0.2');
  t.notMatch(shown, '>>');
});

scene('discarding an edit changes nothing', async (t, person) => {
  const editor = editorOf(person, change('1s/.*/nonsense words/'));
  const before = person.saved;
  const terminal = await person.begin({ env: { EDITOR: editor } });
  await terminal.dialogue(
    [`configure${ENTER}`, CONFIGURE],
    [`edit vip${ENTER}`, /ERROR: .*\? $/s],
    [`n${ENTER}`, CONFIGURE],
  );
  t.match(await terminal.dialogue([`show changed${ENTER}`, CONFIGURE]), /show changed\n.*configure# $/);
  await terminal.dialogue([`quit${ENTER}`, /bye$/]);
  t.equal(person.saved, before);
});

scene('XML is edited, too, and an editor that fails changes nothing', async (t, person) => {
  const editor = editorOf(person, change('s/10.0.0.1/10.8.8.8/'), `${change('s/10.8/10.7/')}; exit 1`);
  const terminal = await person.begin({ env: { EDITOR: editor } });
  await terminal.dialogue(
    [`configure${ENTER}`, CONFIGURE],
    [`edit xml vip${ENTER}`, CONFIGURE],
    [`edit vip${ENTER}`, CONFIGURE],
  );
  t.match(await terminal.dialogue([`show vip${ENTER}`, /ip=.*configure# $/s]), 'params ip=10.8.8.8');
});

/** Change the CIB with a second, non-interactive `crm`. */
async function meanwhile(person: Person, line: string, env: Record<string, string> = {}): Promise<void> {
  const other = person.start({ args: ['-F', ...line.split(' ')], env });
  if ((await other.ended) !== 0) throw new Error(`${line}: ${other.everything}`);
}

scene('concurrent changes are merged', async (t, person) => {
  const terminal = await person.begin();
  await terminal.dialogue([`configure${ENTER}`, CONFIGURE], [`set vip.ip 10.0.0.7${ENTER}`, CONFIGURE]);
  await meanwhile(person, 'configure property batch-limit=3');
  await terminal.dialogue([`commit${ENTER}`, CONFIGURE]);
  t.match(person.saved, 'value="10.0.0.7"');
  t.match(person.saved, 'name="batch-limit" value="3"');
});

scene('a conflict is shown and resolved', async (t, person) => {
  const terminal = await person.begin();
  const conflict = async (mine: string, theirs: string) => {
    await terminal.dialogue([`set vip.ip ${mine}${ENTER}`, CONFIGURE]);
    await meanwhile(person, `configure set vip.ip ${theirs}`);
    const shown = await terminal.dialogue([`commit${ENTER}`, /Keep .*\? $/]);
    await terminal.dialogue([`abort${ENTER}`, /ERROR.*configure# $/s]);
    return shown;
  };
  await terminal.dialogue([`configure${ENTER}`, CONFIGURE]);
  t.match(
    await conflict('10.0.0.7', '10.0.0.8'),
    /attribute ip: was 10\.0\.0\.1, mine is 10\.0\.0\.7, theirs is 10\.0\.0\.8/,
  );
  t.match(person.saved, 'value="10.0.0.8"');
  await terminal.dialogue([`commit mine${ENTER}`, CONFIGURE]);
  t.match(person.saved, 'value="10.0.0.7"');
  t.match(await conflict('10.0.0.5', '10.0.0.6'), /was 10\.0\.0\.7, mine is 10\.0\.0\.5, theirs is 10\.0\.0\.6/);
  await terminal.dialogue([`commit theirs${ENTER}`, CONFIGURE]);
  t.match(person.saved, 'value="10.0.0.6"');
});

scene('a conflict is resolved in the editor', async (t, person) => {
  const editor = editorOf(person, `cp "$file" "$HOME/seen"; ${change('/^#/!s/10.0.0.7/10.0.0.9/')}`);
  const terminal = await person.begin({ env: { EDITOR: editor }, columns: 120 });
  await terminal.dialogue([`configure${ENTER}`, CONFIGURE], [`set vip.ip 10.0.0.7${ENTER}`, CONFIGURE]);
  await meanwhile(person, 'configure set vip.ip 10.0.0.8');
  await meanwhile(person, 'resource meta vip set priority 3');
  const shown = await terminal.dialogue([`commit${ENTER}`, /\(e\)dit, or \(a\)bort\? $/]);
  const versions = ['base', 'mine', 'theirs'].map(
    (version, at) => `${version} +primitive vip \\S+\\n +params ip=10.0.0.${[1, 7, 8][at]}\\n`,
  );
  t.match(shown, new RegExp(versions.join(' +')), 'all three versions, in crm syntax');
  t.match(shown, /mine discards their change: .* ip=10.0.0.8\nKeeping theirs discards your change: .* ip=10.0.0.7/);
  await terminal.dialogue([`e${ENTER}`, CONFIGURE]);
  t.match(readFileSync(join(person.home, 'seen'), 'utf8'), /^#>> +theirs .*^primitive vip .*ip=10.0.0.7/ms);
  t.match(person.saved, 'value="10.0.0.9"');
  t.match(person.saved, 'name="priority" value="3"', 'their other change stays');
  t.notMatch(person.saved, '<!--');
});

scene('an unconfirmed commit is rolled back, even after its shell exits', async (t, person) => {
  const directory = join(person.home, 'd');
  mkdirSync(directory);
  const daemon = await DaemonProcess.start(directory);
  t.teardown(() => daemon.kill('SIGTERM'));
  const env = { CIB_file: '', METRONOME_DIR: directory };
  const value = async (on: Terminal): Promise<string> =>
    on.dialogue([`configure get_property batch-limit${ENTER}`, /\n\d+\n.*# $/s]);

  const first = await person.begin({ env });
  await first.dialogue(
    [`configure property batch-limit=5${ENTER}`, PROMPT],
    [`configure${ENTER}`, CONFIGURE],
    [`property batch-limit=6${ENTER}`, CONFIGURE],
    [`commit confirm 5${ENTER}`, /rolled back in 5 minutes.*configure# $/s],
    [`confirm${ENTER}`, CONFIGURE],
    [`property batch-limit=7${ENTER}`, CONFIGURE],
    [`commit confirm 0.01${ENTER}`, /rolled back in 0\.6 seconds.*configure# $/s],
  );
  first.hangUp();
  const second = await person.begin({ env });
  // It takes half a second, in the daemon.
  let shown = await value(second);
  while (/^7$/m.test(shown)) shown = await value(second);
  t.match(shown, /^6$/m);
});

scene('the editor and the pager are shell commands', async (t, person) => {
  const env = {
    VISUAL: `sed -i 's/10.0.0.1/10.9.9.9/; s/a b/c/'`,
    PAGER: 'cat >/dev/null; echo "less $LESS"',
    LESS: '-i',
  };
  const terminal = await person.begin({ env, rows: 10 });
  await terminal.dialogue([`configure edit vip${ENTER}`, PROMPT], [`help configure${ENTER}`, 'less -R -i']);
  t.match(person.saved, 'value="10.9.9.9"');
});
