/** Terms, and positions in the WAL. See docs/design/postgresql.md. */

/** One attempt at a promotion. */
export interface Term {
  /** Rises when an operator accepts a loss. */
  readonly epoch: number;
  readonly number: number;
  /** Random, so that no two attempts are equal. */
  readonly id: string;
}

/** The WAL of one term. It ends where the next era of its lineage begins. */
export interface Era {
  readonly term: Term;
  readonly begin: number;
}

/** The end of a node's WAL, with the term that wrote its last record. */
export interface Position {
  readonly term: Term;
  readonly lsn: number;
}

export const compareTerms = (a: Term, b: Term): number =>
  a.epoch - b.epoch || a.number - b.number || Number(a.id > b.id) - Number(a.id < b.id);

export const isSameTerm = (a: Term | undefined, b: Term | undefined): boolean =>
  a !== undefined && b !== undefined && compareTerms(a, b) === 0;

export const comparePositions = (a: Position, b: Position): number => compareTerms(a.term, b.term) || a.lsn - b.lsn;

/** Stands for the WAL that a database had before the agent managed it. */
export const originOf = (timeline: number): Era => ({ term: { epoch: 0, number: timeline, id: '' }, begin: 0 });

/** The eras of which a node has at least one record. */
export const erasUpTo = (lineage: readonly Era[], lsn: number): Era[] => lineage.filter(({ begin }) => begin < lsn);

/** @returns the LSN at which a lineage leaves a term; undefined if it never had that term */
export function endOfTerm(lineage: readonly Era[], term: Term): number | undefined {
  const index = lineage.findIndex((era) => isSameTerm(era.term, term));
  return index < 0 ? undefined : (lineage[index + 1]?.begin ?? Number.POSITIVE_INFINITY);
}

const HALF = 2 ** 32;

export const formatLsn = (lsn: number): string =>
  `${Math.floor(lsn / HALF).toString(16)}/${(lsn % HALF).toString(16)}`.toUpperCase();

export function parseLsn(text: string): number {
  const [high = '', low = ''] = text.split('/');
  return Number.parseInt(high, 16) * HALF + Number.parseInt(low, 16);
}
