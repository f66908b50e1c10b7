/** The guard's enumeration of splits, against the model's, which tries every one. */
import t from 'tap';
import type { NodeState } from '../../../../../lib/hosts/protection/nodes.js';
import { rivalriesIn } from '../../../../../lib/hosts/protection/splits.js';
import { fc } from '../../../../harness/property.js';
import { scaled } from '../../../../harness/scale.js';
import { quorateSplits } from './model.js';

/** @param votes by node id; a node without votes is not listed */
function fileWith(votes: readonly number[], options: 'plain' | 'tie' | 'ffsplit' | 'lms'): string {
  const total = votes.reduce((a, b) => a + b, 0);
  const entries = votes.flatMap((own, at) =>
    own ? ` node {\n name: n${at}\n nodeid: ${at + 1}\n quorum_votes: ${own}\n }\n` : [],
  );
  const device = { plain: 0, tie: 0, ffsplit: 1, lms: total - 1 }[options];
  const quorum = [
    ` expected_votes: ${total + device}\n`,
    device > 0 ? ` device {\n model: net\n votes: ${device}\n }\n` : '',
    options === 'plain' && entries.length === 2 ? ' two_node: 1\n' : '',
    options === 'tie' && total % 2 === 0 && total === entries.length ? ' auto_tie_breaker: 1\n' : '',
  ];
  return `quorum {\n${quorum.join('')}}\nnodelist {\n${entries.join('')}}\n`;
}

function rivalriesOf(files: readonly string[]) {
  const nodes = files.map((file, at): NodeState => ({ id: at + 1, name: `n${at}`, access: 'reachable', file }));
  return rivalriesIn(nodes);
}

t.test('the guard finds the splits that the model finds, and no others', async (t) => {
  const file = fc
    .tuple(
      fc.array(fc.constantFrom(1, 1, 1, 0, 2, 3), { minLength: 5, maxLength: 5 }),
      fc.constantFrom('plain', 'ffsplit', 'lms', 'tie'),
    )
    .map(([votes, options]) => fileWith(votes, options));
  const clusters = fc.tuple(file, file, fc.array(fc.boolean(), { minLength: 5, maxLength: 5 }));
  let unsafe = 0;
  for (const [old, changed, isSkipped] of fc.sample(clusters, { numRuns: scaled(300), unbiased: true })) {
    const files = isSkipped.map((each) => (each ? old : changed));
    const nodes = files.map((loaded, at) => ({ name: `n${at}`, started: loaded, loaded, sbd: undefined }));
    const splits = [...quorateSplits(nodes)].map((sides) => sides.map((side) => side.map(({ name }) => name)));
    const found = rivalriesOf(files);
    const pairs = splits.flatMap(([a = [], b = []]) =>
      a.flatMap((one) => b.map((other) => [one, other].sort().join(' '))),
    );
    const missed = pairs.filter((pair) => !found.has(pair));
    const keyOf = (sides: readonly (readonly string[])[]): string =>
      sides
        .map((side) => side.toSorted().join())
        .sort()
        .join('|');
    const invented = [...found.values()].filter(({ sides }) => !splits.map(keyOf).includes(keyOf(sides)));
    if (missed.length + invented.length > 0) t.fail('the splits differ', { files, missed, invented });
    if (splits.length > 0) unsafe++;
  }
  t.ok(unsafe > 30, `${unsafe} clusters have two quorate sides`);
});

t.test('the tie breaker also wins the smaller half of odd votes', async (t) => {
  const old = fileWith([2, 1, 1, 1, 1], 'ffsplit');
  const changed = fileWith([0, 1, 1, 1, 1], 'tie');
  t.ok(rivalriesOf([old, old, changed, old, old]).has('n0 n1'));
});

t.test('32 nodes are enumerated by their groups', async (t) => {
  for (const weightOf of [() => 1, (at: number) => 1 + (at % 4), (at: number) => 1 + at]) {
    const votes = Array.from({ length: 32 }, (_, at) => weightOf(at));
    const all = fileWith(votes, 'tie');
    // The nodes from `kept` on are removed, and they and one more keep the old file.
    const afterRemoval = (kept: number): string[] =>
      votes.map((_, at) => (at < kept - 1 ? fileWith(votes.slice(0, kept), 'tie') : all));
    t.equal(rivalriesOf(votes.map(() => all)).size, 0);
    t.equal(rivalriesOf(afterRemoval(30)).size, 0);
    t.ok(rivalriesOf(afterRemoval(12)).has('n0 n31'));
  }
});
