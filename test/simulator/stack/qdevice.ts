import type { Member } from '../../../lib/clients/membership/membership.js';
import type { Machine } from './machine.js';
import type { Site } from './site.js';

/** A quorum device with the `ffsplit` algorithm: of two halves, the first to ask gets its vote. */
export class Qdevice {
  isUp = true;
  /** Whether the nodes behind a network cut still reach it. */
  reachesCutOff = true;
  /** A half has won the vote, so it may fence these running nodes. */
  onOutvoted = (_names: readonly string[]): void => {};
  private holders: readonly Machine[] = [];

  constructor(private readonly site: Site) {}

  private reaches({ node, system }: Machine): boolean {
    return this.isUp && system.isRunning && (this.reachesCutOff || !this.site.isCutOff(node.name));
  }

  votesFor(name: string): boolean {
    return this.holders.some((machine) => machine.node.name === name && this.reaches(machine));
  }

  isQuorate(members: readonly Member[]): boolean {
    const { nodelist, machines } = this.site;
    const asking = members.flatMap(({ id }) => machines.get(id) ?? []);
    if (members.length * 2 < nodelist.length) return false;
    if (members.length * 2 === nodelist.length) {
      const holders = this.holders.filter((machine) => this.reaches(machine));
      const isTaken = holders.length >= members.length && !holders.some((machine) => asking.includes(machine));
      if (isTaken || !asking.some((machine) => this.reaches(machine))) return false;
      const isNew = asking.length !== this.holders.length || asking.some((machine) => !this.holders.includes(machine));
      if (isNew)
        this.onOutvoted([...machines.values()].filter((m) => !asking.includes(m)).map(({ node }) => node.name));
    }
    this.holders = asking;
    return true;
  }
}
