import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import t, { type Test } from 'tap';
import { savedInput } from '../../harness/bzip2.js';
import { MAIN } from '../../harness/crm.js';
import { bench, SMALL } from '../../shell/harness.js';

const LOG = ['09:00:00Z alpha early', '10:30:00Z alpha within', '12:00:00Z alpha late']
  .map((line) => `2020-01-02T${line}\n`)
  .join('');
const REPORT = { 'description.txt': 'By: first\n', alpha: { 'ha-log.txt': LOG } };

function shell(t: Test, files: Parameters<Test['testdir']>[0]) {
  const directory = t.testdir(files);
  return { directory, crm: shellIn(directory) };
}

function shellIn(directory: string) {
  const settings: [string, string][] = [
    ['path.cache', directory],
    ['path.sharedir', directory],
    ['report.single_node', 'yes'],
  ];
  const { run, output } = bench(directory, { now: Date.UTC(2020, 0, 5), options: { settings } });
  return async (line: string): Promise<string> => {
    await run(line);
    return output();
  };
}

t.test('an archive replaces only an older report', async (t) => {
  const { directory, crm } = shell(t, { report: REPORT, case: { notes: '' } });
  const pack = () => execFileSync('tar', ['-czf', 'case.tar.gz', 'report'], { cwd: directory });
  const open = () => crm(`history source ${directory}/case.tar.gz`);
  pack();
  utimesSync(`${directory}/case`, 0, 0);
  t.match(await open(), 'exists and is not a report');
  t.same(readdirSync(`${directory}/case`), ['notes']);
  rmSync(`${directory}/case`, { recursive: true });
  writeFileSync(`${directory}/case.tar.gz`, 'damaged');
  t.match(await open(), 'ERROR');
  t.notOk(existsSync(`${directory}/case`));
  pack();
  t.equal(await open(), '');
  writeFileSync(`${directory}/report/description.txt`, 'By: second\n');
  pack();
  utimesSync(`${directory}/case`, 100, 100);
  utimesSync(`${directory}/case.tar.gz`, 101, 101);
  await open();
  t.match(await crm('history info'), 'By: second');
});

t.test('a report does not overwrite a parent directory', async (t) => {
  const { directory, crm } = shell(t, { parent: { notes: '', child: {} } });
  t.match(await crm(`report -Q -M -d -Z ${directory}/parent/child/..`), 'invalid file name');
  t.ok(existsSync(`${directory}/parent/notes`));
});

t.test('a refresh and a saved session keep the time range of the live cluster', async (t) => {
  const { crm } = shell(t, { 'pacemaker.log': LOG });
  await crm('history limit 5d');
  t.match(await crm('history refresh --force'), 'Retrieving information');
  t.equal(await crm('history log'), LOG);
  await crm('history session save days');
  t.match(await crm('history session load days'), /^INFO: Retrieving information.*\n$/);
  t.equal(await crm('history log'), LOG);
});

t.test('a saved session loads from another directory', async (t) => {
  const { directory, crm } = shell(t, { report: REPORT });
  const cwd = process.cwd();
  process.chdir(directory);
  await crm('history source report');
  await crm('history session save relative');
  process.chdir(cwd);
  t.equal(await crm('history session load relative'), '');
});

t.test('transition actions and showdot rerun the scheduler', async (t) => {
  const log =
    'Jan 02 10:00:00 alpha pacemaker-schedulerd[3]: Calculated transition 1, saving inputs in /pe/pe-input-7.bz2\n';
  const pengine = { 'pe-input-7.bz2': Buffer.from(await savedInput(SMALL, 'pe-input-7.bz2')) };
  const { directory, crm } = shell(t, { report: { ...REPORT, alpha: { 'ha-log.txt': log, pengine } } });
  await crm(`history source ${directory}/report`);
  t.match(await crm('history transition 7 actions'), 'Transition Summary');
  writeFileSync(`${directory}/dotty`, '#!/bin/sh\n', { mode: 0o755 });
  const PATH = `${directory}:${process.env['PATH']}`;
  const env = { ...process.env, HOME: directory, TMPDIR: directory, DISPLAY: 'unused', PATH };
  execFileSync(process.execPath, [MAIN, 'crm', '-H', `${directory}/report`, 'history', 'transition', 'showdot'], {
    env,
  });
  const graphs = readdirSync(directory).find((name) => name.startsWith('crm-graph-'));
  t.match(readFileSync(`${directory}/${graphs}/graph.dot`, 'utf8'), 'digraph');
});

