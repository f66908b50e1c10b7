import t from 'tap';
import { CibError } from '../../../../cib/result/error.js';
import { joinState, type NodeQueries } from '../../../../tools/pcs/cluster/joined.js';

const NODES = ['a', 'b', 'c'];

/** The states of the three nodes, and the Corosync members that the first sees. */
const CASES = [
  ['stopped dc member', 'a', 'waiting'],
  ['dc dc member', 'a', 'waiting'],
  ['dc dc member', 'abc', 'waiting'],
  ['dc unreachable member', 'a', 'waiting'],
  ['member dc unreachable', 'abc', 'joined'],
  ['dc member member', 'abc', 'joined'],
  ['dc member dc', 'ab', 'joined'],
  ['dc stopped stopped', 'a', 'joined'],
  ['dc unreachable stopped', 'a', 'unconfirmed'],
] as const;

t.test('a started node waits for its running peers', async (t) => {
  for (const [states, members, expected] of CASES) {
    const queries: NodeQueries = {
      async status(node) {
        const state = states.split(' ')[NODES.indexOf(node)];
        if (state === 'unreachable') throw new CibError('ENOTCONN');
        return state === 'stopped' ? {} : { online: true, pending: false, is_dc: state === 'dc' };
      },
      view: async () => ({
        isQuorate: members.length > 1,
        members: [...members].map((name, id) => ({ id, name, votes: 1, hasDeviceVote: false })),
      }),
    };
    t.equal(await joinState(queries, 'a', NODES), expected, `${states}; members ${members}`);
  }
});
