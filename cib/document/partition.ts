import type { Element } from '../xml/element.js';

/** The attributes of `cib` that describe the partition, not its configuration. */
export const PARTITION_ATTRIBUTES: readonly string[] = ['dc-uuid', 'have-quorum', 'no-quorum-panic'];

/** Gives `cib` the DC and the quorum of `running`. Replicas do this, so it is part of their protocol. */
export function adoptPartition(cib: Element, running: Element): void {
  for (const name of PARTITION_ATTRIBUTES) {
    const value = running.get(name);
    if (value === undefined) cib.unset(name);
    else cib.set(name, value);
  }
}
