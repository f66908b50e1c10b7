import { parseRenames, type Renames } from '../../cib/merge/recorded.js';
import { groupBy } from '../../cib/order/lists.js';
import { sectionEntries } from '../../cib/view/view.js';
import { type Element, equal } from '../../cib/xml/element.js';
import type { PastChange } from '../../lib/editing/journal.js';
import {
  type ConfiguredObject,
  FENCING_TOPOLOGY,
  type ObjectChange,
  type ObjectKind,
  objectKey,
  objectLabel,
} from '../../lib/editing/objects.js';
import { Diff, secretChangeText } from '../../lib/editing/transaction.js';
import { list, maybe, object, oneOf, text, type ValueOf } from '../../lib/shape/shape.js';
import { targetOf } from '../syntax/kinds/fencing_topology.js';
import { type Paint, PLAIN } from '../syntax/paint.js';
import { ConfigurationPrinter } from '../syntax/printer.js';
import { sameOrder } from './children.js';

/** The planned change to one object. */
export type PlannedChange = ValueOf<typeof PLANNED_CHANGE>;

export const PLANNED_CHANGE = object({
  change: oneOf(['create', 'update', 'delete']),
  kind: text('Object type'),
  id: text(),
  // A node's id is usually a number.
  name: maybe(text('Name of a node')),
  renamedFrom: maybe(text('Former ID')),
  // In crm syntax, or in XML if crm syntax cannot express it.
  before: maybe(text('Definition before the change')),
  after: maybe(text('Definition after the change')),
  lines: list('line', text(), 'Removed (-) and added (+) lines'),
});

/** Computing a minimal diff takes quadratic time, so diffs longer than this are approximated. */
const MAX_DIFF_LINES = 200;

/** The lines that only one side has; all lines if the common ones were reordered. */
function roughDiff(previous: readonly string[], next: readonly string[]) {
  const old = new Set(previous);
  const current = new Set(next);
  const isOrdered = sameOrder(
    previous.filter((line) => current.has(line)),
    next.filter((line) => old.has(line)),
  );
  return [
    { added: false, removed: true, value: previous.filter((line) => !isOrdered || !current.has(line)) },
    { added: true, removed: false, value: next.filter((line) => !isOrdered || !old.has(line)) },
  ];
}

/** How a configuration differs from another, object by object, in the order of `show`. */
export const planOf = (base: Element, cib: Element, secret?: RegExp, renames?: Renames): Promise<PlannedChange[]> =>
  changesIn(new Diff({ base, cib, renames }, secret));

/** The diff of the objects that a change in the history lists. */
export async function planOfPast(
  { entry, objects = [], versions }: PastChange,
  secret: RegExp | undefined,
): Promise<PlannedChange[]> {
  if (!versions) return [];
  const ids = new Set(objects.map(({ id }) => id));
  const plan = await planOf(versions.before, versions.after, secret, parseRenames(entry.renames));
  return plan.filter(({ id }) => ids.has(id));
}

export async function changesIn(diff: Diff): Promise<PlannedChange[]> {
  const { base: before, cib: after, renames: recorded } = diff.configurations();
  const secrets = groupBy(diff.secrets(), ({ object }) => object);
  const secretLines = (object: ConfiguredObject): string[] =>
    (secrets.get(objectKey(object)) ?? []).flatMap((each) => secretChangeText(each) ?? []).map((text) => `+ # ${text}`);
  const { diffArrays } = await import('diff');
  const changedLines = (previous: string[], next: string[]): string[] => {
    const parts = diffArrays(previous, next, { maxEditLength: MAX_DIFF_LINES }) ?? roughDiff(previous, next);
    return parts.flatMap(({ added, removed, value }) =>
      added || removed ? value.map((line) => `${added ? '+' : '-'} ${line}`) : [],
    );
  };
  const old = new ConfigurationPrinter(before);
  const current = new ConfigurationPrinter(after);
  const known = new Map(old.objects.map((object) => [objectKey(object), object]));
  const kept = new Set(current.objects.map(objectKey));
  const isRenamePossible =
    old.objects.some((each) => !kept.has(objectKey(each))) &&
    current.objects.some((each) => !known.has(objectKey(each)));
  const changes = isRenamePossible
    ? (await import('../../lib/editing/objects.js')).reportedChanges(before, after, recorded)
    : [];
  const renames = renamesAmong(changes, known, kept);
  // Do not report objects whose only change is an updated reference to a renamed object.
  const changedKeys = renames.size > 0 ? new Set(changes.map(objectKey)) : undefined;
  const renamed = new Set(renames.values());
  const deleted = old.sorted(old.objects.filter((object) => !kept.has(objectKey(object)) && !renamed.has(object)));
  const planned = (
    { kind, id, element }: ConfiguredObject,
    previous: string | undefined,
    next: string | undefined,
    masked: readonly string[] = [],
  ): PlannedChange => ({
    change: previous === undefined ? 'create' : next === undefined ? 'delete' : 'update',
    kind: kind.name,
    id,
    ...(element.name === 'node' && { name: element.get('uname') ?? id }),
    ...(previous === undefined ? {} : { before: previous }),
    ...(next === undefined ? {} : { after: next }),
    lines: [...changedLines(...comparedLines(kind, [before, previous], [after, next])), ...masked],
  });
  return [
    ...deleted.map((object) => planned(object, old.text(object), undefined)),
    ...current.sorted().flatMap((object): PlannedChange[] => {
      const masked = secretLines(object);
      const former = renames.get(objectKey(object));
      if (former)
        return [{ ...planned(object, old.text(former), current.text(object), masked), renamedFrom: former.id }];
      const previous = known.get(objectKey(object));
      const isSame =
        previous && (equal(previous.element, object.element) || changedKeys?.has(objectKey(object)) === false);
      if (isSame && masked.length === 0) return [];
      const earlier = previous && old.text(previous);
      const text = current.text(object);
      return earlier === text && masked.length === 0 ? [] : [planned(object, earlier, text, masked)];
    }),
    ...current.competingSets.flatMap((sets) => reordering(old, sets)),
  ];
}

