import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { PresentCluster } from '../../../cib/cluster/model/tense.js';
import type { Element } from '../../../cib/xml/element.js';
import { nearest } from '../../../lib/command/suggest.js';
import { either, list, object, orNull, type Shape } from '../../../lib/shape/shape.js';
import { COLUMNS, type Column, type Row, type TableName } from '../../../lib/status/rows/columns.js';
import { type Grammar, word } from '../../grammar/argument.js';
import { type Expectation, existingId, fromSources, oneOf } from '../../grammar/expectation.js';
import { withOptions } from '../../grammar/options.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { ANY_RESOURCE } from '../resource-selection.js';
import { currentCib } from '../schedule.js';
import { objectsOf } from '../selector.js';
import type { Rows } from './rows-text.js';

const TABLE_NAMES = Object.keys(COLUMNS) as TableName[];
const TABLE = oneOf(`{${TABLE_NAMES.join('|')}}`, TABLE_NAMES);

const NODES = fromSources('<id>', (sources) => sources.nodes());
const RESOURCES_AND_NODES = existingId('<id>', (sources) => [
  ...sources.resources(),
  ...sources.ids('tag'),
  ...sources.nodes(),
]);
const IDS: Readonly<Record<TableName, Expectation>> = {
  resources: RESOURCES_AND_NODES,
  services: RESOURCES_AND_NODES,
  nodes: NODES,
  failures: RESOURCES_AND_NODES,
  attributes: NODES,
  constraints: existingId('<id>', (sources) => [
    ...sources.idsWhere(({ parent }) => parent?.name === 'constraints'),
    ...sources.resources(),
    ...sources.nodes(),
  ]),
  operations: ANY_RESOURCE,
  tickets: fromSources('<id>', (sources) => sources.tickets()),
};

const OPTIONS = { header: { flags: ['--header'], summary: 'In a pipe, print the names of the columns first' } };

interface Query {
  readonly name: TableName;
  readonly ids: readonly string[];
  readonly hasHeader: boolean;
}

const GRAMMAR: Grammar<Query> = {
  usage: `${TABLE.title} [--header] [<id> ...]`,
  options: OPTIONS,
  read(reader, session) {
    const given = word(TABLE).read(reader, session);
    const name = TABLE_NAMES.find((each) => each === given || each === `${given}s`);
    if (!name) return reader.fail(expectedTable(given), reader.at - 1);
    const { options, words } = withOptions(OPTIONS, IDS[name]).read(reader, session);
    return { name, ids: words, hasHeader: options.header };
  },
};

function expectedTable(given: string): string {
  const near = nearest(given, TABLE_NAMES);
  const hint = near ? `did you mean ${near}?` : 'for an option, use `configure get_property` or `corosync get`';
  return `Expected one of ${TABLE_NAMES.join(', ')} (${hint})`;
}

function shapeOf({ type, values, about, isNullable }: Column): Shape {
  const shape: Shape = type === 'text' ? { kind: type, about, ...(values && { values }) } : { kind: type, about };
  return isNullable ? orNull(shape) : shape;
}

export const tableShape = (name: TableName): Shape =>
  list(
    'row',
    object(Object.fromEntries(Object.entries(COLUMNS[name]).map(([key, column]) => [key, shapeOf(column)]))),
    `The result of \`get ${name}\``,
  );

const HELP = `Prints flat rows. A resource has a row for each instance. A service is a top-level resource; its one row says where it runs, and the column \`holds\` lists its obstacles, such as a ban, a stop or maintenance mode. Services with problems come first. The activity tells a service that is moving or recovering from one that stays down; a terminal shows it as the state. \`operations\` lists the configured operations, also those of templates; \`resource operations\` has their results. Staged edits are not included.

A terminal shows durations with units, and omits minor columns that do not fit. In a pipe, all columns are present, the fields are separated by tabs, and there is no header unless --header is given. A missing or empty value is \`-\`. A tab, newline or backslash in a value is written as \\t, \\n or \\\\. With \`crm -o json\`, the values are booleans, numbers, text or null. \`schema get\` describes the columns:

${TABLE_NAMES.map((name) => `  ${name}\n      ${Object.keys(COLUMNS[name]).join(' ')}`).join('\n')}

An <id> or a pattern selects the rows of a resource, group, clone, tag, node, constraint or ticket. Resources and nodes together select those resources on those nodes.`;

