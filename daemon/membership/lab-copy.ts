/** The network and the quorum device of a node in a copy of a cluster. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { CopyStore } from '../../lib/agents/stand-ins/store.js';
import type { Configuration } from './configuration.js';
import type { Driver } from './driver.js';

/** As corosync-qnetd decides by default: for the partition with the most clients, and then the lowest node id. */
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

export async function followConditions(store: CopyStore, driver: Driver, current: () => Configuration): Promise<never> {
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
