import { noticeTime } from '../../../cib/document/notices.js';
import { type FailedRollback, failureText, type Trial, trialText } from '../../../cib/document/trial.js';
import { firstOf } from '../../../cib/order/lists.js';
import { CibError } from '../../../cib/result/error.js';
import { type CibClient, liveSource } from '../../../lib/clients/cib/client.js';
import { pendingTrial } from '../../../lib/clients/cib/trial.js';
import {
  type ChangeSubject,
  failedRollbacks,
  gapNotes,
  type Journal,
  noHistory,
  type PastChange,
  pastChanges,
  placeIn,
  readJournal,
  revisionOf,
} from '../../../lib/editing/journal.js';
import { TAG } from '../../../lib/editing/objects.js';
import { Configuration } from '../../../lib/editing/workspace.js';
import { isBounded } from '../../../lib/history/range.js';
import { list, maybe, object, oneOf, text, type ValueOf } from '../../../lib/shape/shape.js';
import { schemaSetBy } from '../../../lib/store/entry.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { loadTables, table } from '../../terminal/table.js';
import { secretNames } from '../secrets.js';
import { isSelection, patternOf, withSelectedMembers } from '../selector.js';
import { DEFAULT_COUNT, isSelected, SELECTION, type Selection } from './log-selection.js';

type LoggedObject = NonNullable<LoggedChange['objects']>[number];

const LOG_OUTPUT = list(
  'change',
  object({
    revision: text('Resulting CIB version'),
    time: text('ISO 8601, UTC'),
    user: text(),
    unverifiedSudoUser: maybe(text('Caller of sudo, as the client reported it')),
    client: text(),
    command: maybe(text('Command line of the client')),
    node: maybe(text('Node on which the change was made')),
    comment: maybe(text()),
    shadow: maybe(text('Shadow copy that was committed, or NODE:PATH of a file that was written')),
    schema: maybe(text('Schema that the change selected')),
    objects: maybe(
      list(
        'object',
        object({
          change: oneOf(['create', 'update', 'delete']),
          kind: text('Object type'),
          id: text(),
          name: maybe(text('Name of a node')),
          renamedFrom: maybe(text('Former ID')),
        }),
        'Absent if the history cannot tell',
      ),
    ),
    lines: maybe(list('line', text(), 'In the history of selected objects: removed (-) and added (+) lines')),
    gap: maybe(text("The changes next to this one that the node's history lacks")),
    deadline: maybe(text('When this unconfirmed commit is rolled back: ISO 8601, UTC')),
    rollbackFailure: maybe(text('Why the rollback of this commit failed')),
  }),
);
type LoggedChange = ValueOf<typeof LOG_OUTPUT>[number];

/**
 * The live CIB or its preview, since only the daemon keeps a journal.
 * @throws CibError if another CIB is in use
 */
export async function journalOf(session: Session): Promise<CibClient> {
  const client = await session.cib();
  if (!liveSource(client)) throw noHistory(client);
  return client;
}

function rollbackOf(
  revision: string,
  trial: Trial | undefined,
  failures: readonly FailedRollback[],
): Pick<LoggedChange, 'deadline' | 'rollbackFailure'> {
  if (trial?.revision === revision) return { deadline: noticeTime(trial.deadline) };
  const failure = failures.find((each) => each.revision === revision);
  return failure ? { rollbackFailure: failure.reason } : {};
}

function nodeNames({ versions }: PastChange): Map<string | undefined, string> {
  const nodes = Object.values(versions ?? {}).flatMap(
    (cib) => cib.child('configuration')?.child('nodes')?.elements() ?? [],
  );
  return new Map(nodes.map((node) => [node.id, node.get('uname') ?? node.id ?? '']));
}

