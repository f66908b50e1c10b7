import { type TestCluster, testContract } from '../lib/clients/membership/contract.js';
import { Host } from './host.js';
import { FakeMembership } from './membership.js';
import { Random } from './random.js';
import { Timeline } from './timeline.js';

const NODES = [1, 2, 3].map((id) => ({ id, name: `node${id}` }));
const WAIT_TIMEOUT_MS = 60_000;

async function start(seed: number): Promise<TestCluster> {
  const timeline = new Timeline();
  const fake = new FakeMembership(timeline, new Random(seed), NODES);
  const until = async (what: string, holds: () => boolean) => {
    for (const end = timeline.now + WAIT_TIMEOUT_MS; !holds(); await timeline.play(1))
      if (timeline.now > end) throw new Error(`seed ${seed}: never came: ${what}`);
  };
  for (const { id } of NODES) fake.start(id, new Host(timeline));
  let pid = 100;
  const observer = fake.connect(1, 1);
  await until('the nodes are together', () => observer.view.members.length === NODES.length);
  return {
    until,
    connect: async (node) => fake.connect(node, ++pid),
    kill: async (node) => fake.stop(node),
    start: async (node) => fake.start(node, new Host(timeline)),
    cut: async (node, off) => {
      if (off) fake.partition(NODES.map(({ id }) => id).filter((id) => id !== node));
      else fake.heal();
    },
    close: async () => {},
  };
}

for (let seed = 1; seed <= 5; seed++) testContract(`seed ${seed}`, () => start(seed));
