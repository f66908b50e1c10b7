import t from 'tap';
import { EmbeddedCluster } from '../../simulator/embedded.js';
import { Host } from '../../simulator/host.js';
import { Network } from '../../simulator/network.js';
import { Random } from '../../simulator/random.js';
import { Timeline } from '../../simulator/timeline.js';

/** In milliseconds; the same as in `EmbeddedCluster`. */
const TOKEN = 1000;

/** A merged cluster, with the member counts that the last node's peers see. */
class Nodes {
  readonly timeline = new Timeline();
  readonly hosts: readonly Host[];
  seen = 0;
  /** The lowest member count seen. */
  least = 0;
  private readonly cluster: EmbeddedCluster;

  constructor(count: number, seed: number) {
    const random = new Random(seed);
    const nodes = Array.from({ length: count }, (_, at) => ({ id: at + 1, name: `node${at + 1}` }));
    this.cluster = new EmbeddedCluster(new Network(this.timeline, random), nodes, {
      observe: (node, effect) => {
        if (effect.kind !== 'view' || node === count) return;
        this.seen = effect.quorum.partition.members.length;
        this.least = Math.min(this.least, this.seen);
      },
    });
    this.hosts = nodes.map(({ id }) => {
      const host = new Host(this.timeline);
      this.cluster.start(id, host);
      return host;
    });
    this.timeline.run(5000 + random.between(0, TOKEN));
    this.least = this.seen;
  }

  /** Until the others see fewer nodes. */
  loss(): number {
    const began = this.timeline.now;
    const before = this.seen;
    while (this.seen === before && this.timeline.now < began + 5 * TOKEN) this.timeline.run(1);
    return this.timeline.now - began;
  }
}

t.test('a silent node is lost after about the token timeout, and no sooner', async (t) => {
  for (const count of [2, 3, 5]) {
    for (let seed = 1; seed <= 10; seed++) {
      const nodes = new Nodes(count, seed);
      t.equal(nodes.seen, count);
      const last = nodes.hosts.at(-1) as Host;
      last.freeze();
      nodes.timeline.run(0.6 * TOKEN);
      last.thaw();
      nodes.timeline.run(3 * TOKEN);
      t.equal(nodes.least, count, 'a short pause does no harm');
      last.crash();
      const time = nodes.loss();
      t.ok(time > 0.7 * TOKEN && time < 1.2 * TOKEN, `${count} nodes, seed ${seed}: ${time} ms`);
    }
  }
});

t.test('a paused node does not mark its peers as failed', async (t) => {
  const nodes = new Nodes(3, 1);
  for (const host of nodes.hosts) host.freeze();
  nodes.timeline.run(3 * TOKEN);
  for (const host of nodes.hosts) host.thaw();
  nodes.timeline.run(3 * TOKEN);
  t.equal(nodes.least, 3);
});