function toLoggedChange(past: PastChange): LoggedChange {
  const { entry, objects } = past;
  const names = nodeNames(past);
  const { to, time, user, client, command, node, comment, shadow, sudoUser } = entry;
  const schema = schemaSetBy(entry);
  const loggedObjects = objects?.map(({ change, kind, id, earlier }) => ({
    change,
    kind: kind.name,
    id,
    ...(kind.name === 'node' && { name: names.get(id) ?? id }),
    ...(earlier && earlier.id !== id && { renamedFrom: earlier.id }),
  }));
  return {
    revision: revisionOf(to),
    time: new Date(time).toISOString(),
    user,
    ...(sudoUser && sudoUser !== user && { unverifiedSudoUser: sudoUser }),
    client,
    ...(command === undefined ? {} : { command }),
    ...(node === undefined ? {} : { node }),
    ...(comment === undefined ? {} : { comment }),
    ...(shadow === undefined ? {} : { shadow: placeIn(shadow) }),
    ...(schema === undefined ? {} : { schema }),
    ...(loggedObjects && { objects: loggedObjects }),
  };
}

/** The diff of a change's objects, in crm syntax. */
async function linesOf(change: PastChange, session: Session): Promise<string[]> {
  const { planOfPast } = await import('../../plan/plan.js');
  return (await planOfPast(change, await secretNames(session))).flatMap(({ lines }) => lines);
}

/**
 * A pattern also selects deleted objects.
 * @throws CibError if the word selects nothing, now or in the history
 */
async function subjectsOf(session: Session, journal: Journal, word: string): Promise<ChangeSubject[]> {
  const { cib, entries } = journal;
  const configuration = new Configuration(cib);
  const objects = isSelection(configuration, word)
    ? withSelectedMembers(configuration, [word], ({ kind }) => kind === TAG)
    : [];
  const ids = objects.map(({ id }) => id);
  const subject = patternOf(word) ?? word;
  const isKnown =
    ids.length > 0 ||
    cib.some((element) => element.id === word || element.get('uname') === word) ||
    !pastChanges({ cib: cib.clone(), entries }, subject).next().done;
  if (isKnown) return [subject, ...ids];
  const value = await (await import('../configure/paths/stored.js')).storedAt(session, word);
  if (value) return [value.id];
  throw new CibError('ENXIO', `object ${word} is neither configured nor in the history`, { object: word });
}

/**
 * Oldest first.
 * @throws CibError as `subjectsOf` does
 */
async function selectChanges(session: Session, client: CibClient, selection: Selection): Promise<LoggedChange[]> {
  const { words, count, user } = selection;
  const isFiltered = words.length > 0 || user !== undefined || isBounded(selection.range);
  const range = { configuration: true, schema: true, ...(!isFiltered && { last: count }) };
  const journal = await readJournal(client, range, await secretNames(session));
  const gaps = gapNotes(journal.entries);
  for (const note of gaps.values()) session.say('warning', note);
  const subjects: ChangeSubject[] = [];
  for (const word of words) subjects.push(...(await subjectsOf(session, journal, word)));
  const changes: LoggedChange[] = [];
  for (const change of pastChanges(journal, ...subjects)) {
    if (!isSelected(change.entry, selection)) continue;
    const gap = gaps.get(change.entry);
    changes.unshift({
      ...toLoggedChange(change),
      ...(gap && { gap }),
      ...(words.length > 0 && { lines: await linesOf(change, session) }),
    });
    if (changes.length === count) break;
  }
  return changes;
}

