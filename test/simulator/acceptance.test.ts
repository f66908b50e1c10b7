/** Single cases of acceptances and handovers. `custody.test.ts` has the random ones. */
import t from 'tap';
import type { Request } from '../../cib/operations/request.js';
import { parseXml } from '../../cib/xml/parse.js';
import { ROLLBACK_PROGRAM } from '../../daemon/cib/settings.js';
import { ACCEPT, UNBLOCK } from './acceptance-story.js';
import { Minorities, type Quorum, setting } from './custody-story.js';
import { Random } from './random.js';

const SUCCESS = { version: Object };
const PROVISIONAL = { code: 'cib_save', message: /provisional/ };
const NOTICE = '<provisional_changes';

class Nodes extends Minorities {
  static async of(size: number, quorum?: Quorum, seed = 1): Promise<Nodes> {
    const nodes = new Nodes(new Random(seed), size, quorum);
    await nodes.gather();
    await nodes.answer(1, setting('first'));
    return nodes;
  }

  /** These nodes run afterwards. The others crash. */
  async only(...ids: number[]): Promise<void> {
    for (const id of this.ids) if (!ids.includes(id)) this.powerOff(id);
    for (const id of ids) if (!this.running.has(id)) this.start(id);
    await this.timeline.play(4000);
  }

  /** Stops the daemons at the same time, and each node's engine as soon as its daemon has exited. */
  async shutDown(...ids: number[]): Promise<void> {
    for (const id of ids) void this.stop(id).then(() => this.powerOff(id));
    await this.timeline.play(3000);
  }

  change(id: number, request: Request): ReturnType<Minorities['answer']> {
    return this.answer(id, request, 7000);
  }

  async text(id: number): Promise<string> {
    await this.timeline.play(2000);
    return ((await this.answer(id, { operation: 'query' })) as { text: string }).text;
  }

