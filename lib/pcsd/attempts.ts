/** Rate-limits failed logins by address, with exponential backoff. */

interface Failures {
  readonly count: number;
  /** Logins are refused until this time, in milliseconds since 1970. */
  readonly until: number;
}

export type Attempts = ReadonlyMap<string, Failures>;

/** Failures without a delay: users mistype, and many nodes may share one address. */
const FREE_FAILURES = 5;
const FIRST_DELAY_MS = 1000;
const MAX_DELAY_MS = 300_000;
const MAX_ADDRESSES = 10_000;

/** IPv6 addresses count by /64 prefix, because a client usually controls the whole prefix. */
const sourceOf = (address: string): string => {
  const mapped = /^::ffff:([\d.]+)$/i.exec(address)?.[1];
  if (mapped !== undefined || !address.includes(':')) return mapped ?? address;
  const [head = '', tail] = address.split('::');
  const groups = head === '' ? [] : head.split(':');
  const zeros = tail === undefined ? 0 : 8 - groups.length - (tail === '' ? 0 : tail.split(':').length);
  const all = [...groups, ...Array.from({ length: zeros }, () => '0'), ...(tail ?? '').split(':')];
  return all.slice(0, 4).join(':');
};

/** The time until an address may try to log in again; 0 if it may now. */
export function retryDelaySeconds(attempts: Attempts, address: string, now: number): number {
  const { until = 0 } = attempts.get(sourceOf(address)) ?? {};
  return Math.max(0, Math.ceil((until - now) / 1000));
}

/** Entries expire after the longest delay. */
export function recordFailure(attempts: Attempts, address: string, now: number): Attempts {
  const source = sourceOf(address);
  const kept = [...attempts].filter(([other, { until }]) => other !== source && now - until < MAX_DELAY_MS);
  const before = attempts.get(source);
  const count = before !== undefined && now - before.until < MAX_DELAY_MS ? before.count + 1 : 1;
  const wait = count <= FREE_FAILURES ? 0 : Math.min(MAX_DELAY_MS, FIRST_DELAY_MS * 2 ** (count - FREE_FAILURES - 1));
  return new Map([...kept.slice(-MAX_ADDRESSES), [source, { count, until: now + wait }]]);
}
