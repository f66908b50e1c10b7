import t from 'tap';
import { joinTyped } from '../../../shell/syntax/continuations.js';

const START = 'primitive db Dummy params';

t.test('typed lines are joined as those of a file', async (t) => {
  for (const [before, line, joined] of [
    ['url="pg://host/db?a=1&', 'b=2"', 'url="pg://host/db?a=1&b=2"'],
    ['url="pg://host/', '    db"', 'url="pg://host/db"'],
    ['a=1 ', '  b=2', 'a=1 b=2'],
    ['a=1', 'b=2', 'a=1 b=2'],
    ['a=1', '  op monitor interval=5s', 'a=1 op monitor interval=5s'],
  ])
    t.equal(joinTyped(`${START} ${before}`, line ?? ''), `${START} ${joined}`);
});
