import type { VersionRange } from '../../os/versions.js';

/** What a member of a group says about itself. */
export interface Offer extends VersionRange {
  /** When it started, in milliseconds since 1970. */
  readonly since: number;
}

export const speaks = ({ min, max }: VersionRange, version: number): boolean => min <= version && version <= max;

/**
 * The protocol version of a group: the highest that the most members speak. Between camps of equal size, the one
 * with the longest-running member wins, so that a newcomer never displaces the other node of a pair.
 */
export function agreeOnVersion(offers: readonly Offer[]): number {
  const camps = offers.map(({ max: version }) => {
    const starts = offers.filter((offer) => speaks(offer, version)).map(({ since }) => since);
    return { version, starts: starts.sort((a, b) => a - b) };
  });
  const seniority = (a: readonly number[], b: readonly number[]) =>
    a.map((since, index) => since - (b[index] ?? 0)).find((difference) => difference !== 0);
  camps.sort((a, b) => b.starts.length - a.starts.length || seniority(a.starts, b.starts) || b.version - a.version);
  return camps[0]?.version ?? 0;
}
