import t, { type Test } from 'tap';
import { FIRST_SEED as FIRST, seedsOr } from './seeds.js';
import { partAndMeet, startTogether, tell } from './story.js';

/** `SEED=n` tells one story, `SEEDS=n` so many. */
async function tellAll(t: Test, count: number, story: (seed: number) => Promise<unknown>): Promise<void> {
  for (let seed = FIRST; seed < FIRST + count; seed++) await story(seed);
  t.pass(`${count} stories of a cluster from SEED=${FIRST}`);
}

t.test('nodes that start within a moment come to rest', { timeout: 0 }, (t) => tellAll(t, seedsOr(60), startTogether));

t.test('whatever happens, no resource runs twice, and all is well in the end', { timeout: 0 }, (t) =>
  tellAll(t, seedsOr(12), (seed) => tell(seed, 10)),
);

t.test('the same where the network comes apart, and each node has a CIB of its own', { timeout: 0 }, (t) =>
  tellAll(t, seedsOr(20), (seed) => tell(seed, 10, true)),
);

t.test('parts that meet again know what runs where, whichever CIB wins', { timeout: 0 }, (t) =>
  tellAll(t, seedsOr(20), partAndMeet),
);

t.test('one thing after another, before the cluster has dealt with the last', { timeout: 0 }, (t) =>
  tellAll(t, seedsOr(150), (seed) => tell(seed, 0.2, true, 2500)),
);

t.test('a node is back before its fencing is confirmed', (t) => t.resolves(tell(5222, 0.2, true, 2500)));
