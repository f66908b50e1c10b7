/** The delay between a change and the probe, so that one probe covers many changes. */
const PROBE_DELAY_MS = 5000;
/**
 * Timeout for the writer's answer, measured from the delivery of the probe. A delivery stall in that period causes an
 * unnecessary but harmless change of writer.
 */
const ANSWER_TIMEOUT_MS = 10_000;

/** Marks an empty update as a probe. Managers of every release confirm it like a client's update. */
export const PROBE_TICKET = -1;

/**
 * Finds a writer that no longer writes, because it or its CIB manager hangs. Changes are followed by a probe, which the
 * writer confirms when it has no write under way.
 */
export class WriterWatch {
  private probeAt: number | undefined;
  private answerBy: number | undefined;

  get deadline(): number | undefined {
    return this.answerBy ?? this.probeAt;
  }

  /** The writer has something to write. */
  expectWrite(now: number): void {
    this.probeAt ??= now + PROBE_DELAY_MS;
  }

  probeDelivered(now: number): void {
    this.answerBy ??= now + ANSWER_TIMEOUT_MS;
  }

  confirmed(): void {
    this.answerBy = undefined;
  }

  /** The writer or the members have changed. */
  restart(now: number): void {
    this.answerBy = undefined;
    this.probeAt = now + PROBE_DELAY_MS;
  }

  /** @returns what is due now */
  tick(now: number): 'probe' | 'replace' | undefined {
    if (now < (this.deadline ?? Number.POSITIVE_INFINITY)) return undefined;
    const isUnanswered = this.answerBy !== undefined;
    this.probeAt = undefined;
    this.answerBy = undefined;
    return isUnanswered ? 'replace' : 'probe';
  }
}
