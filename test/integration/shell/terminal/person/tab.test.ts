/** Tab completion on a terminal, for every kind of argument. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeReport } from '../../../../shell/levels/commands/fixtures.js';
import { CONFIGURE, ctrl, ENTER, ESC, PROMPT, SIZES, scene, TAB } from './person.js';

/** The typed line, and the line after Tab has added the candidates' common prefix. */
const COMPLETED: [typed: string, line: string][] = [
  ['conf', 'configure '],
  ['configure prim', 'configure primitive '],
  ['help RuleE', 'help RuleExpressions '],
  ['help configure prim', 'help configure primitive '],
  ['cd conf', 'cd configure'],
  ['options check-m', 'options check-mode '],
  ['options set core.check_m', 'options set core.check_mode '],
  ['options check-mode r', 'options check-mode relaxed '],
  ['resource stop v', 'resource stop vip '],
  ['resource param vip set i', 'resource param vip set ip '],
  ['resource move vip be', 'resource move vip beta '],
  ['node standby al', 'node standby alpha '],
  ['node attribute alpha set ra', 'node attribute alpha set rack '],
  ['maintenance action vip val', 'maintenance action vip validate-all '],
  ['ra info Thi', 'ra info Thing '],
  ['configure show tag:', 'configure show tag:both '],
  ['configure show type:prim', 'configure show type:primitive '],
  ['configure show ta', 'configure show tag:'],
  ['configure set vip.monitor.t', 'configure set vip.monitor.timeout '],
  ['configure primitive x Thi', 'configure primitive x Thing '],
  ['configure primitive x ocf:h', 'configure primitive x ocf:heartbeat:'],
  ['configure primitive x Thing params sp', 'configure primitive x Thing params speed='],
  ['configure primitive x Thing params speed=', 'configure primitive x Thing params speed=3 '],
  ['configure primitive x Thing op mon', 'configure primitive x Thing op monitor '],
  ['configure primitive x Thing op monitor int', 'configure primitive x Thing op monitor interval='],
  ['configure primitive x Thing op monitor interval=', 'configure primitive x Thing op monitor interval=10s '],
  ['configure primitive x Thing op monitor on-fail=st', 'configure primitive x Thing op monitor on-fail=st'],
  ['configure primitive x Thing meta target-r', 'configure primitive x Thing meta target-role='],
  [
    'configure primitive f stonith:fence_x params pcmk_host_c',
    'configure primitive f stonith:fence_x params pcmk_host_check=',
  ],
  ['configure location l vip rule ra', 'configure location l vip rule rack '],
  ['configure location l vip rule #uname eq al', 'configure location l vip rule #uname eq alpha '],
  ['configure location l vip 10: be', 'configure location l vip 10: beta '],
  ['configure colocation c inf: p:Pro', 'configure colocation c inf: p:Promoted '],
  ['configure order o Man', 'configure order o Mandatory: '],
  ['configure order o Mandatory: vip:pr', 'configure order o Mandatory: vip:promote '],
  ['configure property no-q', 'configure property no-quorum-policy='],
  ['configure property no-quorum-policy=fr', 'configure property no-quorum-policy=freeze '],
  ['configure load replace fil', 'configure load replace file-one '],
  ['configure template lo', 'configure template load '],
  ['cib use te', 'cib use test '],
  ['history source rep', 'history source report/'],
  ['watch resource locate v', 'watch resource locate vip '],
  ['locate v', 'locate vip '],
  ['crm resource stop v', 'crm resource stop vip '],
  ['configure show | grep v', 'configure show | grep v'],
  ['configure show nosuch', 'configure show nosuch'],
];

