import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { type DocumentState, type Entry, NO_CLIENT, type Ordered } from '../../../daemon/cib/ordering.js';
import type { Disk } from './disk.js';
import { ALONE, begin, freshDisk, randomFrom, START, tick } from './simulation.js';

const CHANGE = {
  client: NO_CLIENT,
  id: 0,
  now: 0,
  request: { operation: 'create', section: 'crm_config', input: parseXml('<cluster_property_set id="s"/>') },
} as const;

const TAKEOVER: Entry = {
  kind: 'install',
  document: { text: START.replace('epoch="1"', 'epoch="9"'), configurationTerm: 3 },
  sequence: 5,
  term: 7,
};

/**
 * Run a daemon of a cluster that tells it these, until its power is cut.
 * @returns what it says it holds at the end
 */
async function live(disk: Disk, entries: readonly Entry[]): Promise<DocumentState | undefined> {
  let tell = (_: Ordered) => {};
  let state: DocumentState | undefined;
  const { scheduler } = await begin(disk, randomFrom(1), {
    checkpointBytes: 1e9,
    checkpointDelay: 1e9,
    openOrdering(sequence, term, told) {
      tell = told;
      const described = (now: DocumentState) => {
        state = now;
      };
      const ignore = () => {};
      return Object.assign(ALONE(sequence, term, ignore), { described, stored: ignore });
    },
  });
  for (const entry of [...entries, { kind: 'describe' } as const]) {
    tell({ kind: 'entry', entry });
    while (await scheduler.run());
  }
  scheduler.stop();
  return state;
}

t.test('a synced CIB keeps its configuration term, also after a restart', async (t) => {
  const disk = freshDisk();
  t.equal((await live(disk, [TAKEOVER]))?.configurationTerm, 3);
  t.match(await live(disk, []), { configurationTerm: 3, version: { epoch: 9 } });
});

t.test("a daemon that runs alone on a stopped node's directory does not outrank the cluster", async (t) => {
  const disk = freshDisk();
  await live(disk, [TAKEOVER]);
  for (const id of ['a', 'b']) {
    const life = await begin(disk, randomFrom(1));
    life.driver.submit(1, 1, { ...CHANGE.request, input: parseXml(`<cluster_property_set id="${id}"/>`) });
    await tick(life);
    life.scheduler.stop();
  }
  t.match(await live(disk, []), { configurationTerm: 7, version: { epoch: 11 } });
});

t.test('a change advances the configuration term', async (t) => {
  const disk = freshDisk();
  const change: Entry = { kind: 'request', job: CHANGE, sequence: 6, quorate: true, established: true };
  t.equal((await live(disk, [TAKEOVER, change]))?.configurationTerm, 7);
  t.match(await live(disk, []), { configurationTerm: 7, version: { epoch: 10 } });
});
