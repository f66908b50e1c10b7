/** The text of `crm audit`: a summary that leads with the outages, or every consequence of every failure. */
import { withoutInstance } from '../../cib/cluster/find.js';
import { firstOf, groupBy } from '../../cib/order/lists.js';
import { type GroupIndex, groupIndex, serviceIndex, shortNames } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { type Consequence, causesOutage, harmsOnlyPinned, isHarmful } from './audit.js';
import { downtimeText, serviceDowntimes } from './downtime-text.js';
import type { Effects } from './engine/effects.js';

const MAX_NAMES = 8;
const NODE_EVENTS = { node: 'fails', isolation: 'is isolated' };

/** A verb phrase in the singular and in the plural. */
type Predicate = readonly [one: string, many: string];
type Statement = readonly [subject: string, predicate: Predicate];

const is = (rest: string): Predicate => [`is ${rest}`, `are ${rest}`];
const has = (rest: string): Predicate => [`has ${rest}`, `have ${rest}`];
const does = (verb: string, rest: string): Predicate => [`${verb}s ${rest}`, `${verb} ${rest}`];

const outageStatements = ({ down, unpromoted, unwritable = [], twice }: Consequence): Statement[] => [
  ...twice.map(({ resource, nodes }): Statement => {
    const text = `would run twice, on ${nodes.join(' and ')}`;
    return [resource, [text, text]];
  }),
  ...down.map((resource): Statement => [resource, is('not recovered')]),
  ...unpromoted.map((resource): Statement => [resource, has('no promoted instance')]),
  ...unwritable.map((resource): Statement => [resource, has('no primary that can commit')]),
];

type Changes = Effects & Pick<Consequence, 'fenced'>;

/** The short form omits the source nodes, and a failed node's own fencing and clone instance. */
function recoveryStatements(
  { failure, promoted, fewer, moved, restarted, fenced }: Changes & Partial<Pick<Consequence, 'failure'>>,
  isFull: boolean,
): Statement[] {
  const origin = (word: string, from: readonly string[]): string =>
    isFull && from.length > 0 ? ` ${word} ${from.join(', ')}` : '';
  const showsAll = isFull || failure?.kind === 'resource';
  return [
    ...promoted.map(
      ({ resource, from, to }): Statement => [
        resource,
        is(`promoted on ${to.join(', ')}${origin('instead of', from)}`),
      ],
    ),
    ...fewer
      .filter(({ before, after }) => showsAll || before - after > 1)
      .map(({ resource, before, after }): Statement => [resource, has(`${after} of ${before} instances`)]),
    ...moved.map(
      ({ resource, from, to }): Statement => [
        resource,
        does('move', `${origin('from', from)} to ${to.join(', ')}`.trim()),
      ],
    ),
    ...restarted.map(({ resource, nodes }): Statement => [resource, does('restart', `on ${nodes.join(', ')}`)]),
    ...fenced.filter((node) => showsAll || node !== failure?.node).map((node): Statement => [node, is('fenced')]),
  ];
}

const remarksOf = ({
  failure,
  condition,
  stalled,
  losesQuorum,
  losesAllNodes,
  twice,
  detection,
}: Consequence): string[] => [
  ...(condition === undefined ? [] : [`at worst, ${condition}`]),
  ...(losesAllNodes
    ? [failure.kind === 'isolation' ? 'both sides would be fenced' : 'all remaining nodes would self-fence']
    : []),
  ...new Set(twice.map(({ cause }) => cause)),
  ...(losesQuorum && !losesAllNodes ? ['the cluster has no quorum'] : []),
  ...(stalled === undefined ? [] : [stalled]),
  ...(detection === undefined ? [] : [`with max-fail-ignore, detection takes up to ${detection}s`]),
];