  /** The names of the settings, once all nodes have met. */
  async outcome(): Promise<string[]> {
    await this.gather();
    return (await this.text(1)).match(/(?<=<cluster_property_set id="set-)\w+/g) ?? [];
  }
}

/** Node 2 runs alone, and lacks a change that node 1 has acknowledged. */
async function stale(before?: Request): Promise<Nodes> {
  const nodes = await Nodes.of(2);
  if (before) await nodes.answer(1, before);
  await nodes.shutDown(2);
  await nodes.change(1, setting('absent'));
  await nodes.only(2);
  return nodes;
}

t.test('what uses an acceptance', async (t) => {
  const ticket = parseXml('<status><tickets><ticket_state id="a" granted="true"/></tickets></status>');
  const rows: Record<string, [Request, string[]]> = {
    "a user's change": [setting('own'), ['first', 'own']],
    "an agent's change": [{ ...setting('own'), options: { acceptsProvisional: true } }, ['first', 'own']],
    "a daemon's change": [
      { ...setting('own'), origin: { user: 'root', client: 'pacemaker-controld' } },
      ['first', 'absent'],
    ],
    "the cluster's revert of a lease": [
      { ...setting('own'), origin: { user: 'hacluster', client: ROLLBACK_PROGRAM } },
      ['first', 'absent'],
    ],
    'a write without effect': [{ ...setting('first'), operation: 'modify' }, ['first', 'absent']],
    'a dry run': [{ ...setting('own'), options: { dryRun: true } }, ['first', 'absent']],
    'a ticket': [{ operation: 'modify', section: 'status', input: ticket }, ['first', 'absent']],
  };
  for (const [name, [request, outcome]] of Object.entries(rows)) {
    const nodes = await stale();
    await nodes.answer(2, { ...setting('dc'), origin: { user: 'root', client: 'pacemaker-controld' } }, 7000);
    await nodes.answer(2, { ...setting('dc'), operation: 'delete', origin: { user: 'root', client: 'rollback' } });
    await nodes.timeline.play(10_000);
    t.match(await nodes.answer(2, ACCEPT), SUCCESS);
    t.match(await nodes.answer(2, request, 500), SUCCESS, `${name} is acknowledged at once`);
    t.same(await nodes.outcome(), outcome, name);
  }
});

t.test('a confirmation uses it', async (t) => {
  const nodes = await stale({ ...setting('trial'), confirmWithin: 3_600_000 });
  await nodes.answer(2, ACCEPT);
  t.match(await nodes.answer(2, { operation: 'confirm' }), SUCCESS);
  t.same(await nodes.outcome(), ['first', 'trial']);
});

t.test("the absent node's confirmation wins against the rollback of the trial", async (t) => {
  const nodes = await Nodes.of(2);
  const origin = { user: 'hacluster', client: ROLLBACK_PROGRAM };
  await nodes.answer(1, { ...setting('trial'), confirmWithin: 3_600_000 });
  await nodes.shutDown(2);
  t.match(await nodes.change(1, { operation: 'confirm' }), SUCCESS);
  await nodes.timeline.play(1000);
  await nodes.only(2);
  await nodes.answer(2, UNBLOCK);
  await nodes.answer(2, { operation: 'rollback', lease: { step: 'claim', owner: 'the child' }, origin });
  t.match(await nodes.answer(2, { ...setting('trial'), operation: 'delete', lease: { step: 'end' }, origin }), SUCCESS);
  t.same(await nodes.outcome(), ['first', 'trial']);
});

t.test('a refused confirmation does not use it', async (t) => {
  const nodes = await stale({ ...setting('trial'), confirmWithin: 3_600_000 });
  await nodes.answer(2, ACCEPT);
  t.match(await nodes.answer(2, { operation: 'confirm', lease: { revision: '0.99.0' } }), { code: 'ENXIO' });
  await nodes.answer(2, { operation: 'rollback', lease: { step: 'claim', owner: 'a client' } });
  t.match(await nodes.answer(2, { operation: 'confirm' }), { code: 'ETIME' });
  t.same(await nodes.outcome(), ['first', 'trial', 'absent']);
});

t.test('it keeps the provisional changes that precede it', async (t) => {
  const nodes = await stale();
  t.match(await nodes.change(2, setting('own')), PROVISIONAL);
  t.match(await nodes.answer(2, ACCEPT), SUCCESS);
  t.same(await nodes.outcome(), ['first', 'own']);
});

t.test('`unblock` gives nothing up for a provisional change of the split that this node has lost', async (t) => {
  const nodes = await Nodes.of(2);
  nodes.membership.partition([1], [2]);
  await nodes.timeline.play(2000);
  t.match(await nodes.answer(2, { ...setting('agent'), options: { acceptsProvisional: true } }), SUCCESS);
  nodes.fence(1, 2);
  t.match(await nodes.change(1, setting('survivor')), SUCCESS);
  await nodes.only(2);
  t.match(await nodes.answer(2, UNBLOCK), SUCCESS);
  t.same(await nodes.outcome(), ['first', 'survivor']);
});

t.test('it outlasts a restart, but no change of the members', async (t) => {
  const nodes = await stale();
  t.match(await nodes.text(2), /<provisional_changes[^>]* absent="node1" until="return"/);
  await nodes.answer(2, ACCEPT);
  t.notMatch(await nodes.text(2), NOTICE);
  await nodes.only();
  await nodes.only(2);
  t.notMatch(await nodes.text(2), NOTICE);
  t.same(await nodes.outcome(), ['first', 'absent']);
  nodes.membership.partition([1], [2]);
  t.match(await nodes.text(2), /<provisional_changes[^>]* absent="node1" until="fencing"/);
  t.match(await nodes.answer(2, setting('own'), 100_000), PROVISIONAL);
  nodes.fence(2, 1);
  t.notMatch(await nodes.text(2), NOTICE);
});

t.test('a client learns at once why its change waits', async (t) => {
  const nodes = await Nodes.of(2);
  nodes.membership.partition([1], [2]);
  await nodes.timeline.play(2000);
  const reasons: string[] = [];
  const { driver } = nodes.running.get(1)!.cib!;
  const ignore = (): void => {};
  driver.attach(1000, {
    done: ignore,
    failed: ignore,
    event: ignore,
    flush: ignore,
    delayed: (_, reason) => reasons.push(reason),
  });
  driver.submit(1000, 1, { ...setting('own'), origin: { user: 'root', client: 'test' } });
  await nodes.timeline.play(200);
  t.match(reasons, [/^the change is in effect; waiting up to \d+s .* when node2 is fenced$/]);
});

t.test('the later of two used acceptances wins', async (t) => {
  const nodes = await Nodes.of(2);
  for (const [id, name] of [
    [2, 'a'],
    [2, 'b'],
    [1, 'later'],
  ] as const) {
    await nodes.only();
    await nodes.only(id);
    await nodes.answer(id, ACCEPT);
    t.match(await nodes.answer(id, setting(name)), SUCCESS);
  }
  t.same(await nodes.outcome(), ['first', 'later'], 'although the other side has the higher admin_epoch');
});

t.test('the custodians of a side that was given up count no more', async (t) => {
  const nodes = await Nodes.of(3);
  await nodes.shutDown(2);
  await nodes.shutDown(3);
  // Each restart raises the term of node 1.
  for (let count = 0; count < 8; count++) {
    await nodes.only();
    await nodes.only(1);
  }
  await nodes.only(2, 3);
  await nodes.answer(2, ACCEPT);
  await nodes.change(2, setting('accepted'));
  await nodes.shutDown(3);
  t.match(await nodes.change(2, setting('alone')), SUCCESS);
  await nodes.only(1, 3);
  t.match(await nodes.change(3, setting('fork')), PROVISIONAL);
  t.same(await nodes.outcome(), ['first', 'accepted', 'alone']);
});

t.test('after an orderly stop, any majority is final', async (t) => {
  const rows: [size: number, stops: number[][], starts: number[]][] = [
    [3, [[1], [2], [3]], [1, 2]],
    [3, [[1], [2], [3]], [1, 3]],
    [3, [[1, 2, 3]], [1, 2]],
    [3, [[1, 2, 3]], [2, 3]],
    [3, [[1], [2, 3]], [1, 2]],
    [4, [[1], [2], [3], [4]], [1, 2, 3]],
    [5, [[1], [2], [3], [4], [5]], [1, 2, 4]],
    [5, [[1, 2, 3, 4, 5]], [1, 2, 3]],
  ];
  for (const [size, stops, starts] of rows)
    for (const seed of [1, 2, 3]) {
      const nodes = await Nodes.of(size, 'majority', seed);
      const expected = ['first'];
      for (const ids of stops) {
        if (2 * nodes.running.size > size) {
          await nodes.change(size, setting(`before${ids[0]}`));
          expected.push(`before${ids[0]}`);
        }
        await nodes.shutDown(...ids);
      }
      await nodes.only(...starts);
      const name = `${stops.join(' | ')}, then ${starts}`;
      t.match(await nodes.change(starts[0]!, setting('after')), SUCCESS, name);
      t.same(await nodes.outcome(), [...expected, 'after'], name);
    }
});

t.test('the votes of stopped daemons make no change final', async (t) => {
  const nodes = await Nodes.of(3, 'majority');
  for (const id of [1, 2]) {
    void nodes.stop(id);
    await nodes.timeline.play(200);
    t.notOk(nodes.running.get(id)?.close, 'the handover does not delay the stop');
    nodes.record(3, id, 'down');
  }
  t.match(await nodes.change(3, setting('alone')), PROVISIONAL);
  await nodes.only();
  await nodes.only(1, 2);
  t.match(await nodes.change(1, setting('majority')), SUCCESS);
  t.same(await nodes.outcome(), ['first', 'majority']);
});