scene('Tab completes', async (t, person) => {
  await writeReport(person.home);
  writeFileSync(join(person.home, 'file-one'), '');
  writeFileSync(join(person.home, 'shadow', 'shadow.test'), '');
  const terminal = await person.begin({ columns: 120 });
  for (const [typed, line] of COMPLETED) {
    // The echo of further input shows that the completion has finished.
    const shown = await terminal.dialogue([`${typed}${TAB}~`, /~$/]);
    t.equal(shown.replace(/^crm\(.*?\)# /, ''), `${line}~`, typed);
    await terminal.dialogue([ctrl('c'), PROMPT]);
  }
});

/** The typed line, and the expected and forbidden menu entries. */
const LISTED: [typed: string, menu: RegExp, absent?: RegExp][] = [
  ['', / configure +Cluster configuration/],
  ['configure delete a ', /^ {2}alpha +node.* vip +ocf:heartbeat:Thing\n +--force /s, / a +ocf/],
  [
    'configure primitive x Thing params ',
    /^ {2}ip= +\(required\) Address\n {2}speed= +Speed\n {2}meta +options/,
    /mode=/,
  ],
  ['configure primitive x Thing params ip=1 ', /^ {2}speed=/, /ip=/],
  ['configure primitive x Thing op ', / monitor +check/, /notify|migrate_to/],
  ['configure primitive x Thing op monitor ', / interval= +interval of a recurring operation/, /speed=/],
  ['configure primitive x Thing meta ', / critical= +\S/, /clone-max/],
  ['configure clone x vip meta ', / clone-max= +maximum/],
  ['configure location l vip ', / inf: +mandatory.* rule +a condition/s],
  ['configure location l vip rule ', / #uname +name of the node/],
  ['configure property ', /^ {2}batch-limit= +\S/],
  ['configure commit ', / confirm +roll back unless/],
  ['resource ', /^ {2}ban +\S/],
  ['help ', / RuleExpressions +\S/],
  ['cd ', / configure +Cluster configuration/],
];

for (const size of SIZES) {
  const { columns, rows } = size;

  scene(`Tab opens a menu that fits ${columns}x${rows}`, async (t, person) => {
    const terminal = await person.begin(size);
    for (const [typed, menu, absent = /$^/] of LISTED) {
      if (typed !== '') await terminal.dialogue([typed, new RegExp(`# ${typed}$`)]);
      const [line, ...below] = (await terminal.dialogue([TAB, /\n {2}\S/])).split('\n');
      t.match(below.join('\n'), menu, typed);
      t.notMatch(below.join('\n'), absent, typed);
      t.equal(terminal.drawn[terminal.cursor[1]], line?.trimEnd(), 'the line stays on the screen, with the cursor');
      t.ok(below.length < rows && below.every((row) => row.length < columns));
      t.notMatch(await terminal.dialogue([ctrl('c'), PROMPT]), menu, 'it leaves nothing behind');
    }
  });

  scene(`keys select, page and narrow at ${columns}x${rows}`, async (t, person) => {
    const terminal = await person.begin(size);
    await terminal.dialogue(
      [`configure${ENTER}`, CONFIGURE],
      [`property ${TAB}`, /\n1-\d+ of \d+: /],
      [TAB, /property batch-limit=\n> batch-limit=/],
      [`${ESC}[Z`, /\n> .*\n\d+-(\d+) of \1: /s],
      [ESC, /# property $/],
      [`${TAB}no`, /property no\n {2}no-quorum-policy=/],
      [`${ESC}[B`, /property no-quorum-policy=\n> .*Default: stop/s],
      // Enter, as a line feed: it does not leave the line here.
      ['\n', /property no-quorum-policy=$/],
      [`${TAB}f`, /=f\n {2}no-quorum-policy=fence\s+no-quorum-policy=freeze$/],
      [`${TAB}${TAB}\n`, /=freeze $/],
      [ENTER, /\[1 staged\] .*configure# $/],
    );
    t.notMatch(terminal.everything, 'batch-limit', 'no menu has reached the scrollback');
  });

  scene(`a question mark explains the position at ${columns}x${rows}`, async (t, person) => {
    const terminal = await person.begin(size);
    await terminal.dialogue(
      ['configure primitive ?', /primitive \nExpected here: <id>\nUsage: primitive <id> /],
      ['x Thing ?', /Thing \nExpected here: .*\nUsage: .*\n {2}ip= +\(required\) Address/s],
      ['speed=', /speed=$/],
      ['?', /speed=\nspeed= Speed\nDefault: 3\. How fast\.\n {2}speed=3 +default$/],
      ['?', /speed=\?$/],
      [`${ctrl('u')}ls ?`, /\nNothing more is expected here\n/],
    );
    t.ok(terminal.drawn.includes('Usage: ls'));
  });
}

scene('a completed name stays one word, whatever is in it', async (t, person) => {
  writeFileSync(person.cib, person.saved.replace('name="rack"', `name="rack | touch 'x'"`));
  const terminal = await person.begin();
  const shown = await terminal.dialogue([`node attribute alpha show r${TAB}${ENTER}`, /value=4\n.*# $/]);
  t.match(shown, String.raw`show rack\ \|\ touch\ \'x\'`);
});

scene('completion on a continuation line uses the earlier lines', async (t, person) => {
  const terminal = await person.begin();
  await terminal.dialogue(
    [`configure${ENTER}`, CONFIGURE],
    [`primitive x Thing \\${ENTER}`, /\n> $/],
    [`params sp${TAB}`, /> params speed=$/],
    [`5${ENTER}`, CONFIGURE],
  );
  t.match(await terminal.dialogue([`show x${ENTER}`, /speed=5.*configure# $/s]), /primitive x Thing/);
});

scene('within quotes a question mark is a character', async (t, person) => {
  const terminal = await person.begin();
  await terminal.dialogue(['configure filter "a ?', /filter "a \?$/], [ctrl('c'), PROMPT], ['show vip?', /vip\?$/]);
  t.pass();
});
