/** Every command reads times and durations alike. */
import t from 'tap';
import type { OptionRow } from '../../../shell/grammar/options.js';
import { isLevel, type Level } from '../../../shell/level.js';
import { bench, ROOT, SMALL } from '../harness.js';

/** A Sunday. */
const NOW = new Date(2019, 2, 24, 12);
const local = (day: number, hour: number, minute = 0): number => new Date(2019, 2, day, hour, minute).getTime();

interface TimeOption {
  readonly command: string;
  readonly flag: string;
  readonly row: OptionRow;
}

async function timeOptions(level: Level, path: readonly string[] = []): Promise<TimeOption[]> {
  const found: TimeOption[] = [];
  for (const entry of level.entries) {
    if (isLevel(entry)) {
      if (path.length === 0) found.push(...(await timeOptions(await entry.load(), [entry.name])));
      continue;
    }
    for (const row of Object.values(entry.grammar.options ?? {})) {
      const flag = row.flags.at(-1) as string;
      if (/TIME|DURATION|SECONDS|MINUTES/.test(row.value ?? '') || /^--(timeout|since|until|at)$/.test(flag))
        found.push({ command: [...path, entry.name].join(' '), flag, row });
    }
  }
  return found;
}

const OPTIONS = await timeOptions(ROOT);
const DURATIONS = {
  '5min': 300_000,
  '5m': 300_000,
  '1h': 3_600_000,
  '1h30m': 5_400_000,
  '90s': 90_000,
  PT1H: 3_600_000,
};
const TIMES = {
  'yesterday 06:50': local(23, 6, 50),
  'Fri 2019-03-22 18:00': local(22, 18),
  '5min ago': local(24, 11, 55),
  '+1h': local(24, 13),
};

/** These keep the text, or read it in crmsh's way. */
const PARSED_BY_COMMAND = ['expect --timeout', 'report -f', 'report -t'];

t.test('every option reads a time or a duration alike', async (t) => {
  const { session } = bench(t.testdir(), { now: NOW.getTime() });
  t.ok(OPTIONS.length > 30);
  for (const { command, flag, row } of OPTIONS) {
    const name = `${command} ${flag}`;
    if (PARSED_BY_COMMAND.includes(name)) continue;
    const parse = (text: string): unknown => row.type?.parse(text, session);
    const isTime = row.value === 'TIME';
    for (const [text, value] of Object.entries(isTime ? TIMES : DURATIONS))
      t.equal(parse(text), value, `${name} ${text}`);
    t.throws(
      () => parse('soon'),
      { message: `invalid ${isTime ? 'time' : 'duration'} 'soon': expected one such as` },
      name,
    );
    if (isTime) t.equal(parse('friday 18:00'), local(flag === '--at' ? 29 : 22, 18), name);
    else t.equal(parse('2'), flag === '--confirm' ? 120_000 : 2000, `${name} keeps its unit`);
  }
});

t.test('the other times and durations have the same errors', async (t) => {
  const { run, output } = bench(t.testdir(), { now: NOW.getTime() });
  const contradiction = '"monday 2019-03-22"';
  for (const line of [
    'report -f %',
    'report -t %',
    'history limit %',
    'history why a %',
    'cib show %',
    'cib diff live %',
    'cib restore %',
  ]) {
    t.notOk(await run(line.replace('%', contradiction)), line);
    t.match(output(), "invalid time 'monday 2019-03-22': that day is a Friday, not a Monday", line);
  }
  for (const line of ['expect quorum --timeout 5x', 'cluster wait_for_startup 5x']) {
    t.notOk(await run(line), line);
    t.match(output(), "invalid duration '5x': expected one such as", line);
  }
});

const RESOURCES = ['a1', 'a2', 'mon'];
const CIB = SMALL.replace(
  '<resources>',
  `$&${RESOURCES.map((id) => `<primitive id="${id}" class="lsb" type="x"/>`).join('')}`,
).replace('</configuration>', '<tags><tag id="both"><obj_ref id="a1"/><obj_ref id="a2"/></tag></tags>$&');

