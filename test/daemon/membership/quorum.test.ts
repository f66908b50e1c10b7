import t from 'tap';
import {
  countDevice,
  countVotes,
  expectVotes,
  lowerExpectedVotes,
  noQuorum,
  type Quorum,
  type QuorumOptions,
  recordStateSent,
} from '../../../daemon/membership/quorum.js';
import { MAJORITY } from '../../simulator/embedded.js';

/** The quorum state of each node across a series of configurations. */
class Votes {
  private readonly known = new Map<number, Quorum>();
  private sequence = 0;

  constructor(private readonly options: QuorumOptions) {}

  /**
   * @param deaf members that sent their state, but were lost before they received the others'
   * @returns `quorate votes/expected (needed)`
   */
  meet(members: readonly number[], { hasLeft = false, deaf = [] as readonly number[] } = {}): string {
    const voters = members.map((node) => {
      const { expectedVotes, quorate, memory } = this.known.get(node) ?? noQuorum(this.options);
      return { node, votes: 1, expectedVotes, quorate, memory };
    });
    const quorum = countVotes(this.options, ++this.sequence, voters, hasLeft);
    for (const node of deaf) {
      const before = this.known.get(node) ?? noQuorum(this.options);
      this.known.set(node, recordStateSent(before, quorum.partition));
    }
    return this.set(
      quorum,
      members.filter((node) => !deaf.includes(node)),
    );
  }

  restart(node: number): void {
    this.known.delete(node);
  }

  change(how: (options: QuorumOptions, now: Quorum) => Quorum): string {
    const newest = [...this.known.values()].reduce((a, b) => (a.partition.sequence > b.partition.sequence ? a : b));
    const members = [...this.known].filter(([, { partition }]) => partition === newest.partition);
    return this.set(
      how(this.options, newest),
      members.map(([node]) => node),
    );
  }

  private set(quorum: Quorum, members: readonly number[]): string {
    for (const node of members) this.known.set(node, quorum);
    return `${quorum.quorate ? 'yes' : 'no'} ${quorum.totalVotes}/${quorum.expectedVotes} (${quorum.quorum})`;
  }
}

const votes = (expectedVotes: number, options: Partial<QuorumOptions> = {}) =>
  new Votes({ ...MAJORITY, expectedVotes, ...options });

t.test('a majority has quorum', async (t) => {
  const five = votes(5);
  t.equal(five.meet([1, 2]), 'no 2/5 (3)');
  t.equal(five.meet([1, 2, 3]), 'yes 3/5 (3)');
  t.equal(five.meet([4, 5]), 'no 2/5 (3)');
  t.equal(five.meet([1, 2, 3, 4, 5, 6]), 'yes 6/6 (4)', 'more votes than expected are expected from then on');
});

t.test('two_node: one node is quorate once both have been members', async (t) => {
  const two = votes(2, { twoNode: true, waitForAll: true });
  t.equal(two.meet([1]), 'no 1/2 (1)');
  t.equal(two.meet([1, 2]), 'yes 2/2 (1)');
  t.equal(two.meet([1]), 'yes 1/2 (1)');
  two.restart(2);
  t.equal(two.meet([2]), 'no 1/2 (1)');
  t.equal(two.meet([1, 2]), 'yes 2/2 (1)');
});

t.test('wait_for_all: also after quorum was lost', async (t) => {
  const four = votes(4, { waitForAll: true });
  t.equal(four.meet([1, 2, 3]), 'no 3/4 (3)');
  t.equal(four.meet([1, 2, 3, 4]), 'yes 4/4 (3)');
  t.equal(four.meet([1, 2, 3]), 'yes 3/4 (3)');
  t.equal(four.meet([1, 2]), 'no 2/4 (3)');
  t.equal(four.meet([1, 2, 3]), 'yes 3/4 (3)', 'one comes from the partition that had it');
});

t.test('auto_tie_breaker: one half stays quorate', async (t) => {
  const lowest = votes(4, { autoTieBreaker: 'lowest' });
  lowest.meet([1, 2, 3, 4]);
  t.equal(lowest.meet([3, 4]), 'no 2/4 (3)');
  t.equal(lowest.meet([1, 2]), 'yes 2/4 (3)');
  const listed = votes(4, { autoTieBreaker: [3, 1] });
  listed.meet([1, 2, 3, 4]);
  t.equal(listed.meet([1, 2]), 'no 2/4 (3)');
  t.equal(listed.meet([3, 4]), 'yes 2/4 (3)');
  const odd = votes(5, { autoTieBreaker: 'lowest' });
  odd.meet([1, 2, 3, 4, 5]);
  t.equal(odd.meet([1, 2]), 'no 2/5 (3)', 'less than half');
});

t.test('last_man_standing: expected votes drop after a loss', async (t) => {
  const five = votes(5, { lastManStanding: true, waitForAll: true });
  five.meet([1, 2, 3, 4, 5]);
  t.equal(five.meet([1, 2, 3]), 'yes 3/5 (3)');
  t.equal(five.change(lowerExpectedVotes), 'yes 3/3 (2)');
  t.equal(five.meet([1, 2]), 'yes 2/3 (2)');
  for (const node of [4, 5]) five.restart(node);
  t.equal(five.meet([3, 4, 5]), 'no 3/3 (2)', 'the other two of the last three have it');
});

t.test('last_man_standing: a node never makes two partitions quorate', async (t) => {
  for (const isForgetful of [false, true]) {
    const five = votes(5, { lastManStanding: true, waitForAll: true });
    five.meet([1, 2, 3, 4, 5]);
    five.meet([3, 4, 5]);
    five.change(lowerExpectedVotes);
    five.meet([1, 4, 5], { deaf: [5] });
    t.equal(five.change(lowerExpectedVotes), 'yes 3/3 (2)');
    t.equal(five.meet([1, 4]), 'yes 2/3 (2)');
    if (isForgetful) five.restart(5);
    t.equal(five.meet([3, 5]), 'no 2/3 (2)', 'node 5 does not know, or has forgotten');
    t.equal(five.meet([1, 3, 5]), 'yes 3/3 (2)');
  }
});

t.test('allow_downscale, expected votes and a quorum device change the count', async (t) => {
  const three = votes(3, { allowDownscale: true });
  three.meet([1, 2, 3, 4, 5]);
  t.equal(three.meet([1, 2, 3, 4], { hasLeft: true }), 'yes 4/4 (3)', 'who leaves in order is not expected');
  const four = votes(4);
  t.equal(four.meet([1, 2]), 'no 2/4 (3)');
  t.equal(
    four.change((options, now) => expectVotes(options, now, 1)),
    'yes 2/2 (2)',
  );
  const device = votes(3, { deviceVotes: 1 });
  t.equal(device.meet([1]), 'no 1/3 (2)');
  t.equal(
    device.change((options, now) => countDevice(options, now, false, true)),
    'yes 2/3 (2)',
  );
});