export async function clusterFor(
  session: Session,
  needsConstraints: boolean,
  stored?: Element,
): Promise<PresentCluster> {
  const { unpack } = await import('../../../cib/cluster/unpack.js');
  let cib = await currentCib(session, stored);
  if (cib.get('have-quorum') === '0' && (await session.cib()).backend === 'live')
    cib = (await import('../../../lib/hosts/corosync/unrecorded.js')).withUnrecordedNodes(cib, session.env);
  const cluster = unpack(cib, { now: session.now().getTime(), noCounts: true });
  // Only these constraints affect the present state: they add tickets, and freeze resources or make nodes unclean.
  if (needsConstraints || cib.child('configuration')?.child('constraints')?.child('rsc_ticket'))
    (await import('../../../lib/scheduler/constraints/constraints.js')).unpackConstraints(cluster);
  return cluster;
}

async function transitionOf(session: Session, cluster: PresentCluster): Promise<Cluster | undefined> {
  const { pendingTransition } = await import('../../../lib/status/rows/transition.js');
  return pendingTransition(await session.cib(), cluster);
}

async function warnOfHolds(session: Session, cluster: Cluster): Promise<void> {
  const { abandonedHolds } = await import('../../../cib/cluster/waits/holds.js');
  for (const { detail, remedy } of abandonedHolds(cluster)) session.say('warning', `${detail} ${remedy}`);
}

/** Replaces each `type:KIND` by its objects. The rows resolve the other selectors, which can also match instances. */
async function withoutKinds({ cib }: Cluster, words: readonly string[]): Promise<readonly string[]> {
  const isKind = (text: string): boolean => text.startsWith('type:');
  if (!words.some(isKind)) return words;
  const { Configuration } = await import('../../../lib/editing/workspace.js');
  const configuration = new Configuration(cib);
  return words.flatMap((text) => {
    const objects = isKind(text) ? objectsOf(configuration, text) : [];
    return objects.length > 0 ? objects.map(({ id, element }) => element.get('uname') ?? id) : text;
  });
}

export const GET = command<Query, Rows | string>({
  name: 'get',
  readsStatus: true,
  later: true,
  summary: 'List services, resources, nodes, failures and more as rows',
  help: HELP,
  examples: [
    'get services',
    'get resources',
    'get resources vip',
    'get nodes --header',
    'get failures',
    'get operations vip',
  ],
  effect: 'reads',
  grammar: GRAMMAR,
  output: either(...TABLE_NAMES.map(tableShape)),
  async run({ name, ids, hasHeader }, session) {
    const { rowsOf } = await import('../../../lib/status/rows/rows.js');
    const secret = name === 'attributes' ? await (await import('../secrets.js')).secretNames(session) : undefined;
    const cluster = await clusterFor(session, name === 'services');
    const scheduled = name === 'services' ? await transitionOf(session, cluster) : undefined;
    const rows: Rows = rowsOf(cluster, name, await withoutKinds(cluster, ids), { secret, scheduled });
    if (name === 'services') await warnOfHolds(session, cluster);
    if (session.options.format !== 'text') return { value: rows };
    const { constraintsTable, EXPENDABLE, rowsTable, servicesTable, tabSeparated } = await import('./rows-text.js');
    const columns = Object.keys(COLUMNS[name]);
    const { console } = session;
    const onTerminal = (): string => {
      if (rows.length === 0) return `No ${name}\n`;
      if (name === 'constraints') return constraintsTable(rows as Row<'constraints'>[], console);
      if (name === 'services') return servicesTable(rows as Row<'services'>[], console, session.now().getTime());
      return rowsTable(columns, rows, console, EXPENDABLE[name]);
    };
    return { value: tabSeparated(columns, rows, hasHeader), onTerminal };
  },
});
