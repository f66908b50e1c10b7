/** The rows of `get` as text. */
import { scoreText } from '../../../cib/number/score.js';
import { formatInterval } from '../../../cib/time/interval.js';
import { recentTimeText } from '../../../cib/time/text.js';
import { labelsInColumn, summarisedLabels } from '../../../lib/services/obstacle-labels.js';
import { type Cell, type Row, shownState, type TableName } from '../../../lib/status/rows/columns.js';
import type { Console } from '../../console.js';
import { linesText } from '../../result.js';

export type Rows = readonly Readonly<Record<string, Cell>>[];

const ESCAPES: Readonly<Record<string, string>> = { '\t': '\\t', '\n': '\\n', '\r': '\\r', '\\': '\\\\' };

/** Never empty, because `read` and `awk` treat adjacent tabs as one. */
const fieldText = (cell: Cell | undefined): string =>
  String(cell ?? '').replace(/[\t\n\r\\]/g, (char) => ESCAPES[char] ?? char) || '-';

export const tabSeparated = (columns: readonly string[], rows: Rows, hasHeader: boolean): string =>
  linesText(
    [...(hasHeader ? [columns] : []), ...rows.map((row) => columns.map((name) => fieldText(row[name])))].map((fields) =>
      fields.join('\t'),
    ),
  );

const ALARMING_STATE = /^(?:multi-active|failed|unreachable|unknown|unclean|down|degraded)\b/;

type Terminal = Pick<Console, 'paint' | 'columns'>;

/** The columns that a narrow terminal omits, in this order. Others imply them, or `describe` shows them. */
export const EXPENDABLE: Partial<Record<TableName, readonly string[]>> = {
  nodes: ['online', 'id', 'quorate'],
  resources: ['failed', 'agent', 'target_role'],
  failures: ['exit_code'],
  operations: ['id'],
};

function shownText(name: string, cell: Cell | undefined): string {
  if (typeof cell !== 'number') return fieldText(cell);
  return name.endsWith('_ms') ? formatInterval(cell) : name === 'fail_count' ? scoreText(cell) : String(cell);
}

const GAP = '  ';

/**
 * For a terminal. To save width, it omits the columns that are empty in every row, and then the expendable ones. The last
 * columns, if they still do not fit, go below their row.
 */
export function rowsTable(
  all: readonly string[],
  rows: Rows,
  terminal: Terminal,
  expendable: readonly string[] = [],
): string {
  const room = terminal.columns || Infinity;
  let columns = all
    .filter((name) => rows.some((row) => row[name] !== null))
    .map((name) => {
      const heading = name.replace(/_ms$/, '').toUpperCase();
      const width = rows.reduce((most, row) => Math.max(most, shownText(name, row[name]).length), heading.length);
      return { name, heading, width };
    });
  const isTooWide = (): boolean => columns.reduce((sum, { width }) => sum + GAP.length + width, -GAP.length) > room;
  for (const each of expendable) if (isTooWide()) columns = columns.filter(({ name }) => name !== each);
  const below: string[] = [];
  while (columns.length > 2 && isTooWide()) below.unshift(columns.pop()?.name as string);
  const lineOf = (textOf: (column: (typeof columns)[number]) => string): string =>
    columns
      .map((column) => textOf(column).padEnd(column.width))
      .join(GAP)
      .trimEnd();
  const lines = rows.flatMap((row) => {
    const line = lineOf(({ name }) => shownText(name, row[name]));
    const more = below.flatMap((name) => (row[name] === null ? [] : `${GAP}${name}: ${shownText(name, row[name])}`));
    return [ALARMING_STATE.test(String(row['state'])) ? terminal.paint.state.error(line) : line, ...more];
  });
  return linesText([lineOf(({ heading }) => heading), ...lines]);
}

export function servicesTable(rows: readonly Row<'services'>[], terminal: Terminal, now: number): string {
  const compact = rows.map((row) => ({
    ...row,
    state: shownState({ ...row, isDown: row.missing !== null }, labelsInColumn(row.holds)),
    holds: row.holds && summarisedLabels(labelsInColumn(row.holds)).join(','),
    missing: row.state === 'degraded' ? row.missing : null,
    since: row.since && recentTimeText(Date.parse(row.since), now),
  }));
  return rowsTable(
    ['id', 'state', 'nodes', 'promoted', 'missing', 'failures', 'holds', 'unmonitored', 'since'],
    compact,
    terminal,
    ['since'],
  );
}

const withRole = (id: string, role: string | null): string => (role === null ? id : `${id}:${role}`);

function constraintPhrase(row: Row<'constraints'>): string {
  const { type, resource, role, target, score, kind, set, rule, expires } = row;
  const isNegative = (score ?? 0) < 0;
  const verbs: Readonly<Record<string, string>> = {
    location: isNegative ? 'avoids' : 'on',
    colocation: isNegative ? 'apart from' : 'with',
    order: 'after',
    ticket: 'needs ticket',
  };
  return [
    withRole(resource, role),
    set && `in ${type} set ${set}`,
    target ? `${verbs[type]} ${withRole(target, row.target_role)}` : rule && `by rule ${rule}`,
    type === 'ticket' && kind && `(loss-policy=${kind})`,
    expires && `until ${expires}`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** The eleven columns of constraints are too wide for a terminal. */
export function constraintsTable(rows: readonly Row<'constraints'>[], terminal: Terminal): string {
  const scoreOf = ({ type, kind, score }: Row<'constraints'>): string | null =>
    (type === 'order' && kind) || (score === null ? null : scoreText(score));
  const compact = rows.map((row) => ({ id: row.id, score: scoreOf(row), constraint: constraintPhrase(row) }));
  return rowsTable(['id', 'score', 'constraint'], compact, terminal);
}
