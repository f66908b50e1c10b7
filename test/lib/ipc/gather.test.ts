import t from 'tap';
import { FrameGatherer } from '../../../lib/ipc/gather.js';

t.test('the frames of one turn share a write, and keep their order', async (t) => {
  const writes: string[] = [];
  const gatherer = new FrameGatherer((bytes) => writes.push(bytes.toString()));
  const large = 'x'.repeat(100_000);
  for (const text of ['a', 'b', large, 'c', 'd']) gatherer.add(Buffer.from(text));
  t.same(writes, ['ab', large]);
  await Promise.resolve();
  t.same(writes.slice(2), ['cd']);
  gatherer.add(Buffer.from('e'));
  gatherer.flush();
  await Promise.resolve();
  t.same(writes.slice(3), ['e'], 'a flushed frame is written once');
});
