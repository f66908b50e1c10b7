/** Which request gets a busy device first, and which running queries must make way for it. */

const QUERIES: ReadonlySet<string> = new Set(['list', 'monitor', 'status']);
/** A working device answers within this time. Some allow one session only, and are slow to notice that it was cut. */
export const QUERY_GRACE_MS = 5000;

export interface Contender {
  readonly action: string;
  /** A query that a fencing or unfencing needs to find its devices. */
  readonly isForFencing?: boolean | undefined;
}

export interface Running extends Contender {
  /** Monotonic milliseconds: when its agent was started. */
  readonly runSince: number;
  readonly isCancelled?: boolean;
}

export interface Cancellation<Each> {
  readonly query: Each;
  /** Monotonic milliseconds. */
  readonly at: number;
}

export const isQuery = (action: string): boolean => QUERIES.has(action);

function rankOf({ action, isForFencing }: Contender): number {
  if (!isQuery(action)) return 2;
  return isForFencing ? 1 : 0;
}

/** The sort is stable, so requests of one rank keep their order. */
export const byPrecedence = <Each extends Contender>(requests: readonly Each[]): Each[] =>
  requests.toSorted((a, b) => rankOf(b) - rankOf(a));

/**
 * The query that is to end for a waiting request, and when. A device cancels one at a time.
 * @param running the requests that hold the device's action slots
 */
export function queryToCancel<Each extends Running>(
  waiting: Contender,
  running: readonly Each[],
): Cancellation<Each> | undefined {
  if (running.some(({ isCancelled }) => isCancelled)) return undefined;
  const [query] = running.filter((each) => rankOf(each) < rankOf(waiting)).sort((a, b) => a.runSince - b.runSince);
  return query && { query, at: query.runSince + QUERY_GRACE_MS };
}
