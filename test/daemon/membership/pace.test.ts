import t from 'tap';
import { EmbeddedCluster } from '../../simulator/embedded.js';
import { Host } from '../../simulator/host.js';
import { Network } from '../../simulator/network.js';
import { Random } from '../../simulator/random.js';
import { Timeline } from '../../simulator/timeline.js';

/**
 * Node 2 of an idle ring sends messages at an interval.
 * @returns how often the token passes it, and the worst delay
 */
async function traffic(count: number, messages: number, intervalMs: number, size = 100) {
  const timeline = new Timeline();
  const nodes = Array.from({ length: count }, (_, at) => ({ id: at + 1, name: `node${at + 1}` }));
  let rotations = 0;
  const cluster = new EmbeddedCluster(new Network(timeline, new Random(1)), nodes, {
    observe(node, effect) {
      if (node === 2 && effect.kind === 'send' && effect.packet.kind === 'token') rotations++;
    },
  });
  for (const { id } of nodes) cluster.start(id, new Host(timeline));
  const delays: number[] = [];
  const received = (data: Buffer) => void delays.push(timeline.now - data.readDoubleLE());
  const joining = cluster.connect(2, 1).then((membership) => membership.join('test', { changed() {}, received }));
  await timeline.play(5000);
  const group = await joining;
  rotations = 0;
  for (let sent = 0; sent < messages; sent++) {
    const data = Buffer.alloc(size);
    data.writeDoubleLE(timeline.now);
    group.send(data);
    await timeline.play(intervalMs);
  }
  const busyRotations = rotations;
  await timeline.play(5000);
  t.equal(delays.length, messages, 'all messages arrive');
  return { rotations: busyRotations, delay: Math.max(...delays) };
}

t.test('in a large ring, messages share rotations of the token', async (t) => {
  const { rotations, delay } = await traffic(24, 200, 5);
  t.ok(rotations <= 25, `${rotations} rotations`);
  t.ok(delay < 100, `${delay} simulated ms`);
});

t.test('the token does not pause in a small ring, or while packets are queued', async (t) => {
  t.ok((await traffic(3, 200, 5)).rotations >= 200);
  // 42 rotations of 17 packets, which would take 40 ms each with a pause
  const { delay } = await traffic(24, 1, 5, 1_000_000);
  t.ok(delay < 1200, `${delay} simulated ms`);
});