export const LOG = command({
  name: 'log',
  later: true,
  summary: 'List the changes of the configuration, newest last',
  help: `Shows the revision, time, node, user and command of each change, then the objects that it created (+), changed (~) and deleted (-), or else its new schema, its shadow copy and its comment. Without a number, the last ${DEFAULT_COUNT} changes.\n\nIDs, tags, patterns, or the paths of values as for \`configure set\`, select objects. It then shows their history, also under their former IDs, and on a terminal the lines that changed. A group, clone or bundle includes its members, and a resource its moves and bans.\n\n--user includes the changes made through sudo. The client reports who called sudo, so that name is marked as unverified. --since lifts the default limit; \`help Times\` has its forms.\n\nWarns of a commit that awaits confirmation, of failed rollbacks, and of changes that this node's history lacks.`,
  examples: ['log', 'log 100', 'log website', 'log --user alice --since friday'],
  effect: 'reads',
  grammar: SELECTION,
  async run(selection, session) {
    await loadTables(session);
    const journal = await journalOf(session);
    const changes = await selectChanges(session, journal, selection);
    const [trial, failures] = await Promise.all([pendingTrial(journal), failedRollbacks(journal)]);
    const value = changes.map((change) => ({ ...change, ...rollbackOf(change.revision, trial, failures) }));
    const warnings = [...failures.map(failureText), ...(trial ? [trialText(trial, session.now().getTime())] : [])];
    return {
      value,
      onTerminal: () => withDetailsBelow(value, session),
      messages: warnings.map((text) => ({ level: 'warning', text })),
    };
  },
  output: LOG_OUTPUT,
  render: { text: (changes) => oneLineEach(changes) },
});

const MARKS = { create: '+', update: '~', delete: '-' } as const;

/** The maximum number of objects listed by name. */
const MAX_LISTED_OBJECTS = 8;

const objectText = ({ change, id, name = id, renamedFrom }: LoggedObject): string =>
  `${MARKS[change]}${renamedFrom === undefined ? '' : `${renamedFrom}->`}${name}`;

const firstColumns = ({ revision, time, node, user, client, command }: LoggedChange): string[] => [
  revision,
  time.slice(0, 19).replace('T', ' '),
  node ?? '',
  user,
  command ?? client,
];

const schemaText = ({ schema }: LoggedChange): string => (schema === undefined ? '' : `(schema ${schema})`);
/** The command line of a load names its file already. */
const shadowText = ({ shadow, client }: LoggedChange): string =>
  shadow === undefined || (shadow.includes('/') && client !== 'pcs')
    ? ''
    : `(${shadow.includes('/') ? 'file' : 'shadow copy'} ${shadow})`;
const sudoText = ({ unverifiedSudoUser: name }: LoggedChange): string => (name ? `(sudo by ${name}, unverified)` : '');
const commentText = ({ comment }: LoggedChange): string => (comment === undefined ? '' : `# ${comment}`);

/** @param linesOf gets a change's row of the table, and the objects that it has changed */
function logText(
  changes: readonly LoggedChange[],
  linesOf: (change: LoggedChange, row: string, summary: string) => string[],
): string {
  const rows = table(['REVISION', 'TIME (UTC)', 'NODE', 'USER', 'COMMAND'], changes.map(firstColumns)).split('\n');
  const headings = rows.splice(0, rows.length - 1 - changes.length);
  const lines = changes.flatMap((change, at) => {
    const objects = firstOf(change.objects?.map(objectText) ?? [], MAX_LISTED_OBJECTS, ' ');
    const summary = [objects || schemaText(change), shadowText(change), sudoText(change)].filter(Boolean).join('  ');
    return linesOf(change, rows[at] ?? '', summary);
  });
  return [...headings, ...lines].map((line) => `${line}\n`).join('');
}

const oneLineEach = (changes: readonly LoggedChange[]): string =>
  logText(changes, (change, row, summary) => [[row, summary, commentText(change)].filter(Boolean).join('  ')]);

/** The comment, objects and diff go below the change's row. */
function withDetailsBelow(changes: readonly LoggedChange[], { console }: Session): string {
  const { ok, error } = console.paint.state;
  return logText(changes, (change, row, summary) => {
    const diff = (change.lines ?? []).map((line) => (line.startsWith('+') ? ok(line) : error(line)));
    const details = [change.gap && '(gap in the history)', commentText(change), summary, ...diff].filter(Boolean);
    return [row, ...details.map((line) => `    ${line}`)];
  });
}
