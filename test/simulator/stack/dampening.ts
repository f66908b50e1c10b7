import type { Write } from '../../../daemon/attributes/writes.js';
import { attributesOver } from '../../../lib/clients/attributes/live.js';
import type { Member } from '../../../lib/clients/membership/membership.js';
import type { Site } from './site.js';

const NAME = 'pingd';

/** A dampened attribute, as `ocf:pacemaker:ping` sets it. No change may reach the CIB before its delay is over. */
export class DampenedAttribute {
  onViolation = (_text: string): void => {};
  /** By value, its node and when it was set. Each value is used once. */
  private readonly changes: { readonly node: string; readonly at: number }[] = [];
  /** By node, the index of the last change that was written. */
  private readonly lastWritten = new Map<string, number>();

  constructor(private readonly site: Site) {}

  change({ id, name: node }: Member): void {
    const { machines, timeline, configuration } = this.site;
    const value = String(this.changes.push({ node, at: timeline.now }) - 1);
    const update = { name: NAME, value, dampening: configuration.dampeningMs };
    const machine = machines.get(id);
    machine
      ?.connect(machine.system, 'attributes', 'attrd_updater')
      .then((connection) => attributesOver(connection).update([update]))
      .catch(() => {});
  }

  /** The delay counts from the oldest change that the written value replaces. */
  check({ values }: Write): void {
    const { timeline, configuration } = this.site;
    for (const { name, value } of values) {
      const node = name === NAME ? this.changes[Number(value)]?.node : undefined;
      const last = this.lastWritten.get(node ?? '') ?? -1;
      if (node === undefined || Number(value) <= last) continue;
      const oldest = this.changes.find((change, index) => change.node === node && index > last);
      const age = Math.round(timeline.now - (oldest?.at ?? 0));
      if (age < configuration.dampeningMs) this.onViolation(`dampened ${NAME} of ${node} is written after ${age} ms`);
      this.lastWritten.set(node, Number(value));
    }
  }
}
