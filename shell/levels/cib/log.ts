import { noticeTime } from '../../../cib/document/notices.js';
import { type FailedRollback, failureText, type Trial, trialText } from '../../../cib/document/trial.js';
import { CibError } from '../../../cib/result/error.js';
import { type CibClient, liveSource } from '../../../lib/clients/cib/client.js';
import { pendingTrial } from '../../../lib/clients/cib/trial.js';
import {
  failedRollbacks,
  gapNotes,
  type PastChange,
  pastChanges,
  readJournal,
  revisionOf,
} from '../../../lib/editing/journal.js';
import { list, maybe, object, oneOf, text } from '../../answer/shape.js';
import type { Grammar } from '../../grammar/argument.js';
import { free, fromSources, orAnyName } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { loadTables } from '../../terminal/table.js';
import { secretNames } from '../secrets.js';
import { logText } from './log-text.js';

const DEFAULT_COUNT = 20;
const OBJECT = orAnyName(fromSources('<id>', (sources) => sources.ids()));

export interface LoggedObject {
  readonly change: 'create' | 'update' | 'delete';
  readonly kind: string;
  readonly id: string;
  /** A node's name, since its id is usually a number. */
  readonly name?: string;
  readonly renamedFrom?: string;
}

export interface LoggedChange {
  /** The resulting version: `admin_epoch.epoch.num_updates`. */
  readonly revision: string;
  /** ISO 8601, UTC. */
  readonly time: string;
  readonly user: string;
  readonly client: string;
  readonly command?: string;
  /** The node on which the change was made. */
  readonly node?: string;
  readonly comment?: string;
  readonly shadow?: string;
  readonly objects?: readonly LoggedObject[];
  /** In one object's history: the removed and added lines. */
  readonly lines?: readonly string[];
  /** Describes the changes next to this one that the node's history lacks. */
  readonly gap?: string;
  /** The deadline of a pending `commit confirm`: ISO 8601, UTC. */
  readonly deadline?: string;
  /** Why the rollback failed. Present until the failure is dismissed. */
  readonly rollbackFailure?: string;
}

/** The live CIB or its preview, since only the daemon keeps a journal. @throws CibError if another CIB is in use */
export async function journalOf(session: Session): Promise<CibClient> {
  const client = await session.cib();
  if (!liveSource(client)) throw new CibError('ENOTSUP', 'the change history requires a running cluster');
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
  const { to, time, user, client, command, node, comment, shadow } = entry;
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
    client,
    ...(command === undefined ? {} : { command }),
    ...(node === undefined ? {} : { node }),
    ...(comment === undefined ? {} : { comment }),
    ...(shadow === undefined ? {} : { shadow }),
    ...(loggedObjects && { objects: loggedObjects }),
  };
}

/** The diff of a change's objects, in crm syntax. */
async function linesOf({ objects = [], versions }: PastChange, session: Session): Promise<string[]> {
  const { planOf } = await import('../../plan/plan.js');
  const plan = versions ? await planOf(versions.before, versions.after, await secretNames(session)) : [];
  return plan.filter(({ id }) => objects.some((each) => each.id === id)).flatMap(({ lines }) => lines);
}

interface Selection {
  readonly id: string | undefined;
  readonly count: number;
}

const SELECTION: Grammar<Selection> = {
  usage: '[<id>] [<count>]',
  read(reader) {
    const id = reader.take(/[^\d.+-].*/, OBJECT)?.[0];
    reader.expect(free('<count>'));
    const given = reader.done ? undefined : reader.any(free('<count>'));
    const count = given === undefined ? DEFAULT_COUNT : Number(given);
    if (!Number.isInteger(count) || count < 1) throw new CibError('EINVAL', `invalid number of changes '${given}'`);
    return { id, count };
  },
};

/** Oldest first. @throws CibError if the object is neither configured nor in the history */
async function selectChanges(session: Session, client: CibClient, { id, count }: Selection): Promise<LoggedChange[]> {
  const range = { configuration: true, ...(id === undefined && { last: count }) };
  const journal = await readJournal(client, range, await secretNames(session));
  const gaps = gapNotes(journal.entries);
  for (const note of gaps.values()) session.say('warning', note);
  const isConfigured = journal.cib.some((element) => element.id === id || element.get('uname') === id);
  const changes: LoggedChange[] = [];
  for (const change of pastChanges(journal, id)) {
    const gap = gaps.get(change.entry);
    changes.unshift({
      ...toLoggedChange(change),
      ...(gap && { gap }),
      ...(id !== undefined && { lines: await linesOf(change, session) }),
    });
    if (changes.length === count) break;
  }
  if (id !== undefined && !isConfigured && changes.length === 0) {
    const value = await (await import('../configure/paths/stored.js')).storedAt(session, id);
    if (value && value.id !== id) return selectChanges(session, client, { id: value.id, count });
    throw new CibError('ENXIO', `object ${id} is neither configured nor in the history`, { object: id });
  }
  return changes;
}

export const LOG = command({
  name: 'log',
  summary: 'List the changes of the configuration, newest last',
  help: `Shows the revision, time, node, user and command of each change, then the objects that it created (+), changed (~) and deleted (-), its shadow copy and its comment. Without a number, the last ${DEFAULT_COUNT} changes.\n\nWith an ID, or the path of one of its values as for \`configure set\`, shows the history of that object, also under its former IDs, and on a terminal the lines that changed.\n\nWarns of a commit that awaits confirmation, of failed rollbacks, and of changes that this node's history lacks.`,
  examples: ['log', 'log 100', 'log website'],
  grammar: SELECTION,
  async run(selection, session) {
    await loadTables(session);
    const journal = await journalOf(session);
    const changes = await selectChanges(session, journal, selection);
    const [trial, failures] = await Promise.all([pendingTrial(journal), failedRollbacks(journal)]);
    const value = changes.map((change) => ({ ...change, ...rollbackOf(change.revision, trial, failures) }));
    const warnings = [...failures.map(failureText), ...(trial ? [trialText(trial, session.now().getTime())] : [])];
    return { value, messages: warnings.map((text) => ({ level: 'warning', text })) };
  },
  output: list(
    'change',
    object({
      revision: text('Resulting CIB version'),
      time: text('ISO 8601, UTC'),
      user: text(),
      client: text(),
      command: maybe(text('Command line of the client')),
      node: maybe(text('Node on which the change was made')),
      comment: maybe(text()),
      shadow: maybe(text('Shadow copy that was committed')),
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
      lines: maybe(list('line', text(), "In one object's history: removed (-) and added (+) lines")),
      gap: maybe(text("The changes next to this one that the node's history lacks")),
      deadline: maybe(text('When this unconfirmed commit is rolled back: ISO 8601, UTC')),
      rollbackFailure: maybe(text('Why the rollback of this commit failed')),
    }),
  ),
  render: { text: logText },
});
