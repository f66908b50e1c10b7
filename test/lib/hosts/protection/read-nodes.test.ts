import t from 'tap';
import type { QuorumView } from '../../../../lib/corosync/tally.js';
import { nodeStates } from '../../../../lib/hosts/protection/read-nodes.js';

const FILE = `nodelist {\n${[1, 2, 3, 4].map((id) => `node {\nname: n${id}\nnodeid: ${id}\n}\n`).join('')}}\n`;
const VIEW: QuorumView = {
  self: 1,
  members: [1, 2].map((id) => ({ id, name: `n${id}`, votes: 1, hasDeviceVote: false })),
  expected: 4,
  deviceVotes: 0,
  isTwoNode: false,
  isQuorate: false,
  tieBreaker: undefined,
};

t.test('a node is reachable, a member or unknown, also if the local host has another name', async (t) => {
  for (const host of ['n1', 'n1.example.com']) {
    const files = new Map([host, 'n3'].map((name) => [name, FILE]));
    t.same(
      nodeStates(FILE, files, new Map([[host, VIEW]])).map(
        (node) => `${node.name} ${node.access} ${node.running?.expected}`,
      ),
      ['n1 reachable 4', 'n3 reachable undefined', 'n2 member 4', 'n4 unknown 4'],
    );
  }
});
