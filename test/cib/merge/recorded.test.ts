import t from 'tap';
import { chainRenames, formatRenames, invertRenames, parseRenames } from '../../../cib/merge/recorded.js';

const CHAINS: readonly (readonly [changes: readonly string[], together: string | undefined])[] = [
  [['a>b', 'b>c'], 'a>c'],
  [['a>b', 'b>a'], undefined],
  [['a>b', 'b>'], 'a>'],
  [['a>t', 'b>a', 't>b'], 'b>a a>b'],
  [['a>b b>a', 'a>c'], 'a>b b>c'],
  // A new object took the id that was given up.
  [['a>b', 'a>c'], 'a>b >c'],
  [['a>', 'a>'], 'a>'],
  [['>a', 'a>'], undefined],
  [['nonsense > a>b>c a>b'], 'a>b'],
];

t.test('consecutive records become one', async (t) => {
  for (const [changes, together] of CHAINS) {
    t.equal(formatRenames(chainRenames(changes.map(parseRenames))), together, changes.join(', '));
  }
});

t.test('the reverse of a deletion is a creation', async (t) => {
  t.equal(formatRenames(invertRenames(parseRenames('a>b c>'))), 'b>a >c');
});