t.test('template parameters are matched by their whole names', async (t) => {
  const template =
    '%name t\n%required\n%% ip\n%optional\n%% ip_x\n%generate\nprimitive p Dummy a=%_:ip\nopt b=%_:ip_x\n';
  const { crm } = shell(t, { templates: { t: template } });
  await crm('configure template new one t params "ip=a=b c"');
  t.equal(await crm('configure template show one'), 'primitive p Dummy a="a=b c"\n');
  await crm('configure template new two t params ip=1 ip_x=2');
  t.match(await crm('configure template show two'), /a="1" \\\n\tb="2"\n/);
});

t.test('invalid script requests are refused', async (t) => {
  const { crm } = shell(t, { scripts: { 'empty.yml': 'version: 2.2\n' } });
  t.match(await crm('script run empty dry_run=ye'), 'invalid dry_run=ye');
  t.match(await crm('script run empty dry_run'), 'invalid dry_run=:');
  t.match(await crm('script verify empty constructor=1'), 'Unknown parameter');
  t.match(await crm(`script json '["constructor"]'`), 'Unknown command');
});

t.test('options of crm report and crm_report', async (t) => {
  const cwd = t.testdir({ 'cib.xml': SMALL, 'own.log': LOG, 'pacemaker.log': LOG, bin: {} });
  writeFileSync(`${cwd}/bin/ssh`, '#!/bin/sh\necho "$*" >&2; exit 1\n', { mode: 0o755 });
  const env = {
    ...process.env,
    HOME: cwd,
    PATH: `${cwd}/bin:${process.env['PATH']}`,
    METRONOME_DIR: cwd,
    METRONOME_NODE: 'alpha',
    CIB_file: `${cwd}/cib.xml`,
    PCMK_logfile: `${cwd}/pacemaker.log`,
  };
  const run = (line: string, ...more: string[]): string => {
    const { status, stdout, stderr } = spawnSync(process.execPath, [MAIN, ...line.split(' '), ...more], {
      cwd,
      env,
      encoding: 'utf8',
    });
    t.equal(status, 0, line, { stderr });
    return stdout + stderr;
  };
  const read = (file: string): string => readFileSync(`${cwd}/${file}`, 'utf8');
  const output = run(
    'crm_report -M -d --dest one --from 2020-01-02T10:00Z --to 2020-01-02T11:00Z --nodes alpha --nodes beta ' +
      '--logfile own.log --mask ip --lines within --user me --corosync --cluster corosync --max-depth 2 --sanitize --rsh',
    'ssh -p 2222',
  );
  t.match(output, /-p 2222 .*me@beta/);
  t.match(read('one/alpha/own.log'), /^.* within\n$/);
  t.match(read('one/analysis.txt'), 'alpha within');
  t.match(read('one/alpha/cib.xml'), 'name="ip" value="****');
  rmSync(`${cwd}/pacemaker.log`);
  t.match(
    run('crm report -Q -M -d -D -v -f 2020-01-01 -l own.log -n alpha -n beta -u me -X -4 two'),
    /Collecting from alpha.* -4 .*me@beta/s,
  );
  t.equal(read('two/alpha/ha-log.txt'), LOG);
});

t.test('timestamps without a year precede the date of the report', async (t) => {
  const { directory, crm } = shell(t, {
    'description.txt': 'Date: Thu Jan  2 12:00:00 CET 2020\n',
    alpha: { 'ha-log.txt': 'Jan 01 00:00:01 alpha second\n' },
    beta: { 'ha-log.txt': 'Dec 31 23:59:59 beta first\n' },
  });
  await crm(`history source ${directory}`);
  t.match(await crm('history info'), 'Period: 2019-12-31 23:59:59 - 2020-01-01 00:00:01');
  t.match(await crm('history log'), /first\n.*second\n/);
});

t.test("a report's date in another language is not misread", async (t) => {
  const { directory, crm } = shell(t, {
    'description.txt': 'Date: mar dic 15 12:00:00 CET 2020\n',
    alpha: { 'ha-log.txt': 'Dec 15 10:00:00 alpha line\n' },
  });
  utimesSync(`${directory}/description.txt`, 0, new Date(2020, 11, 16));
  await crm(`history source ${directory}`);
  t.match(await crm('history info'), 'Period: 2020-12-15');
});

t.test("the numeric date of crmsh's reports gives the year", async (t) => {
  const { directory, crm } = shell(t, {
    'description.txt': 'Date: 2020-12-15 12:00:00\n',
    alpha: { 'ha-log.txt': 'Dec 15 10:00:00 alpha line\n' },
  });
  await crm(`history source ${directory}`);
  t.match(await crm('history info'), 'Period: 2020-12-15');
});

