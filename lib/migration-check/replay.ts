/** Runs one scheduler input through both schedulers. */
import type { TransitionChange } from '../../cib/cluster/model/graph.js';
import { CibError } from '../../cib/result/error.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { Element } from '../../cib/xml/element.js';
import type { InstalledScheduler } from '../clients/cib/capabilities.js';
import { ChangeComparison, type Effect, effectOf, installedChanges } from '../editing/impact.js';
import { schedule } from '../scheduler/schedule.js';

export interface Disagreement {
  /** The actions that only Pacemaker plans. */
  readonly pacemaker: readonly Effect[];
  readonly metronome: readonly Effect[];
  /** Without metronome's documented safeguards, the schedulers agree. */
  readonly bySafeguard: boolean;
}

export type Replay =
  | { readonly kind: 'agrees' }
  | ({ readonly kind: 'differs' } & Disagreement)
  /** Our scheduler refuses the input. */
  | { readonly kind: 'rejected'; readonly reason: string }
  /** Our scheduler accepts it, and there is no transition to compare with. */
  | { readonly kind: 'skipped'; readonly reason: string };

export async function replay(
  cib: Element,
  run: { readonly now: number; readonly sanitized: boolean },
  scheduler: InstalledScheduler | undefined,
): Promise<Replay> {
  const failure = (error: unknown): CibError => {
    if (error instanceof CibError) return error;
    throw error;
  };
  const ourRun = async (safeguards: boolean) =>
    schedule((await upgradeConfigured(cib, { forOurDaemons: true })).root, { ...run, safeguards });
  const [theirs, ours] = await Promise.all([
    scheduler && installedChanges(scheduler, cib, run).catch(failure),
    ourRun(true).catch(failure),
  ]);
  if (ours instanceof CibError) return { kind: 'rejected', reason: ours.message };
  if (!theirs) return { kind: 'skipped', reason: "Pacemaker's crm_simulate is not installed on this host" };
  if (theirs instanceof CibError) return { kind: 'skipped', reason: theirs.message };
  const comparison = new ChangeComparison(ours);
  if (comparison.areSame(theirs, ours.changes)) return { kind: 'agrees' };
  const only = (a: readonly TransitionChange[], b: readonly TransitionChange[]) =>
    comparison
      .without(a, b)
      .filter((change) => !b.some((other) => comparison.isPartOf(change, other)))
      .map(effectOf);
  return {
    kind: 'differs',
    pacemaker: only(theirs, ours.changes),
    metronome: only(ours.changes, theirs),
    bySafeguard: comparison.areSame(theirs, (await ourRun(false)).changes),
  };
}
