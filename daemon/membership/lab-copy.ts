/** Simulates network partitions and the quorum device for a node of a lab copy. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { CopyStore } from '../../lib/agents/stand-ins/store.js';
import type { Configuration } from './configuration.js';
import type { Driver } from './driver.js';

/**
 * Follows corosync-qnetd's default: the partition with the most clients gets the vote; the lowest node id breaks ties.
 */
function hasDeviceVote(store: CopyStore, { nodes, self }: Configuration): boolean {
  const { withoutDevice } = store.conditions;
  const isUp = (name: string): boolean =>
    name === self.name || existsSync(join(store.nodeDirectory(name), 'run', 'membership'));
  const sides = nodes
    .filter(({ name }) => isUp(name) && !withoutDevice.includes(name))
    .sort((a, b) => a.id - b.id)
    .map(({ name }) => store.sideOf(name));
  const size = (side: string): number => sides.filter((each) => each === side).length;
  return [...sides].sort((a, b) => size(b) - size(a))[0] === store.sideOf(self.name);
}

export async function watchInjectedFaults(
  store: CopyStore,
  driver: Driver,
  current: () => Configuration,
): Promise<never> {
  let lastVote = '';
  const vote = (): void => {
    if (current().engine.quorum.deviceVotes === 0) return;
    const votes = hasDeviceVote(store, current());
    const key = `${driver.quorum.partition.sequence} ${votes}`;
    if (key !== lastVote) driver.post({ kind: 'device', votes });
    lastVote = key;
  };
  store.watch(() => {
    const { nodes, self } = current();
    const side = store.sideOf(self.name);
    driver.ignored = new Set(nodes.filter(({ name }) => store.sideOf(name) !== side).map(({ id }) => id));
    vote();
  });
  for (;;) {
    await driver.changed();
    vote();
  }
}
