/** The rows of `get` as text. */
import { scoreText } from '../../../cib/number/score.js';
import { type Cell, type Row, shownState } from '../../../lib/status/rows/columns.js';
import { holdsInColumn, summarisedHolds } from '../../../lib/status/rows/hold.js';
import type { Paint } from '../../syntax/paint.js';

export type Rows = readonly Readonly<Record<string, Cell>>[];

const ESCAPES: Readonly<Record<string, string>> = { '\t': '\\t', '\n': '\\n', '\r': '\\r', '\\': '\\\\' };

/** Never empty, because `read` and `awk` treat adjacent tabs as one. */
const fieldText = (cell: Cell | undefined): string =>
  String(cell ?? '').replace(/[\t\n\r\\]/g, (char) => ESCAPES[char] ?? char) || '-';

const fieldsOf = (columns: readonly string[], rows: Rows): string[][] =>
  rows.map((row) => columns.map((name) => fieldText(row[name])));

export const tabSeparated = (columns: readonly string[], rows: Rows, hasHeader: boolean): string =>
  [...(hasHeader ? [columns] : []), ...fieldsOf(columns, rows)].map((fields) => `${fields.join('\t')}\n`).join('');

const ALARMING_STATE = /^(?:failed|unreachable|unclean|down|degraded)\b/;

/** For a terminal. To save width, it omits the columns that are empty in every row. */
export function rowsTable(all: readonly string[], rows: Rows, paint: Paint): string {
  const columns = all.filter((name) => rows.some((row) => row[name] !== null));
  const headings = columns.map((name) => name.toUpperCase());
  const body = fieldsOf(columns, rows);
  const widths = headings.map(({ length }, at) =>
    body.reduce((most, row) => Math.max(most, row[at]?.length ?? 0), length),
  );
  const lineOf = (fields: readonly string[]): string =>
    fields
      .map((field, at) => field.padEnd(widths[at] ?? 0))
      .join('  ')
      .trimEnd();
  const lines = body
    .map(lineOf)
    .map((line, at) => (ALARMING_STATE.test(String(rows[at]?.['state'])) ? paint.state.error(line) : line));
  return `${[lineOf(headings), ...lines].join('\n')}\n`;
}

export function servicesTable(rows: readonly Row<'services'>[], paint: Paint): string {
  const compact = rows.map((row) => ({
    ...row,
    state: shownState(row, holdsInColumn(row.holds)),
    holds: row.holds && summarisedHolds(holdsInColumn(row.holds)).join(','),
  }));
  return rowsTable(['id', 'state', 'nodes', 'promoted', 'failures', 'holds'], compact, paint);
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
export function constraintsTable(rows: readonly Row<'constraints'>[], paint: Paint): string {
  const scoreOf = ({ type, kind, score }: Row<'constraints'>): string | null =>
    (type === 'order' && kind) || (score === null ? null : scoreText(score));
  const compact = rows.map((row) => ({ id: row.id, score: scoreOf(row), constraint: constraintPhrase(row) }));
  return rowsTable(['id', 'score', 'constraint'], compact, paint);
}
