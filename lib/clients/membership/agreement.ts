import type { VersionRange } from '../../os/versions.js';

/** The protocol versions that a group member announces. */
export interface Offer extends VersionRange {
  /** When the member started, in milliseconds since 1970. */
  readonly since: number;
}

export const speaks = ({ min, max }: VersionRange, version: number): boolean => min <= version && version <= max;

/**
 * The protocol version of a group: the highest that the most members support. A tie goes to the side with the
 * longest-running member, so that a joining node never displaces the other node of a pair.
 */
export function agreeOnVersion(offers: readonly Offer[]): number {
  const candidates = offers.map(({ max: version }) => {
    const starts = offers.filter((offer) => speaks(offer, version)).map(({ since }) => since);
    return { version, starts: starts.sort((a, b) => a - b) };
  });
  const seniority = (a: readonly number[], b: readonly number[]) =>
    a.map((since, index) => since - (b[index] ?? 0)).find((difference) => difference !== 0);
  candidates.sort(
    (a, b) => b.starts.length - a.starts.length || seniority(a.starts, b.starts) || b.version - a.version,
  );
  return candidates[0]?.version ?? 0;
}
