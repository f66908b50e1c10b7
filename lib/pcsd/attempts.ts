/** Failed log-ins by address: who guesses passwords has to wait longer and longer. */

interface Failures {
  readonly count: number;
  /** Milliseconds since 1970 until which this address is not heard. */
  readonly until: number;
}

export type Attempts = ReadonlyMap<string, Failures>;

/** Failures after which an address has to wait: people mistype, and many nodes may share one address. */
const FREE = 5;
/** Milliseconds of the first wait, which doubles, and of the longest. */
const [FIRST, LONGEST] = [1000, 300_000];
/** Addresses that are remembered. */
const MOST = 10_000;

/** Whoever has one IPv6 address has all of its network. */
const sourceOf = (address: string): string => {
  const mapped = /^::ffff:([\d.]+)$/i.exec(address)?.[1];
  if (mapped !== undefined || !address.includes(':')) return mapped ?? address;
  const [head = '', tail] = address.split('::');
  const groups = head === '' ? [] : head.split(':');
  const zeros = tail === undefined ? 0 : 8 - groups.length - (tail === '' ? 0 : tail.split(':').length);
  const all = [...groups, ...Array.from({ length: zeros }, () => '0'), ...(tail ?? '').split(':')];
  return all.slice(0, 4).join(':');
};

/** Seconds that an address has to wait for its next log-in; 0 if it may try. */
export function waitOf(attempts: Attempts, address: string, now: number): number {
  const { until = 0 } = attempts.get(sourceOf(address)) ?? {};
  return Math.max(0, Math.ceil((until - now) / 1000));
}

/** What is known after one more failure. Nobody is remembered for longer than the longest wait. */
export function failed(attempts: Attempts, address: string, now: number): Attempts {
  const source = sourceOf(address);
  const kept = [...attempts].filter(([other, { until }]) => other !== source && now - until < LONGEST);
  const before = attempts.get(source);
  const count = before !== undefined && now - before.until < LONGEST ? before.count + 1 : 1;
  const wait = count <= FREE ? 0 : Math.min(LONGEST, FIRST * 2 ** (count - FREE - 1));
  return new Map([...kept.slice(-MOST), [source, { count, until: now + wait }]]);
}
