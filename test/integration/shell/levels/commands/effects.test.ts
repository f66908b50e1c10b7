/** Laws over all commands: where an option stands makes no difference, and a command does only what it may. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { runLine } from '../../../../../shell/run.js';
import type { Session } from '../../../../../shell/session.js';
import { effectOfLine, targetOf } from '../../../../../shell/target.js';
import { nodes } from '../../../../shell/levels/cluster/nodes.js';
import { filesIn, prepared, ROWS } from './prepared.js';

const top = t.testdir();

const WRONG_PLAN = '--if-plan 000000000000';

/** These take the rest of the line for another program, or are no command. */
const TAKES_NO_OPTIONS = /^(lab sh|watch|configure _|(\w+ )?help\b)/;

/** One row of each command; if possible, one that changes something. */
const SAMPLE = [...new Set(ROWS.map(({ level, name }) => `${level.level} ${name}`))].flatMap((command) =>
  ROWS.filter(({ level, name }) => `${level.level} ${name}` === command)
    .toSorted((a, b) => Number(b.row.changes !== undefined) - Number(a.row.changes !== undefined))
    .slice(0, 1),
);

/** The line with the option between any two words, except inside XML, XPath or JSON, or before an option's value. */
function placements(line: string, option: string): string[] {
  const words = line.match(/[<[].*|(?:"[^"]*"|'[^']*'|\[[^\]]*\]|\S)+/g) ?? [];
  return [...words, ''].flatMap((_, at) =>
    words[at - 1]?.startsWith('-') && at < words.length ? [] : words.toSpliced(at, 0, option).join(' '),
  );
}

/** An error may quote the line. */
async function outcome(session: Session, output: () => string, line: string) {
  const stack = [...session.stack];
  const { status } = await runLine(session, line);
  session.stack.splice(0, Infinity, ...stack);
  return { status, printed: output().replace(/ parsing '.*/g, '') };
}

t.test('a dry run changes no file, wherever it stands and however it is written', async (t) => {
  for (const { level, row } of SAMPLE) {
    const { session, directory, line, output } = await prepared(top, level, row);
    if (TAKES_NO_OPTIONS.test(line) || session.stack.length > 1 || session.openWorkspace?.isChanged) continue;
    const before = filesIn(directory);
    const [first = '', ...others] = placements(line, '--dry-run');
    const expected = await outcome(session, output, first);
    for (const other of [...others, `${line} --dry-r`, `--dry ${line}`])
      t.same(await outcome(session, output, other), expected, other);
    t.same(filesIn(directory), before, `${line} changes no file`);
  }
});

t.test('a wrong plan id changes neither the CIB nor corosync.conf', async (t) => {
  let refused = 0;
  for (const { level, row } of SAMPLE) {
    const { session, directory, line, output } = await prepared(top, level, row);
    if (TAKES_NO_OPTIONS.test(line) || session.stack.length > 1 || session.openWorkspace?.isChanged) continue;
    const guarded = () => filesIn(directory).filter(([name]) => name === 'cib.xml' || name === 'corosync.conf');
    const before = guarded();
    const all = placements(line, WRONG_PLAN);
    for (const each of [all[0] ?? '', all.at(-1) ?? '', `${line} --if=000000000000`]) {
      const { status, printed } = await outcome(session, output, each);
      t.same(guarded(), before, `${each}: ${printed}`);
      refused += Number(status !== 0 && printed.includes('--if-plan'));
    }
  }
  t.ok(refused > 200, `${refused} lines were refused`);
});

t.test('a command that reports changes no file, and one that claims so wrongly fails', async (t) => {
  const counts = { reporting: 0, lying: 0 };
  for (const { level, row } of SAMPLE) {
    const { session, directory, line, run, saved, original } = await prepared(top, level, row);
    const target = await targetOf(session.level, line);
    const { command } = target;
    if (!command || session.openWorkspace?.isChanged || saved() !== original) continue;
    const declared = command.effect;
    if (['reads', 'inspects'].includes(effectOfLine(session, target) ?? '')) {
      const before = filesIn(directory);
      await run(line);
      t.same(filesIn(directory), before, line);
      counts.reporting++;
    } else if (row.changes?.length && !/^(script|cibstatus)/.test(line)) {
      Object.assign(command, { effect: 'reads' });
      const ok = await run(line).finally(() => Object.assign(command, { effect: declared }));
      t.same({ ok, cib: saved() }, { ok: false, cib: original }, `${line}, declared to read`);
      counts.lying++;
    }
  }
  t.ok(counts.reporting > 50 && counts.lying > 40, JSON.stringify(counts));
});

const HOST_LINES = [
  'cluster stop --all',
  'cluster restart beta',
  'cluster enable --all',
  'cluster disable --now beta',
  'cluster run "touch /tmp/a" beta',
  'cluster health --fi',
  'corosync push',
  'corosync reload',
  'corosync set totem.token 9000',
];

const CHANGES_A_HOST = /systemctl (start|stop|restart|enable|disable)|corosync-cfgtool -R|touch |^\w+: (write|copy)/;

t.test('a dry run or a safeguard leaves the hosts alone', async (t) => {
  const directory = t.testdir();
  const { step, conf } = nodes(directory, { options: { force: true } });
  await step('cluster start --all');
  const before = readFileSync(conf, 'utf8');
  const changes = async (line: string) => (await step(line)).log.filter((each) => CHANGES_A_HOST.test(each));
  for (const line of HOST_LINES)
    for (const option of ['--dry-run', WRONG_PLAN, '--no-int', '--rollback-on-failure'])
      for (const each of placements(line, option)) t.same(await changes(each), [], each);
  t.equal(readFileSync(join(directory, 'corosync.conf'), 'utf8'), before);
  for (const line of ['cluster enable --all', 'cluster stop --all']) t.not((await changes(line)).length, 0, line);
});