/** On Thursday, Friday and Saturday, each in a transition of its own. */
const LOG = RESOURCES.flatMap((id, at) => {
  const input = `/var/lib/pe/pe-input-${at + 1}.bz2`;
  const stamp = new Date(local(21 + at, 10)).toISOString().replace('Z', '+00:00');
  return [
    `pacemaker-schedulerd[3]:  notice: Calculated transition ${at}, saving inputs in ${input}`,
    `pacemaker-controld[4]:  notice: Initiating stop operation ${id}_stop_0 on alpha`,
    `pacemaker-controld[4]:  notice: Result of stop operation for ${id} on alpha: ok`,
    `pacemaker-controld[4]:  notice: Initiating start operation ${id}_start_0 on alpha`,
    `pacemaker-controld[4]:  notice: Result of start operation for ${id} on alpha: ok`,
    `pacemaker-controld[4]:  notice: Node alpha will be fenced`,
    `pacemaker-controld[4]:  notice: Transition ${at} (Complete=2, Pending=0, Fired=0, Skipped=0, Incomplete=0, Source=${input}): Complete`,
  ].map((text) => `${stamp} alpha ${text}\n`);
}).join('');

async function inReport(directory: string): Promise<(line: string) => Promise<string>> {
  const env = { COROSYNC_MAIN_CONFIG_FILE: `${directory}/corosync.conf` };
  const { run, output } = bench(directory, { now: NOW.getTime(), env });
  await run(`history source ${directory}/report`);
  return async (line) => {
    await run(line);
    return output();
  };
}

const REPORT = { report: { 'description.txt': '', alpha: { 'cib.xml': CIB, 'ha-log.txt': LOG } } };

t.test('a range selects what the limit does, for its line only', async (t) => {
  const said = await inReport(t.testdir(REPORT));
  const commands = OPTIONS.filter(({ command, flag }) => flag === '--since' && command.startsWith('history '));
  t.equal(commands.length, 7);
  for (const { command } of commands) {
    const line = command + ({ 'history node': ' alpha', 'history resource': ' a1 a2 mon' }[command] ?? '');
    const all = await said(line);
    await said('history limit "2019-03-22 00:00" "2019-03-23 06:50"');
    const limited = await said(line);
    t.not(limited, all, line);
    t.not(await said(`${line} --since saturday`), limited, 'a range replaces the limit');
    t.equal(await said(line), limited);
    await said('history limit');
    for (const range of ['--since friday --until "yesterday 06:50"', 'until yesterday 06:50 since 2 days 12 hours ago'])
      t.equal(await said(`${line} ${range}`), limited, `${line} ${range}`);
    t.equal(await said(line), all);
    t.match(await said(`${line} --since yesterday 06:50`), 'in quotes');
  }
});

t.test('a range filters the log of Corosync', async (t) => {
  const directory = t.testdirName;
  const lines = ['Mar 21 10:00:00 [1] alpha old', 'Mar 22 10:00:00 [1] alpha new', 'its second line', ''];
  t.testdir({ ...REPORT, log: lines.join('\n'), 'corosync.conf': `logging {\nlogfile: ${directory}/log\n}\n` });
  const said = await inReport(directory);
  t.equal(await said('corosync log --since friday'), lines.slice(1).join('\n'));
  t.equal(await said('corosync log --until friday'), `${lines[0]}\n`);
});

t.test('in the history, a tag or pattern equals the list of its members', async (t) => {
  const said = await inReport(t.testdir(REPORT));
  for (const command of ['events', 'incidents', 'resource', 'why']) {
    const expected = await said(`history ${command} a1 a2`);
    t.match(expected, /^(?!.*(mon|ERROR)).*a2/s, command);
    for (const word of ['both', 'tag:both', 'a?'])
      t.equal(await said(`history ${command} ${word}`), expected, `${command} ${word}`);
  }
  t.match(await said('history why both friday'), /^(?!.*a2).*a1/s);
  t.equal(await said('history why a1 mon'), await said('history why mon'), 'a resource, not a Monday');
  t.match(await said('history why a1 firday'), 'resource firday not found');
  t.match(await said('history events alpha'), 'history node alpha');
  t.match(await said('history events from 06:29:20 to 06:29:40'), '--since 06:29:20');
  await said('history limit tuesday wednesday');
  t.match(await said('history why a1'), 'before 2019-03-20 00:00:00; `history limit` removes');
});
