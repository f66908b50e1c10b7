import t from 'tap';
import { diff } from '../../../cib/patch/diff.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { PLAIN } from '../../../shell/syntax/paint.js';
import { paintFor } from '../../../shell/terminal/colors.js';
import { type Choice, menuRows } from '../../../shell/terminal/editor/menu.js';
import { placeAfter, width } from '../../../shell/terminal/editor/width.js';
import { ForeignChanges } from '../../../shell/terminal/foreign-changes.js';
import { type PromptState, promptText } from '../../../shell/terminal/prompt.js';
import { fc } from '../../harness/property.js';
import { CLUSTER, clusterBench } from '../levels/cluster.js';

t.test('the marks get a row of their own where they leave no room to type', async (t) => {
  const state: PromptState = {
    place: 'crm(live/node1)configure# ',
    stagedEdits: 2,
    isShadow: false,
    now: 1000,
    trial: { revision: '0.5.0', user: 'root', deadline: 250_000 },
    lacksQuorum: true,
  };
  t.equal(promptText(state, 200, PLAIN), '[2 staged, rollback in 4:09, no quorum] crm(live/node1)configure# ');
  t.equal(promptText(state, 80, PLAIN), '[2 staged, rollback in 4:09, no quorum]\ncrm(live/node1)configure# ');
  t.same(placeAfter(promptText(state, 80, paintFor(true)), 80), { row: 1, column: 26 }, 'colours take no room');
  t.same(placeAfter(promptText(state, 39, PLAIN), 39), { row: 1, column: 26 }, 'a row that ends at the margin');
});

t.test('a menu fits any screen, and shows its selection', async (t) => {
  const text = fc.array(fc.constantFrom('a', 'ip=', ' ', '日本', 'x'.repeat(30))).map((parts) => parts.join(''));
  const choice: fc.Arbitrary<Choice> = fc.record({
    label: text,
    rest: text,
    about: text,
    detail: text,
    open: fc.boolean(),
    group: fc.nat(1),
  });
  const menus = fc.record({ heading: fc.array(text), choices: fc.array(choice, { minLength: 1, maxLength: 60 }) });
  const sizes = fc.record({ columns: fc.integer({ min: 12, max: 200 }), rows: fc.integer({ min: 2, max: 50 }) });
  fc.assert(
    fc.property(menus, sizes, fc.nat(), (menu, size, at) => {
      const rows = menuRows({ ...menu, selected: at % menu.choices.length }, size, size.rows - 1, PLAIN);
      const fits = rows.length < size.rows && rows.every((row) => width(row) < size.columns);
      return fits && rows.some((row) => row.includes('>'));
    }),
  );
  t.pass();
});

const A = '<primitive id="a" class="ocf" provider="heartbeat" type="Thing"/>';
const CHANGES: [staged: string, theirs: [from: string | RegExp, to: string], announced: string[]][] = [
  ['set vip.ip 1', ['timeout="20s"', 'timeout="30s"'], ['ann changed vip']],
  ['delete vip', ['timeout="20s"', 'timeout="30s"'], ['ann changed vip']],
  ['monitor a 5s', [/<group id="g">.*<\/group>/s, ''], ['ann deleted a']],
  ['monitor a 5s', [A, A.replace('"a"', '"x"')], ['ann renamed or deleted a']],
  ['primitive x Thing', [A, A + A.replace('"a"', '"x"')], ['ann created x']],
  ['node alpha attributes rack=5', ['value="4"', 'value="6"'], ['ann changed alpha']],
  ['monitor a 5s', ['value="Stopped"', 'value="Started"'], []],
  ['set vip.ip 1', ['call-id="2"', 'call-id="3"'], []],
];

t.test("another user's change to a staged object is announced once", async (t) => {
  const directory = t.testdir();
  for (const [staged, [from, to], announced] of CHANGES) {
    const { run, session } = clusterBench(directory);
    await run('configure', staged);
    const foreign = new ForeignChanges();
    foreign.note(diff(parseXml(CLUSTER), parseXml(CLUSTER.replace(from, to).replace('epoch="5"', 'epoch="6"'))), 'ann');
    const wanted = announced.map((text) => `${text}, which you have staged`);
    t.same([foreign.take(session.openWorkspace), foreign.take(session.openWorkspace)], [wanted, []], staged);
  }
});
