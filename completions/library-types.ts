/** The types of the library's results, from the shapes of crm's JSON. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { EFFECT_OUTPUT } from '../lib/editing/impact.js';
import { OUTCOME_OUTPUT } from '../lib/outcome/outcome.js';
import { flag, LINES, maybe, object, type Shape, text } from '../lib/shape/shape.js';
import { COLUMNS, type TableName } from '../lib/status/rows/columns.js';
import { isLevel } from '../shell/level.js';
import { EVENT_MEMBERS } from '../shell/levels/history/events.js';
import { CHECK } from '../shell/levels/root/check.js';
import { tableShape } from '../shell/levels/root/get.js';
import { ROOT } from '../shell/levels/root/root.js';
import { isRunnable } from '../shell/library/command.js';
import { allEntries } from '../shell/lookup.js';
import { PLANNED_CHANGE } from '../shell/plan/plan.js';
import { PREVIEW } from '../shell/plan/preview.js';

const SCALARS = { number: 'number', flag: 'boolean', anything: 'unknown' } as const;

const itemOf = (shape: Shape): Shape => (shape.kind === 'list' ? shape.of : shape);

const optional = (shape: Shape, ...names: string[]): Record<string, Shape> =>
  Object.fromEntries(names.map((name) => [name, maybe(shape)]));

/** The fields of events that docs/library.md promises. */
const EVENT_FIELDS = object(
  {
    ...optional(text(), 'resource', 'action', 'target', 'result', 'reason', 'version', 'user', 'comment', 'outcome'),
    ...optional(flag(), 'failed', 'succeeded', 'quorate', 'lost'),
    ...optional(LINES, 'changed'),
  },
  'Its fields depend on the kind',
);

/** Writes the declarations that `shell/library/` imports as `results.js` and `command-results.js`. */
export async function writeResultTypes(directory: string): Promise<void> {
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, 'results.d.ts'), libraryTypes());
  writeFileSync(join(directory, 'command-results.d.ts'), await commandResultTypes());
}

function libraryTypes(): string {
  const tables = Object.keys(COLUMNS) as TableName[];
  const exported = {
    Rows: object(Object.fromEntries(tables.map((name) => [name, itemOf(tableShape(name))]))),
    Plan: PREVIEW.output,
    Outcome: OUTCOME_OUTPUT,
    ClusterEvent: object({ ...EVENT_MEMBERS, event: maybe(EVENT_FIELDS) }),
    Diagnostic: itemOf(CHECK.output as Shape),
  };
  return declarationsOf(exported, { Effect: EFFECT_OUTPUT });
}

async function commandResultTypes(): Promise<string> {
  const members = (await allEntries(ROOT)).flatMap(({ path, entry }): [string, Shape][] =>
    !isLevel(entry) && entry.output && isRunnable(path) ? [[path.join(' '), entry.output]] : [],
  );
  const shared = { Effect: EFFECT_OUTPUT, Change: PLANNED_CHANGE };
  return declarationsOf({ Results: object(Object.fromEntries(members)) }, shared);
}

/** @param shared the items of lists that are declared once */
function declarationsOf(exported: Record<string, Shape>, shared: Record<string, Shape>): string {
  const shapes = new Map(Object.entries({ ...exported, ...shared }));
  const declarations: string[] = [];
  for (const [name, shape] of shapes) {
    const type = typeOf(shape, shapes);
    const declaration = shape.kind === 'object' ? `interface ${name} ${type}` : `type ${name} = ${type};`;
    declarations.push(`${name in exported ? 'export ' : ''}${declaration}\n`);
  }
  // Otherwise a declaration file exports all that it declares.
  return `${declarations.join('')}export {};\n`;
}

/** @param named gets the named shapes that this one refers to */
function typeOf(shape: Shape, named: Map<string, Shape>): string {
  switch (shape.kind) {
    case 'text':
      return shape.values?.map((value) => `'${value}'`).join(' | ') ?? 'string';
    case 'list':
      return `Array<${[...named].find(([, each]) => each === shape.of)?.[0] ?? typeOf(shape.of, named)}>`;
    case 'byName':
      return `Record<string, ${typeOf(shape.of, named)}>`;
    case 'either':
      return shape.of.map((each) => typeOf(each, named)).join(' | ');
    case 'named': {
      const name = shape.name.replace(/^./, (letter) => letter.toUpperCase());
      named.set(name, shape.of());
      return name;
    }
    case 'object': {
      const members = Object.entries(shape.members).map(([name, member]) => memberOf(name, member, named));
      return `{\n${members.join('\n').replace(/^/gm, '    ')}\n}`;
    }
    default:
      return SCALARS[shape.kind];
  }
}

function memberOf(name: string, shape: Shape, named: Map<string, Shape>): string {
  const { about, optional, nullable } = shape;
  const key = `${/^\w+$/.test(name) ? name : `'${name}'`}${optional ? '?' : ''}`;
  return `${about ? `/** ${about} */\n` : ''}${key}: ${typeOf(shape, named)}${nullable ? ' | null' : ''};`;
}
