/** When a wait ends, on a cluster whose scheduler always shows a start. */
import t from 'tap';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import type { ControllerClient } from '../../../lib/clients/controller/controller.js';
import { waitForIdle, waitForJoin } from '../../../lib/waiting/wait-loop.js';

interface World {
  /** The DC's state after so many seconds; undefined if it does not answer. */
  state(seconds: number): string | undefined;
  readonly isPacemaker?: boolean;
  readonly hasWork?: boolean;
  readonly delay?: string;
  readonly needsDc?: boolean;
}

async function wait({ state, isPacemaker, hasWork = true, delay = '0', needsDc = false }: World) {
  const cib = `<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="1"><configuration>
<crm_config><cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="false"/><nvpair id="d" name="transition-delay" value="${delay}"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="n1"/></nodes><resources>${hasWork ? '<primitive id="a" class="ocf" provider="x" type="Y"/>' : ''}</resources><constraints/></configuration>
<status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>`;
  let time = 0;
  const progress: string[] = [];
  const client = {
    backend: 'live',
    call: async () => ({ output: parseXml(cib) }),
    subscribe: async () => () => {},
    installedScheduler: async () => (isPacemaker ? {} : undefined),
  } as unknown as CibClient;
  const status = async () => ({ state: state(time / 1000) ?? (await Promise.reject(new CibError('ENXIO'))) });
  const waiter = {
    now: () => new Date(1e12 + time),
    async sleep(milliseconds: number) {
      time += milliseconds;
    },
    controller: async () => ({ status, close() {} }) as unknown as ControllerClient,
    progress: (text: string) => void progress.push(text),
    timeoutMs: 60_000,
  };
  const end = await waitForIdle(client, waiter, { needsDc }).then(
    () => 'idle',
    (error: CibError) => [error.message, ...error.details].join('\n'),
  );
  return { end, seconds: time / 1000, progress };
}

const idle = () => 'S_IDLE';
const busyFor = (limit: number) => (seconds: number) => (seconds < limit ? 'S_TRANSITION_ENGINE' : 'S_IDLE');

const CASES: readonly [string, World, end: RegExp, least: number, most: number][] = [
  ['nothing to do', { state: idle, hasWork: false }, /^idle$/, 0, 0],
  ['the DC executes actions that the CIB does not show', { state: busyFor(5), hasWork: false }, /^idle$/, 5, 5.9],
  ['an idle DC gets time to react', { state: idle }, /^idle$/, 2, 3],
  ['and the transition delay', { state: idle, delay: '10s' }, /^idle$/, 12, 13],
  ['a busy DC', { state: busyFor(30) }, /^idle$/, 30, 33],
  ['the deadline', { state: busyFor(100) }, /within 60 s\nPending actions:\n.*a_start_0\ton n1/s, 60, 61],
  ['no DC', { state: () => undefined, needsDc: true }, /can't find DC/, 20, 24],
  ['a cluster that is starting', { state: (seconds) => (seconds < 40 ? undefined : 'S_IDLE') }, /^idle$/, 40, 43],
];

for (const isPacemaker of [false, true]) {
  t.test(isPacemaker ? 'on Pacemaker' : 'on our daemons', async (t) => {
    for (const [name, world, expected, least, most] of CASES) {
      const { end, seconds } = await wait({ ...world, isPacemaker });
      t.match(end, expected, name);
      t.ok(least <= seconds && seconds <= most, `${name}: ${seconds} s of simulated time`);
    }
  });
}

t.test('progress names an action, and is erased', async (t) => {
  t.same((await wait({ state: busyFor(3) })).progress, ['Waiting (2 s): start a on n1 and 1 more', '']);
});

t.test('a node has joined only once it can run resources', async (t) => {
  const stages = [
    'in_ccm="false" crmd="offline" join="down" expected="down"',
    'in_ccm="true" crmd="offline" join="down" expected="down"',
    'in_ccm="true" crmd="online" join="pending" expected="down"',
    'in_ccm="true" crmd="online" join="member" expected="member"',
  ];
  let stage = 0;
  const cib = () => `<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
<configuration><crm_config/><nodes><node id="1" uname="n1"/></nodes><resources/><constraints/></configuration>
<status><node_state id="1" uname="n1" ${stages[stage]}/></status></cib>`;
  const client = {
    backend: 'live',
    call: async () => ({ output: parseXml(cib()) }),
    subscribe: async () => () => {},
    installedScheduler: async () => ({}),
  } as unknown as CibClient;
  const waiter = { now: () => new Date(1e12), sleep: async () => void stage++, controller: () => Promise.reject() };
  await waitForJoin(client, waiter, ['n1']);
  t.equal(stage, stages.length - 1);
});
