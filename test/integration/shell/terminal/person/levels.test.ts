/** Interactive features: immediate checks, commands of other levels, and pipes. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Terminal } from '../../../../harness/pty.js';
import { CONFIGURE, ENTER, ESC, SIZES, scene } from './person.js';

/** What a line prints, without the prompts around it. */
const outputOf = async (terminal: Terminal, line: string): Promise<string> =>
  (await terminal.dialogue([`${line}${ENTER}`, /\n.*\)[a-z ]*# $/])).split('\n').slice(1, -1).join('\n');

/** Lines that fail, and the correction that is suggested. */
const CORRECTED: [line: string, meant: string, typed: string][] = [
  ['show vpi', 'vip', 'vpi'],
  ['set vpi.ip 1', 'vip', 'vpi'],
  ['group h vpi', 'vip', 'vpi'],
  ['colocation k inf: g vpi:Started', 'vip', 'vpi'],
  ['order o Mandatory vip g', 'Mandatory:', 'Mandatory'],
  ['order o inf vip g', 'inf:', 'inf'],
  ['commit confrm', 'confirm', 'confrm'],
  ['resource stop vpi', 'vip', 'vpi'],
  ['resource locate vpi', 'vip', 'vpi'],
  ['crm node standby alpah', 'alpha', 'alpah'],
  ['ra info Thnig', 'Thing', 'Thnig'],
];

for (const size of SIZES) {
  const at = `at ${size.columns}x${size.rows}`;

  scene(`a mistake is corrected at its line ${at}`, async (t, person) => {
    const terminal = await person.begin(size);
    await terminal.dialogue([`configure${ENTER}`, CONFIGURE]);
    t.equal(
      await outputOf(terminal, 'primitive x Thing params ip=1 sped'),
      'ERROR: x: parameter "sped" is not known (did you mean speed?)\nINFO: the line was not staged; `redo` stages it anyway',
    );
    await terminal.dialogue([
      `${ESC}[A\u007fed=1${ENTER}`,
      /speed=1\nINFO: x: adding the advised [^[]*\n\[1 staged\] .*configure# $/,
    ]);
    await terminal.dialogue([`undo${ENTER}`, /\ncrm.*configure# $/]);
    const block = `${ESC}[200~primitive y Thnig\ncommit\n${ESC}[201~`;
    await terminal.dialogue([block, /did you mean ocf:heartbeat:Thing\?.*1 pasted line was not run\ncrm.*# $/s]);
    t.match(
      await outputOf(terminal, 'primitive x Thing op start timout=30'),
      /\(did you mean timeout\?\)\n.*not staged/s,
    );
    for (const [line, meant, typed] of CORRECTED) {
      t.equal(
        (await outputOf(terminal, line)).split('\n').at(-1),
        `INFO: did you mean '${meant}' instead of '${typed}'?`,
      );
    }
    t.equal(await outputOf(terminal, 'y'), 'ERROR: configure.y: No such command');
    t.notMatch(await outputOf(terminal, 'group h a'), 'did you mean', 'an id that exists is no typo');
  });

  scene(`commands of other levels leave the staged edits alone ${at}`, async (t, person) => {
    const terminal = await person.begin(size);
    const run = (line: string) => outputOf(terminal, line);
    t.match(await run('primitive x Thing ip=1'), 'use `crm configure primitive`');
    t.match(await run('standby'), 'use `crm node standby`');
    t.match(await run('stop alpha'), 'use `crm cluster stop` or `crm lab stop` or `crm resource stop`');
    await terminal.dialogue([`configure${ENTER}`, CONFIGURE], [`primitive x Thing ip=1${ENTER}`, CONFIGURE]);
    t.match(await run('status'), 'Node List:');
    t.match(await run('why vip'), /^With the staged edits, vip is running/);
    t.equal(await run('locate vip'), 'resource vip is running on: alpha');
    await run('resource unmanage vip');
    t.match(person.saved, 'is-managed');
    await run('node attribute beta set department accounting');
    t.match(person.saved, 'accounting');
    t.match(await run('resource quit'), 'ERROR');
    await run('ra');
    t.match(await run('configure show x'), 'primitive x Thing');
    t.match(await run('show x'), 'primitive x Thing');
    t.match(terminal.shown, /\[1 staged\] .*configure ra# $/);
    t.notMatch(person.saved, 'id="x"');
    await terminal.dialogue([`resource${ENTER}`, 'changes pending'], [`y${ENTER}`, /\ncrm.*\)resource# $/]);
    t.match(person.saved, /is-managed.*id="x"/s);
  });

  scene(`output is piped, and other bars are text ${at}`, async (t, person) => {
    const terminal = await person.begin({ ...size, env: { NO_COLOR: '' } });
    const run = (line: string) => outputOf(terminal, line);
    await terminal.dialogue([`configure${ENTER}`, CONFIGURE]);
    t.equal(await run("show | grep -c '^primitive [a-z]* Thing'"), '5', 'without colours');
    t.equal(await run('show vip | tr a-z A-Z | head -1'), 'PRIMITIVE VIP THING \\');
    t.equal(await run('status|head -1'), 'Cluster Summary:');
    t.equal(await run('xpath show //group/@id | //clone/@id | /usr/bin/tail -1'), '3 matches');
    t.equal(await run('xpath show //clone[primitive | group]/@id | /cib/@epoch | tail -1'), '3 matches');
    t.equal(await run('location l /a|b/ 10: alpha'), '');
    t.match(await run('show l'), '/a|b/');
    t.match(await run('show |'), 'Expected a program after |');
    for (const line of ["show '| touch p'", 'show \\| touch p', 'show no | touch p', 'primitive x Thing | touch p']) {
      t.match(await run(line), 'ERROR', line);
    }
    t.notOk(existsSync(join(person.home, 'p')));
  });
}

scene('progress is shown on one line, which is erased at the end', async (t, person) => {
  const terminal = await person.begin();
  const output = await outputOf(terminal, 'audit');
  t.match(terminal.raw, /\r1 of \d+ simulated/);
  t.notMatch(output, /\d simulated/);
});
