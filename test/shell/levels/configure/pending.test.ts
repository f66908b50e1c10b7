/** Edits that are not committed, and passwords that are not shown: neither is lost on the way. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { runScript } from '../../../../shell/batch.js';
import { bench, SMALL } from '../../harness.js';

t.test('staged edits follow a switch to another CIB', async (t) => {
  const directory = t.testdir({ 'other.xml': SMALL.replace('id="web-with-vip"', 'id="together"') });
  const ways: readonly (readonly string[])[] = [
    ['cib new trial'],
    ['cib new'],
    ['cib new trial empty'],
    [`cib import ${join(directory, 'other.xml')}`],
    ['cib new trial', 'cib use live', 'cib use trial'],
    ['cib new trial', 'cib reset trial'],
  ];
  for (const way of ways) {
    const { run, session, output } = bench(directory, { options: { force: true } });
    t.ok(await run('configure', 'primitive z ocf:pacemaker:Dummy', ...way), `${way}: ${output()}`);
    t.equal(session.openWorkspace?.isChanged, true, `${way}: there are edits`);
    t.ok(session.openWorkspace?.find('z'), `${way}: what was made is there`);
    t.ok(await run('commit'), output());
    const shadow = join(directory, `shadow.${session.env['CIB_shadow']}`);
    t.match(readFileSync(shadow, 'utf8'), '<primitive id="z"', `${way}: committed to the CIB in use`);
  }
});

t.test('conflicting edits prevent a switch to another CIB', async (t) => {
  const directory = t.testdir({ 'other.xml': SMALL.replace('10.0.0.1', '10.0.0.7') });
  const { run, output, session } = bench(directory);
  await run('configure', 'set vip.ip 10.0.0.2');
  t.equal(await run(`cib import ${join(directory, 'other.xml')}`), false);
  t.match(output(), /vip.* ip|10\.0\.0\.7/);
  t.equal(session.cibName, 'live');
  t.equal(session.openWorkspace?.isChanged, true);
});

t.test('pending edits are handled on exit from any level', async (t) => {
  for (const last of ['quit', 'up\nquit', 'cd /', '']) {
    const directory = t.testdir({ script: `configure\nprimitive z ocf:pacemaker:Dummy\ncib\n${last}\n` });
    const { session, saved, output } = bench(directory);
    t.equal(await runScript(session, join(directory, 'script')), 0, output());
    t.match(saved(), '<primitive id="z"', `a script that ends by '${last}'`);
  }
  const person = bench(t.testdir(), { answers: [true] });
  t.ok(await person.run('configure', 'primitive z ocf:pacemaker:Dummy', 'cib', 'quit'));
  t.match(person.output(), 'There are changes pending');
  t.match(person.saved(), '<primitive id="z"');
});

t.test('a mask does not overwrite a password', async (t) => {
  const directory = t.testdir();
  const { run, output, saved, stdout } = bench(directory);
  const file = join(directory, 'backup');
  t.ok(
    await run('configure primitive d ocf:pacemaker:Dummy params passwd=geheim op monitor interval=10s passwd=dicht'),
  );
  for (const form of ['', 'xml ']) {
    output();
    await run(`configure show ${form}`);
    writeFileSync(file, stdout());
    t.match(readFileSync(file, 'utf8'), '******');
    for (const how of ['update', 'push', 'replace']) {
      t.ok(await run(`configure load ${form}${how} ${file}`), output());
      t.match(saved(), 'value="geheim"', `${form}${how}`);
      t.match(saved(), 'value="dicht"', `${form}${how}`);
      t.notMatch(saved(), '******', `${form}${how}`);
    }
  }
  t.equal(await run('configure delete d'), true);
  t.equal(await run(`configure load xml update ${file}`), false);
  t.match(output(), /d: the value of passwd is hidden/);
  t.notMatch(saved(), 'id="d"');
  for (const line of ['primitive e ocf:pacemaker:Dummy params passwd="******"', 'set d.passwd ******']) {
    t.equal(await run(`configure ${line}`), false, line);
  }
});

t.test('configuration errors are reported and not committed', async (t) => {
  const unknownMode = "invalid value 'ture' for cluster option maintenance-mode (did you mean true?)";
  const member = 'configure primitive d ocf:pacemaker:Dummy';
  const lines: readonly [before: readonly string[], line: string, error: string][] = [
    [[], 'configure property maintenance-mode=ture', unknownMode],
    [[member, 'configure clone c d'], 'configure location l d -inf: alpha', 'l: the cluster ignores this constraint'],
    [[], 'configure property stonith-enabled=true', 'Resource start-up disabled'],
    [
      [],
      'configure primitive d ocf:pacemaker:Dummy op monitor interval=often',
      'interval of monitor is not a valid duration',
    ],
  ];
  for (const [before, line, error] of lines) {
    const { run, output, saved } = bench(t.testdir());
    t.ok(await run(...before), output());
    const kept = saved();
    t.equal(await run(line), false, line);
    t.match(output(), `ERROR: `);
    t.equal(saved(), kept, `${line}: nothing is written`);
    await run('configure', line.replace('configure ', ''));
    output();
    t.equal(await run('verify'), false, `${line}: verify`);
    t.match(output(), error, line);
    t.ok(await run('commit force'), output());
    t.not(saved(), kept, `${line}: forced`);
  }
});

t.test('staged edits do not leave a copy unnoticed', async (t) => {
  for (const [answer, cibName] of [
    [undefined, 'live'],
    ['y', 'live'],
    ['n', 'a'],
  ] as const) {
    const { run, output, session } = bench(t.testdir(), { answers: [] });
    if (answer) session.prompter = async () => answer;
    await run('configure', 'delete web-with-vip', 'cib new a', 'delete vip-on-alpha', 'cib use a');
    t.notMatch(output(), 'staged edits');
    t.equal(await run('cib use live'), cibName === 'live');
    t.match(
      output(),
      cibName === 'live' ? /^WARNING: the staged edits moved from shadow copy a to the live CIB/ : /still using a/,
    );
    t.same([session.cibName, session.openWorkspace?.isChanged], [cibName, true]);
  }
});
