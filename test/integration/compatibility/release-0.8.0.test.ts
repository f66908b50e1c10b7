/**
 * Commit 5ba944bf wrote the fixture; never edit it. These are scheduler inputs of a restart of `db`, which prefers node1
 * but ran on node2. While `db` was starting again, `mail` was added.
 */
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { runCommandLine } from '../../harness/command-line.js';
import { fixture } from './fixture.js';

const { copyFixture } = fixture('release-0.8.0');

async function transitionOf(t: Test, file: string): Promise<string> {
  const HOME = copyFixture(t);
  return (await runCommandLine(`crm_simulate --run --xml-file ${join(HOME, file)}`, { env: { HOME } })).stdout;
}

t.test('a return mark lets its resource start, and has no other effect', async (t) => {
  t.match(await transitionOf(t, 'returning.xml'), /Start +db +\( node1 \)/);
});

t.test('only the dependants of an action in flight wait for it', async (t) => {
  t.match(
    await transitionOf(t, 'in-flight.xml'),
    /Start +web .* in progress \(blocked\)\n.*Start +mail +\( node1 \)\n/,
  );
});
