/** What the operator of a two-node cluster is told while a disk fails or a CIB manager hangs. */
import t from 'tap';
import { storageFailuresIn } from '../../../cib/document/storage.js';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { DiskHealth } from '../../simulator/disk-health.js';
import { Host } from '../../simulator/host.js';
import { FakeMembership } from '../../simulator/membership.js';
import { Random } from '../../simulator/random.js';
import { type SimulatedCib, startCib } from '../../simulator/replicated-cib.js';
import { Timeline } from '../../simulator/timeline.js';
import { freshDisk } from './simulation.js';

const NODES = [1, 2].map((id) => ({ id, name: `node${id}` }));
const PROMPT_MS = 7000;
const SETTLE_MS = 15_000;

class Node {
  readonly health = new DiskHealth();
  readonly disk = freshDisk();
  process!: Host;
  cib!: SimulatedCib;
  close = (): void => {};
}

class Pair {
  readonly timeline = new Timeline();
  readonly nodes = [new Node(), new Node()] as const;
  private readonly random = new Random(1);
  private readonly membership = new FakeMembership(this.timeline, this.random, NODES);
  private pid = 0;

  async boot(): Promise<this> {
    for (const { id } of NODES) this.membership.start(id, new Host(this.timeline));
    for (const node of this.nodes) this.restart(node);
    await this.timeline.play(SETTLE_MS);
    return this;
  }

  restart(node: Node): void {
    node.process?.crash();
    node.close();
    node.process = new Host(this.timeline);
    const pid = ++this.pid;
    const connection = this.membership.connect(this.nodes.indexOf(node) + 1, pid, node.process);
    node.close = () => connection.close();
    void startCib(node.process, this.random, node.disk, 'boot', connection, pid, () => {}, node.health).then((cib) => {
      node.cib = cib;
    });
  }

  /** @returns `ok`, an error code, or `no answer` */
  async add({ cib }: Node, id: string): Promise<string> {
    let outcome = 'no answer';
    const input = parseXml(`<cluster_property_set id="${id}"/>`);
    void cib.ask({ operation: 'create', section: 'crm_config', input }).then((answer) => {
      outcome = answer instanceof CibError ? answer.code : 'ok';
    });
    await this.timeline.play(PROMPT_MS);
    return outcome;
  }

  async text({ cib }: Node): Promise<string> {
    const answer = await cib.ask({ operation: 'query' });
    if (answer instanceof CibError) throw answer;
    return answer.text;
  }

  async failures(node: Node): Promise<string[]> {
    await this.timeline.play(SETTLE_MS);
    return storageFailuresIn(parseXml(await this.text(node))).map(({ node, reason }) => `${node}: ${reason}`);
  }
}

const REASONS = { full: /^node2: ENOSPC/, 'read-only': /^node2: EROFS/, hung: /^node2: the disk has not responded/ };

for (const fault of ['full', 'read-only', 'hung'] as const)
  for (const when of ['running', 'starting'])
    t.test(`a ${fault} disk on a ${when} node`, async (t) => {
      const pair = await new Pair().boot();
      const [healthy, failed] = pair.nodes;
      failed.health.set(fault);
      if (when === 'starting') pair.restart(failed);
      await pair.timeline.play(SETTLE_MS);
      t.equal(await pair.add(failed, 'meanwhile'), 'cib_save');
      for (const node of pair.nodes) t.match(await pair.text(node), 'id="meanwhile"');
      t.match(await pair.failures(healthy), [REASONS[fault]]);
      await t.rejects(failed.cib.driver.history({}), { code: 'EIO' });

      failed.health.set(undefined);
      t.same(await pair.failures(healthy), []);
      t.equal(await pair.add(healthy, 'afterwards'), 'ok');
      t.match(String(failed.disk.get('/var/lib/pacemaker/cib/cib.xml')), 'id="meanwhile"');
    });

t.test('the history of a slow disk has the changes that queries show', async (t) => {
  const pair = await new Pair().boot();
  const [, slow] = pair.nodes;
  slow.health.set('slow');
  void slow.cib.ask({
    operation: 'create',
    section: 'crm_config',
    input: parseXml('<cluster_property_set id="new"/>'),
  });
  await pair.timeline.play(100);
  t.match(await pair.text(slow), 'id="new"');
  const history = slow.cib.driver.history({ configuration: true });
  await pair.timeline.play(SETTLE_MS);
  t.match((await history).at(-1)?.patch, 'id="new"');
});

t.test('a starting daemon continues without a peer that hangs, which rejoins when it runs again', async (t) => {
  const pair = await new Pair().boot();
  const [hung, starting] = pair.nodes;
  hung.process.freeze();
  pair.restart(starting);
  t.same(await pair.failures(starting), ['node1: its CIB manager (pacemaker-based) does not respond']);
  t.equal(await pair.add(starting, 'meanwhile'), 'cib_save', 'one disk of two acknowledges nothing');
  hung.process.thaw();
  t.same(await pair.failures(starting), []);
  t.equal(await pair.text(hung), await pair.text(starting));
  t.match(await pair.text(hung), 'id="meanwhile"');
});

t.test('the history marks the changes that a full disk has missed', async (t) => {
  const pair = await new Pair().boot();
  const [healthy, full] = pair.nodes;
  await pair.add(healthy, 'before');
  full.health.set('full');
  await pair.add(healthy, 'missed');
  full.health.set(undefined);
  await pair.timeline.play(SETTLE_MS);
  await pair.add(healthy, 'after');
  const gapsOn = async ({ cib }: Node) =>
    (await cib.driver.history({ configuration: true })).flatMap(({ to, resumesAt }) =>
      resumesAt ? [[to.epoch, resumesAt.epoch]] : [],
    );
  t.same(await gapsOn(healthy), []);
  t.same(await gapsOn(full), [[1, 2]]);
});
