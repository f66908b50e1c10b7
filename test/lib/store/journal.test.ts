import t from 'tap';
import { prunableSegments } from '../../../lib/store/journal.js';

t.test('pruning leaves no gap in the history', async (t) => {
  const segments = [1, 16, 16, 1].map((size, i) => ({ name: `journal-${i}`, size }));
  t.same(prunableSegments(segments, 3, 20), ['journal-1', 'journal-0']);
});