/** A line for the failure, and one for each consequence. With `services`, their members share a line. */
export function consequenceText(consequence: Consequence, services?: GroupIndex): string {
  const { failure, downtime } = consequence;
  const what =
    failure.kind !== 'resource'
      ? `node ${failure.node} ${NODE_EVENTS[failure.kind]}`
      : `resource ${failure.resource} keeps failing on ${failure.node}`;
  const statements = [...outageStatements(consequence), ...recoveryStatements(consequence, true)];
  const lines = [
    ...remarksOf(consequence),
    ...(services
      ? clausesOf(statements, services, allNames)
      : statements.map(([subject, [one]]) => `${subject} ${one}`)),
    ...(services ? serviceDowntimes(downtime, services) : downtime).map(downtimeText),
  ];
  return `If ${what}:\n${(lines.length > 0 ? lines : ['no resource is affected']).map((line) => `  ${line}\n`).join('')}`;
}

export const unnoticedText = (ids: readonly string[]): string =>
  `a crash of ${listText(ids)} goes unnoticed, and is not recovered: add a monitor with \`configure monitor ${ids[0]} 30s\``;

export function auditSummary(
  consequences: readonly Consequence[],
  faults: readonly string[] = [],
  unnoticed: readonly string[] = [],
): string {
  if (consequences.length === 0) return 'No failure was simulated: no node is online, or no resource is active.\n';
  const harmful = consequences.filter(causesOutage).length;
  const pinned = consequences.filter(harmsOnlyPinned).length;
  const count = `${consequences.length} ${consequences.length === 1 ? 'failure' : 'failures'} simulated`;
  const doubled = consequences.filter(({ twice }) => twice.length > 0).length;
  const verdicts = [
    ...(doubled > 0 ? [`after ${doubled} of them a resource would run twice`] : []),
    ...(harmful > 0
      ? [`${harmful} of them would cause a lasting outage${pinned > 0 ? ` (${pinned} only of pinned resources)` : ''}`]
      : []),
  ];
  if (verdicts.length > 0) return `${count}: ${verdicts.join('; ')}.\n`;
  if (faults.length > 0) return `${count}: the errors above need attention.\n`;
  return `${count}: no single point of failure${unnoticed.length > 0 ? ', apart from the resources without a monitor' : ''}.\n`;
}

const allNames = (names: readonly string[]): string => names.join(', ');

const listText = (names: readonly string[]): string => firstOf(names, MAX_NAMES);

const groupsOf = <Item>(items: readonly Item[], keyOf: (item: Item) => string) =>
  [...groupBy(items, keyOf).values()] as [Item, ...Item[]][];

const clausesOf = (statements: readonly Statement[], names: GroupIndex, list = listText): string[] =>
  groupsOf(statements, ([, [one]]) => one).map((similar) => {
    const subjects = shortNames(
      names,
      similar.map(([subject]) => subject),
    );
    const [[, [one, many]]] = similar;
    return `${list(subjects)} ${subjects.length === 1 ? one : many}`;
  });

/** What a deliberate event does. Every affected resource or its group is named. */
export const changeClauses = (changes: Changes, names: GroupIndex): string[] =>
  clausesOf(
    [
      ...changes.down.map((resource): Statement => [resource, is('stopped')]),
      ...changes.unpromoted.map((resource): Statement => [resource, has('no promoted instance')]),
      ...recoveryStatements(changes, true),
    ],
    names,
    allNames,
  );

function briefText(consequence: Consequence, names: GroupIndex): string {
  const statements = isHarmful(consequence) ? outageStatements(consequence) : recoveryStatements(consequence, false);
  const clauses = clausesOf(statements, names);
  const [longest] = isHarmful(consequence) ? [] : consequence.downtime.toSorted((a, b) => b.seconds - a.seconds);
  const downtime = longest?.seconds
    ? [`downtime ${longest.unrecorded.length > 0 ? 'at least' : 'about'} ${longest.seconds}s`]
    : [];
  return [...remarksOf(consequence), ...clauses, ...downtime].join('; ') || 'no service is interrupted';
}

const subjectOf = ({ failure }: Consequence): string =>
  failure.kind !== 'resource' ? failure.node : withoutInstance(failure.resource);

/**
 * Group members share a line, which shows their worst outage. A node's isolation is listed only if its consequences
 * differ from the node's failure.
 */
