import t from 'tap';
import { type Effect, foldedImpactText, GROUPS, type Impact } from '../../../lib/editing/impact.js';
import { finding } from '../../../lib/health/codes.js';
import { foldFindings } from '../../../lib/health/fold.js';
import { bench, SMALL } from '../harness.js';

const SHOP = { id: 'shop', members: ['a', 'b', 'c'] };
const groups = new Map(SHOP.members.map((id) => [id, SHOP]));
const stop = (subject: string, more: Partial<Effect> = {}): Effect => ({
  what: 'Stop',
  subject,
  from: 'n1',
  blocked: false,
  interrupts: true,
  ...more,
});
const planOf = (effects: Effect[]): Impact => ({ effects, interrupts: true, [GROUPS]: groups });
const linesOf = (...effects: Effect[]) =>
  foldedImpactText(planOf(effects))
    .replace(/ +/g, ' ')
    .match(/(?<=\* ).*/g);

t.test('only the same action shares a line', async (t) => {
  t.same(
    linesOf(
      stop('a', { cause: 'why' }),
      stop('b', { reason: 'required a start', cause: 'it depends on a' }),
      stop('c'),
      stop('d', { cause: 'why' }),
    ),
    ['Stop group shop on n1 (why)', 'Stop d on n1 (why)'],
  );
  t.equal(linesOf(...[...'defghijklmn'].map((id) => stop(id, { cause: 'why' })))?.[1], 'Stop e on n1 (same cause)');
  for (const other of [
    { what: 'Restart' },
    { from: 'n2' },
    { to: 'n2' },
    { blocked: true },
    { uncertain: true as const },
    { role: 'Promoted' as const },
    { alternatives: ['n3'] },
  ])
    t.match(linesOf(stop('a'), stop('b'), stop('c', other)), [/^Stop a, b on n1$/, /^\w+ c /]);
  t.same(linesOf(...SHOP.members.flatMap((id) => [stop(`${id}:0`), stop(`${id}:1`, { from: 'n2' })])), [
    'Stop 2 instances of group shop on n1, n2',
  ]);
});

t.test('health names a group for all its members', async (t) => {
  const down = (resource: string) => finding('resource-down', `${resource} is down`, { resource });
  const slow = (resource: string, seconds: number) =>
    finding('downtime', '', {
      node: 'n1',
      resource,
      downtime: {
        resource,
        seconds,
        detection: 0,
        fencing: 0,
        recovery: 0,
        unrecorded: resource === 'a' ? ['start'] : [],
      },
    });
  const texts = (findings: ReturnType<typeof down>[]) => foldFindings(findings, groups, true).map(({ text }) => text);
  t.same(texts(SHOP.members.map(down)), ['service shop is down']);
  t.same(texts(['b', 'c'].map(down)), ['service shop (b, c) is down']);
  const resources = [...SHOP.members, 'db'];
  t.same(texts([finding('recovery-blocked', `recovery of ${resources.join(', ')} is blocked`, { resources })]), [
    'recovery of shop, db is blocked',
  ]);
  t.same(texts([...SHOP.members, 'db'].map(slow)), [
    'if this node fails, downtime is about 3s for db; at least 2s for shop',
  ]);
});

const IDS = Array.from({ length: 12 }, (_, at) => `m${at}`);
const started = (id: string): string =>
  `<lrm_resource id="${id}" class="systemd" type="x"><lrm_rsc_op id="${id}_last_0" operation="start" transition-key="1:1:0:00000000-0000-0000-0000-000000000000" call-id="1" rc-code="0" op-status="0" interval="0"/></lrm_resource>`;
const RUNNING = SMALL.replace('<cib ', '<cib have-quorum="1" ')
  .replace(
    '</resources>',
    `<group id="shop">${IDS.map((id) => `<primitive id="${id}" class="systemd" type="x"/>`).join('')}</group>$&`,
  )
  .replace(
    '<status/>',
    `<status><node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources>${IDS.map(started).join('')}</lrm_resources></lrm></node_state></status>`,
  );
const EDITS = ['configure', 'set shop.meta.target-role Stopped', 'location typo vip 5: gamma'];

t.test('a terminal gets the folded plan, then the warnings, then the question', async (t) => {
  const { run, output } = bench(t.testdir(), { cib: RUNNING, now: 1e12, rows: 24, answers: [false] });
  await run(...EDITS, 'plan');
  t.match(output(), /actions:\n {2}\* Stop +group shop on alpha.*\nTotal: 0 started, 12 stopped/);
  await run('commit');
  t.match(output(), /^Planned actions:\n.*group shop.*\nTotal.*\n(?:WARNING.*\n)+This .*Do you want to go on/);
});

t.test('a pipe gets every action', async (t) => {
  const { run, stdout } = bench(t.testdir(), { cib: RUNNING, now: 1e12 });
  await run(...EDITS, 'plan');
  t.equal(stdout().match(/\* Stop +m\d+ on alpha/g)?.length, 12);
});