t.test('timestamps with the local offset are not shifted', async (t) => {
  const cwd = t.testdir({ ...REPORT, alpha: { 'ha-log.txt': '2020-01-02T10:00:00+01:00 alpha line\n' } });
  const env = { ...process.env, HOME: cwd, TZ: 'Europe/Berlin' };
  const output = execFileSync(process.execPath, [MAIN, 'crm', '-H', cwd, 'history', 'info'], { env });
  t.match(String(output), 'Period: 2020-01-02 10:00:00');
});

t.test("inputs are found if the log's host name is not the node name", async (t) => {
  const log = 'Jan 02 10:00:00 alpha pacemaker-schedulerd[3]: Calculated transition 1, saving in /pe/pe-input-7.bz2\n';
  const { directory, crm } = shell(t, { 'description.txt': '', 'alpha.example': { 'ha-log.txt': log } });
  await crm(`history source ${directory}`);
  t.equal(await crm('history peinputs'), `${directory}/alpha.example/pengine/pe-input-7.bz2\n`);
});

t.test('a damaged file of a report is named, and a dangling link is ignored', async (t) => {
  const { directory, crm } = shell(t, {
    log: { 'description.txt': '', beta: { 'ha-log.txt.gz': 'damaged' } },
    cib: { 'description.txt': '', beta: { 'cib.xml': '<cib' } },
    link: { ...REPORT, 'sysinfo.txt': t.fixture('symlink', 'missing') },
  });
  t.equal(await crm(`history source ${directory}/link`), '');
  t.match(await crm(`history source ${directory}/cib`), /^ERROR: .*beta\/cib.xml/);
  t.match(await crm(`history source ${directory}/log`), /^ERROR: .*beta\/ha-log.txt.gz/);
});

t.test('an event of a newer release is shown by its kind', async (t) => {
  const event = '{"time":"2020-01-02T10:00:00.000Z","node":"alpha","kind":"novel"}\n';
  const { directory, crm } = shell(t, { ...REPORT, alpha: { 'ha-log.txt': LOG, 'events.jsonl': event } });
  await crm(`history source ${directory}`);
  t.match(await crm('history events'), 'alpha: unknown event: novel\n');
});

t.test('deleting another session keeps the source', async (t) => {
  const { directory, crm } = shell(t, { report: REPORT });
  await crm(`history source ${directory}/report`);
  for (const action of ['save one', 'save two', 'delete one']) await crm(`history session ${action}`);
  t.equal(await crm('history source'), `Current source: ${directory}/report\n`);
  await crm('history session delete two');
  t.equal(await crm('history source'), 'Current source: live\n');
});

t.test('a later shell collects the logs again', async (t) => {
  const { directory, crm } = shell(t, { 'pacemaker.log': LOG });
  t.match(await crm('history log'), 'Retrieving information');
  t.notMatch(await crm('history log'), 'Retrieving information');
  t.match(await shellIn(directory)('history log'), 'Retrieving information');
});

t.test('a transition that never finished ends where the next one begins', async (t) => {
  const start = (time: string, number: number): string =>
    `2020-01-02T${time}Z alpha pacemaker-controld[1]: Processing graph ${number} derived from /x/pe-input-${number}.bz2\n`;
  const log = start('09:00:00', 1) + start('10:00:00', 2);
  const { directory, crm } = shell(t, { report: { ...REPORT, alpha: { 'ha-log.txt': log } } });
  await crm(`history source ${directory}/report`);
  await crm('history limit 2020-01-02T11:00:00Z');
  t.same((await crm('history peinputs')).match(/pe-input-\d/g), ['pe-input-2']);
});

t.test('templates may have CRLF, but no circular dependency', async (t) => {
  const { crm } = shell(t, {
    templates: {
      dos: '\ufeff%name dos\r\n%required \r\n%% id\r\n%generate\r\nprimitive %_:id Dummy\r\n',
      loop: '%name loop\n%depends_on loop\n%required\n%generate\n',
    },
  });
  await crm('configure template new one dos');
  t.equal(await crm('configure template show one'), 'primitive one Dummy\n');
  t.match(await crm('configure template new two loop'), 'loop depends on itself');
});

t.test('a difference of more than a megabyte is shown', async (t) => {
  const log = 'Jan 02 10:00:00 alpha pacemaker-schedulerd[3]: Calculated transition 1, saving in /pe/pe-input-7.bz2\n';
  const large = SMALL.replace(
    '<resources>',
    `<resources><primitive id="large" class="lsb" type="x" description="${'x'.repeat(1_200_000)}"/>`,
  );
  const pengine = { 'pe-input-7.bz2': Buffer.from(await savedInput(large, 'pe-input-7.bz2')) };
  const { directory, crm } = shell(t, { report: { ...REPORT, alpha: { 'ha-log.txt': log, pengine } } });
  await crm(`history source ${directory}/report`);
  t.match((await crm('history diff 7 live')).slice(0, 200), '-primitive large');
});
