/** The completion menu: filtering, selection and layout. */
import type { Paint } from '../../syntax/paint.js';
import { clipped, padded, width, wrapped } from './width.js';

export interface Choice {
  readonly label: string;
  /** The text that it inserts. */
  readonly rest: string;
  /** The word is incomplete, so no space follows. */
  readonly open: boolean;
  readonly about: string;
  /** The rest of its description, shown while it is selected. */
  readonly detail: string;
  /** Choices of different groups never share a row. */
  readonly group: number;
}

export interface Menu {
  /** Lines above the choices. */
  readonly heading: readonly string[];
  readonly choices: readonly Choice[];
  readonly selected?: number | undefined;
}

export interface Size {
  readonly columns: number;
  readonly rows: number;
}

/** The menu uses half of the screen, or this many rows if that is more and they fit. */
const MIN_ROWS = 16;
const DETAIL_ROWS = 3;
const GAP = 2;
/** The description width used to lay out columns. The selected choice's description is also shown below the grid. */
const MAX_ABOUT_COLUMNS = 64;

/** Filter the choices by typed text; undefined if none remains. */
export function narrowed({ heading, choices }: Menu, typed: string): Menu | undefined {
  const remaining = choices.flatMap((choice) =>
    choice.rest.startsWith(typed) && choice.rest !== typed ? { ...choice, rest: choice.rest.slice(typed.length) } : [],
  );
  return remaining.length > 0 ? { heading, choices: remaining } : undefined;
}

interface Grid {
  /** Indexes of the choices in each row. */
  readonly rows: readonly (readonly number[])[];
  readonly label: number;
  readonly cell: number;
}

function gridOf(choices: readonly Choice[], columns: number): Grid {
  const widest = (text: (choice: Choice) => string) =>
    choices.reduce((most, choice) => Math.max(most, width(text(choice))), 0);
  const about = Math.min(
    MAX_ABOUT_COLUMNS,
    widest((choice) => choice.about),
  );
  const label = Math.min(
    widest((choice) => choice.label),
    about > 0 ? Math.floor(columns / 2) : columns - GAP - 1,
  );
  const perRow = Math.max(1, Math.floor((columns - 1) / (GAP + label + (about > 0 ? GAP + about : 0))));
  const rows: number[][] = [];
  for (const [at, { group }] of choices.entries()) {
    const row = rows.at(-1);
    if (row && row.length < perRow && choices[at - 1]?.group === group) row.push(at);
    else rows.push([at]);
  }
  return { rows, label, cell: Math.floor((columns - 1) / perRow) };
}

const PAGE_ROWS = 10;
const ROW_STEPS: Readonly<Record<string, number>> = { up: -1, down: 1, 'page-up': -PAGE_ROWS, 'page-down': PAGE_ROWS };

/** The menu after a key that moves the selection; undefined for other keys. */
export function moved(menu: Menu, key: string, columns: number): Menu | undefined {
  const { choices, selected } = menu;
  if (choices.length === 0) return undefined;
  const select = (at: number): Menu => ({ ...menu, selected: (at + choices.length) % choices.length });
  if (selected === undefined) {
    if (key === 'shift-tab') return select(-1);
    return key === 'tab' || key === 'down' || key === 'page-down' ? select(0) : undefined;
  }
  if (key === 'tab' || key === 'right') return select(selected + 1);
  if (key === 'shift-tab' || key === 'left') return select(selected - 1);
  const step = ROW_STEPS[key];
  if (step === undefined) return undefined;
  const { rows } = gridOf(choices, columns);
  const from = rows.findIndex((row) => row.includes(selected));
  const row = rows[Math.max(0, Math.min(rows.length - 1, from + step))] ?? [];
  return select(row[rows[from]?.indexOf(selected) ?? 0] ?? row.at(-1) ?? 0);
}

/**
 * Renders a menu as rows that are narrower than the screen.
 * @param room the number of screen rows available below the input line
 */
export function menuRows(menu: Menu, { columns, rows }: Size, room: number, paint: Paint): string[] {
  const height = Math.min(room, Math.max(MIN_ROWS, Math.floor(rows / 2)));
  const lines = menu.heading.flatMap((line) => wrapped(line, columns - 1));
  if (menu.choices.length === 0) return truncateRows(lines, height, columns - 1);
  const heading = truncateRows(lines, Math.floor(height / 2), columns - 1);
  const detailRows = height - heading.length > 3 * DETAIL_ROWS ? DETAIL_ROWS : height > 4 ? 1 : 0;
  const grid = gridOf(menu.choices, columns);
  const free = height - heading.length - detailRows;
  const page = grid.rows.length <= free ? free : Math.max(1, free - 1);
  const { selected } = menu;
  const current = selected === undefined ? 0 : grid.rows.findIndex((row) => row.includes(selected));
  const visible = grid.rows.slice(current - (current % page)).slice(0, page);
  const first = visible[0]?.[0] ?? 0;
  const last = visible.at(-1)?.at(-1) ?? 0;
  const pageIndicator = `${first + 1}-${last + 1} of ${menu.choices.length}: Tab or arrows select, typing narrows`;
  return [
    ...heading,
    ...visible.map((row) => rowText(menu, grid, row, paint)),
    ...(visible.length < grid.rows.length ? [paint.state.info(clipped(pageIndicator, columns - 1))] : []),
    ...detailOf(menu, columns - 1, detailRows),
  ].slice(0, height);
}

function rowText({ choices, selected }: Menu, grid: Grid, row: readonly number[], paint: Paint): string {
  const cells = row.map((at) => {
    const { label, about } = choices[at] as Choice;
    const name = padded(clipped(label, grid.label), grid.label);
    const room = grid.cell - GAP - grid.label;
    const rest = padded(about === '' ? '' : clipped(' '.repeat(GAP) + about, room), room);
    return at === selected ? `> ${paint.help.keyword(name)}${rest}` : `  ${name}${rest}`;
  });
  return cells.join('').trimEnd();
}

function detailOf({ choices, selected = -1 }: Menu, columns: number, rows: number): string[] {
  const { about = '', detail = '' } = choices[selected] ?? {};
  const text = [about, detail].filter(Boolean).join(/[.:]$/.test(about) ? ' ' : '. ');
  return text === '' ? [] : truncateRows(wrapped(text, columns), rows, columns);
}

/** Keeps at most `rows` lines, and marks truncation with an ellipsis. */
function truncateRows(lines: readonly string[], rows: number, columns: number): string[] {
  const visible = lines.slice(0, rows);
  return visible.map((line, at) => (at === rows - 1 && lines.length > rows ? clipped(`${line} …`, columns) : line));
}
