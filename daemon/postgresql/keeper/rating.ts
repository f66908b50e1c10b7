/** Keeps a node's score and its readers steady through a change of the primary. */
import { lockedOut } from '../core/reach.js';
import type { Standing } from '../core/standing.js';
import { primaryOf, type View } from '../core/view.js';
import type { Shown } from './cluster.js';

/** A standby keeps its score for this long after the primary has gone, so that a switchover goes as planned. */
const SCORE_GRACE_MS = 5000;
/** A primary's report outlasts its connections while its shutdown waits for the archiver. */
const DISCONNECTED_GRACE_MS = 10_000;
/** A standby keeps its readers for this long beside a primary from which it does not stream. */
const READERS_GRACE_MS = 30_000;

export class Rating {
  private score: number | undefined;
  private decidedAt = 0;
  private readableUntil = 0;

  show(view: View, standing: Standing, now: number): Shown {
    if (!standing.isUndecided) this.decidedAt = now;
    const graceMs = view.peers.some(({ office }) => office) ? DISCONNECTED_GRACE_MS : SCORE_GRACE_MS;
    const isInGrace = standing.isUndecided && now < this.decidedAt + graceMs;
    this.score = (isInGrace ? this.score : undefined) ?? standing.score;
    return { ...standing, score: this.score, readable: this.readable(view, standing, now) };
  }

  private readable(view: View, { state }: Standing, now: number): Shown['readable'] {
    const { kind } = view.server;
    const isOut = ['primary', 'catching-up', 'rewinding', 'copying', 'failed'].includes(state);
    const awaitsPrimary = now < this.readableUntil && kind === 'standby' && !primaryOf(view);
    if (isOut || kind === 'stopped' || lockedOut(view).length > 0) this.readableUntil = 0;
    else if (state === 'streaming' || awaitsPrimary) this.readableUntil = now + READERS_GRACE_MS;
    if (state === 'primary') return 'primary';
    return now < this.readableUntil ? 'standby' : undefined;
  }
}
