import { many, nothing } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { labNode, openLab } from './open.js';

export const CUT = command({
  name: 'cut',
  summary: 'Partition the network between nodes',
  help: 'A single node is isolated from all others. With several, the first stays with the unnamed nodes and the rest form the other partition: `cut node1 node2` separates node2 from node1, and a third node stays with node1. `heal` merges all partitions.',
  examples: ['cut node3', 'cut node1 node2'],
  effect: 'operates',
  grammar: many(labNode, 1),
  async run(nodes, session) {
    const { near, far } = await openLab(session).cut(nodes);
    return remarks(`Network partitioned between ${far.join(', ')} and ${near.join(', ')}`);
  },
});

export const HEAL = command({
  name: 'heal',
  summary: 'Heal all network partitions',
  effect: 'operates',
  grammar: nothing,
  async run(_, session) {
    await openLab(session).heal();
    return remarks('All network partitions healed');
  },
});
