import t from 'tap';
import type { FencingAction } from '../../../lib/clients/fencer/fencer.js';
import type { QuorumFlag } from '../../../lib/clients/membership/administration.js';
import { UNKNOWN_AGENT } from '../../../lib/fencing/device.js';
import { durationsIn } from '../../../lib/health/collect/local.js';
import { membershipFacts } from '../../../lib/health/collect/membership.js';
import { rehearse } from '../../../lib/health/collect/rehearsal.js';
import { parseFacts } from '../../../lib/health/facts.js';
import { factsFor } from './clusters.js';

t.test('no device is queried when that could fence a node or delay fencing', async (t) => {
  const queried = (): never => {
    throw new Error('a device was queried');
  };
  const attempt = (parameters: Record<string, string>, registered = ['power'], history: FencingAction[] = []) =>
    rehearse({
      fencer: {
        devices: async (target) => (target ? queried() : registered),
        history: async () => history,
        run: queried,
      },
      devices: [{ id: 'power', agent: 'fence_power', parameters }],
      targets: ['n2'],
      describe: async () => UNKNOWN_AGENT,
      now: () => 0,
    });
  for (const name of ['pcmk_monitor_action', 'pcmk_list_action', 'pcmk_status_action', 'option']) {
    for (const action of ['off', 'reboot', 'lrm://', '']) await t.rejects(attempt({ [name]: action }), /could fence/);
  }
  await t.rejects(attempt({ pcmk_host_argument: 'action' }), /could fence/);
  await t.rejects(attempt({}, ['power', 'manual']), /manual is registered outside the CIB/);
  const pending: FencingAction = { id: '1', target: 'n2', action: 'off', state: 'pending', origin: 'n1', client: 'x' };
  await t.rejects(attempt({}, ['power'], [pending]), /in progress/);
  await t.rejects(attempt({ pcmk_monitor_action: 'status' }), /was queried/, 'a harmless mapping is rehearsed');
});

t.test('the nodes that quorum depends on', async (t) => {
  const essential = async (total: number, quorum: number, ...flags: QuorumFlag[]) => {
    const engine = {
      self: 1,
      get: async (key: string) => (key.startsWith('runtime.') ? { type: 'u32' as const, value: '3000' } : undefined),
      keys: async () => [],
      votes: async () => ({ votes: 1, expected: total, highestExpected: total, total, quorum, flags }),
      quorum: async () => ({ quorate: true, ring: { representative: 1, sequence: 1 }, members: [1, 2] }),
    };
    return (
      await membershipFacts(
        engine,
        ['1', '2'].map((id) => ({ id, name: `n${id}` })),
      )
    ).essential;
  };
  t.same(await essential(2, 2), ['n1', 'n2']);
  t.same(await essential(2, 1, '2Node'), []);
  t.same(await essential(3, 2, 'Qdevice'), []);
  t.same(await essential(2, 2, 'AutoTieBreaker'), ['n1']);
});

t.test('durations come from successful operations and fencing', async (t) => {
  const line = (second: number, event: object): string =>
    JSON.stringify({ time: new Date(1000 * second), node: 'n1', ...event });
  const start = { kind: 'action', resource: 'web', action: 'start', interval: 0, target: 'n1' };
  const fencing = { target: 'n2', action: 'reboot', origin: 'n1', succeeded: true };
  const log = [
    '{"cut":',
    line(1, { ...start, took: 700, failed: false }),
    line(2, { ...start, took: 20_000, failed: true }),
    line(3, { ...fencing, kind: 'fencing' }),
    line(8, { ...fencing, kind: 'fenced' }),
    line(9, { ...fencing, kind: 'fencing' }),
    line(99, { ...fencing, kind: 'fenced', delegate: 'a human' }),
    line(100, { ...fencing, kind: 'fencing' }),
    line(112, { kind: 'lost', target: 'n2' }),
    line(113, { ...fencing, kind: 'fenced' }),
    line(200, { ...fencing, kind: 'fencing' }),
    line(213, { ...fencing, kind: 'fenced', took: 800 }),
  ];
  t.same(
    durationsIn(log.join('\n')).map(({ subject, ms }) => `${subject} ${ms}`),
    ['web 700', 'n2 5000', 'n2 800'],
  );
});

t.test("another node's answer is validated", async (t) => {
  const [facts] = JSON.parse(JSON.stringify(factsFor({})));
  t.same(parseFacts(`Welcome\n${JSON.stringify(facts)}\n`), facts);
  for (const text of ['', 'null', '{}', JSON.stringify({ ...facts, rehearsal: [{}] })])
    t.equal(parseFacts(text), undefined);
});
