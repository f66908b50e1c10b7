/** An edit that makes the cluster manage a resource again only releases its actions. This finds their own causes. */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { accountsOf } from '../../scheduler/explain/account.js';
import { subjectNamed } from '../../scheduler/explain/subject.js';
import { schedule } from '../../scheduler/schedule.js';
import type { Effect } from './impact.js';

/** The scores that a user or a failure has given, as opposed to those that follow from other resources. */
const OWN_SOURCES: readonly string[] = ['location', 'health', 'failure', 'ticket'];

export class UnderlyingCauses {
  private traced: Cluster | undefined;

  /** The scheduler's results after and before the edits. */
  constructor(
    private readonly cluster: Cluster,
    private readonly earlier: Cluster | undefined,
  ) {}

  /** @returns nothing for a resource that was managed before the edits */
  of(effect: Effect): readonly string[] {
    const { subject, from, to, causes, reason } = effect;
    if (this.earlier?.resourcesById.get(subject)?.managed !== false) return [];
    if (causes) return causes;
    const placement = from !== undefined && to !== undefined && from !== to ? this.ofMove(effect) : [];
    return placement.length > 0 || reason === undefined ? placement : [reason];
  }

  private ofMove({ subject: id, from, to }: Effect): string[] {
    this.traced ??= schedule(this.cluster.cib, { now: this.cluster.run.now, explain: true });
    const subject = subjectNamed(this.traced, id);
    const nodes = this.traced.nodes.filter(({ name }) => name === from || name === to);
    const accounts = subject ? accountsOf(subject, nodes) : [];
    const states = accounts.find(({ node }) => node === from)?.unavailable ?? [];
    if (states.length > 0) return states.map((state) => `${from} is ${state}`);
    return accounts.flatMap(({ node, contributions }) =>
      contributions
        .filter(({ source, score }) => OWN_SOURCES.includes(source) && (node === from ? score < 0 : score > 0))
        .map(({ text }) => text),
    );
  }
}
