import { type TestCluster, testContract } from '../lib/clients/membership/contract.js';
import { EmbeddedCluster } from './embedded.js';
import { Host } from './host.js';
import { Network } from './network.js';
import { Random } from './random.js';
import { Timeline } from './timeline.js';

const NODES = [1, 2, 3].map((id) => ({ id, name: `node${id}` }));
const WAIT_TIMEOUT_MS = 60_000;

async function start(): Promise<TestCluster> {
  const timeline = new Timeline();
  const network = new Network(timeline, new Random(1));
  const cluster = new EmbeddedCluster(network, NODES);
  // Time passes by itself, as tests wait for promises.
  let closed = false;
  const passing = (async () => {
    while (!closed) await timeline.play(1);
  })();
  const until = async (what: string, holds: () => boolean) => {
    for (const end = timeline.now + WAIT_TIMEOUT_MS; !holds(); await new Promise((resolve) => setImmediate(resolve)))
      if (timeline.now > end) throw new Error(`never came: ${what}`);
  };
  for (const { id } of NODES) cluster.start(id, new Host(timeline));
  let pid = 100;
  const observer = await cluster.connect(1, 1);
  await until('the nodes are together', () => observer.view.members.length === NODES.length);
  return {
    until,
    connect: (node) => cluster.connect(node, ++pid),
    kill: async (node) => cluster.stop(node),
    start: async (node) => cluster.start(node, new Host(timeline)),
    cut: async (node, off) => {
      if (off) network.split([[node], NODES.map(({ id }) => id).filter((id) => id !== node)]);
      else network.heal();
    },
    close: async () => {
      closed = true;
      await passing;
    },
  };
}

testContract('embedded engine, simulated', start);