function briefLines(consequences: readonly Consequence[], names: GroupIndex): string[] {
  const keyOf = (each: Consequence): string => {
    const group = each.failure.kind === 'resource' && names.get(subjectOf(each))?.id;
    return `${each.failure.kind} ${group && isHarmful(each) ? group : briefText(each, names)}`;
  };
  const isLikeFailure = (each: Consequence): boolean =>
    each.failure.kind === 'isolation' &&
    consequences.some(
      (other) =>
        other.failure.kind === 'node' &&
        other.failure.node === each.failure.node &&
        briefText({ ...other, downtime: [] }, names) === briefText(each, names),
    );
  return groupsOf(
    consequences.filter((each) => !isLikeFailure(each)),
    keyOf,
  ).map((similar) => {
    const worst = similar.reduce((a, b) => (outageStatements(b).length > outageStatements(a).length ? b : a));
    const subjects = shortNames(names, similar.map(subjectOf)).join(' or ');
    const { kind } = worst.failure;
    const instances = similar.filter(
      ({ failure }) => failure.kind === 'resource' && withoutInstance(failure.resource) !== failure.resource,
    );
    const place =
      instances.length === similar.length
        ? ` on ${[...new Set(similar.map(({ failure }) => failure.node))].sort().join(' or ')}`
        : '';
    const what =
      kind === 'resource' ? `resource ${subjects} keeps failing${place}` : `node ${subjects} ${NODE_EVENTS[kind]}`;
    const text = briefText(worst, names);
    return `If ${what}: ${similar.every((each) => briefText(each, names) === text) ? '' : 'at worst, '}${text}`;
  });
}

/** What else happens if a failure takes down pinned resources; nothing if that is all. */
function withoutPinned(consequence: Consequence): Consequence[] {
  const isAll = consequence.pinned.length > 0 && recoveryStatements(consequence, false).length === 0;
  return isAll ? [] : [{ ...consequence, down: [] }];
}

function pinnedLines(consequences: readonly Consequence[], names: GroupIndex): string[] {
  const failures = consequences.filter(({ failure }) => failure.kind !== 'isolation');
  return groupsOf(failures, ({ failure }) => failure.node).map(
    (similar) =>
      `Only on ${similar[0].failure.node}: ${listText(
        shortNames(
          names,
          similar.flatMap(({ pinned }) => pinned),
        ),
      )}`,
  );
}

const section = (title: string, lines: readonly string[]): string =>
  lines.length === 0 ? '' : `\n${title}\n${lines.join('\n')}\n`;

export const assumptionsText = (assumptions: readonly string[]): string =>
  section(
    'Assumptions:',
    [...new Set(assumptions)].map((text) => `  ${text}`),
  );

/** @param namesServices instead of primitives and groups */
export function auditDetails(
  consequences: readonly Consequence[],
  cib: Element,
  isFull: boolean,
  namesServices = false,
): string {
  const doubled = consequences.filter(({ twice }) => twice.length > 0);
  const outages = consequences.filter((each) => each.twice.length === 0 && isHarmful(each) && !harmsOnlyPinned(each));
  const pinned = consequences.filter(harmsOnlyPinned);
  const recovered = consequences.filter((each) => !isHarmful(each));
  const assumptions = assumptionsText(consequences.flatMap((each) => each.assumptions));
  const services = namesServices ? serviceIndex(cib) : undefined;
  const sorted = [...doubled, ...outages, ...pinned, ...recovered];
  if (isFull) return sorted.map((each) => consequenceText(each, services)).join('') + assumptions;
  const names = services ?? groupIndex(cib);
  const besidesPinned = consequences.filter((each) => harmsOnlyPinned(each) || !isHarmful(each)).flatMap(withoutPinned);
  return [
    section('Split brain:', briefLines(doubled, names)),
    section('Lasting outages:', briefLines(outages, names)),
    section('Pinned resources, which are not recovered on another node:', pinnedLines(pinned, names)),
    section('Recovered:', briefLines(besidesPinned, names)),
    assumptions,
  ].join('');
}