/** Report reordered option sets: their order decides which value takes precedence, even if no statement changed. */
function reordering(old: ConfigurationPrinter, sets: readonly ConfiguredObject[]): PlannedChange[] {
  const idsIn = (objects: readonly ConfiguredObject[], others: readonly ConfiguredObject[]): string[] => {
    const keys = new Set(others.map(objectKey));
    return objects.filter((object) => keys.has(objectKey(object))).map(({ id }) => id);
  };
  const previous = idsIn(old.objects, sets);
  const next = idsIn(sets, old.objects);
  const id = next.find((each, at) => each !== previous[at]);
  const lines = [`- # order of the sets: ${previous.join(' ')}`, `+ # order of the sets: ${next.join(' ')}`];
  return id === undefined ? [] : [{ change: 'update', kind: (sets[0] as ConfiguredObject).kind.name, id, lines }];
}

/** Maps the key of each renamed object to its former version. */
function renamesAmong(
  changes: readonly ObjectChange[],
  known: ReadonlyMap<string, ConfiguredObject>,
  kept: ReadonlySet<string>,
): Map<string, ConfiguredObject> {
  return new Map(
    changes.flatMap(({ earlier, change, ...object }) => {
      const former = change === 'update' && earlier && !kept.has(objectKey(earlier)) && known.get(objectKey(earlier));
      return former && !known.has(objectKey(object)) ? [[objectKey(object), former]] : [];
    }),
  );
}

type Printed = readonly [cib: Element, text: string | undefined];

/** crm syntax cannot skip a fencing level's number, so such a topology is compared level by level, and not as XML. */
function comparedLines(kind: ObjectKind, ...[before, after]: [Printed, Printed]): [string[], string[]] {
  const isXmlTopology = kind === FENCING_TOPOLOGY && [before, after].some(([, text]) => text?.startsWith('xml'));
  const levelsIn = (cib: Element): string[] =>
    sectionEntries(cib, 'fencing-topology', 'fencing-level').map(
      (level) => `\t${targetOf(level)} ${level.get('devices')} (level ${level.get('index')})`,
    );
  const read = ([cib, text]: Printed): string[] =>
    isXmlTopology && text !== undefined ? [kind.name, ...levelsIn(cib)] : linesOf(text);
  const lines: [string[], string[]] = [read(before), read(after)];
  // Only the XML shows a change of an id or a comment.
  return lines[0].join() === lines[1].join() ? [linesOf(before[1]), linesOf(after[1])] : lines;
}

/** Split into lines without continuation backslashes, which would make unchanged lines differ. */
const linesOf = (text: string | undefined): string[] => text?.split(/ \\\n|\n/) ?? [];

/** Print a created or deleted object as its statement marked + or -, and a changed object as a heading and a diff. */
export function planText(changes: readonly PlannedChange[], { state, id: heading }: Paint = PLAIN): string {
  const colored = (line: string): string => (line.trimStart().startsWith('+') ? state.ok(line) : state.error(line));
  return changes
    .flatMap(({ change, kind, id, name = id, renamedFrom, lines }) => {
      if (change !== 'update') return lines.map((line) => colored(line.replace('\t', '    ')));
      const title = `~ ${objectLabel(kind, name)}${renamedFrom === undefined ? '' : ` (renamed from ${renamedFrom})`}`;
      const ids = new Set([id, renamedFrom]);
      return [heading(title), ...withoutNames(lines, kind, ids).map((line) => colored(`    ${line}`))];
    })
    .map((line) => `${line}\n`)
    .join('');
}

/** Remove the kind and id, which the heading shows, and the first line if nothing else in it changed. */
function withoutNames(lines: readonly string[], kind: string, ids: ReadonlySet<string | undefined>): string[] {
  const parts = lines.map((line) => {
    const [, keyword, id, rest = ''] = /^. (\S+) (\S+?):?(?: (.*))?$/.exec(line) ?? [];
    const isFirst = keyword === kind && ids.has(id);
    return { mark: line[0], text: isFirst ? rest : line.slice(2).trimStart(), isFirst };
  });
  const [previous, next] = parts.filter(({ isFirst }) => isFirst);
  const isSame = previous !== undefined && previous.text === next?.text;
  return parts
    .filter(({ text, isFirst }) => text !== '' && !(isFirst && isSame))
    .map(({ mark, text }) => `${mark} ${text}`);
}
