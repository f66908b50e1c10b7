import { noticeTime } from '../../../cib/document/notices.js';
import { type FailedRollback, failureText, type Trial, trialText } from '../../../cib/document/trial.js';
import { CibError } from '../../../cib/result/error.js';
import type { LiveClient } from '../../../daemon/clients/cib/client.js';
import { pendingTrial } from '../../../daemon/clients/cib/trial.js';
import { failedRollbacks } from '../../../tools/configuration/journal/dropped.js';
import { revisionOf } from '../../../tools/configuration/journal/past.js';
import { list, maybe, object, text } from '../../answer/shape.js';
import { optional, word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { loadTables, table } from '../../terminal/table.js';

const DEFAULT_COUNT = 20;

/** One change, as it is told. */
export interface LoggedChange {
  /** Version it led to, `admin_epoch.epoch.num_updates`. */
  readonly revision: string;
  /** ISO 8601, UTC. */
  readonly time: string;
  readonly user: string;
  readonly client: string;
  readonly command?: string;
  /** Where it was made. */
  readonly node?: string;
  /** Of a `commit confirm` that awaits confirmation: ISO 8601, UTC. */
  readonly deadline?: string;
  /** Why its rollback failed, until that is dismissed. */
  readonly rollbackFailure?: string;
}

/** The daemon's client; files have no journal. @throws CibError if another CIB is in use */
export async function journalOf(session: Session): Promise<LiveClient> {
  const client = await session.cib();
  if (client.backend !== 'live') throw new CibError('ENOTSUP', 'the change history requires a running cluster');
  return client as LiveClient;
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

export const LOG = command({
  name: 'log',
  summary: 'List the changes of the configuration, newest last',
  help: `Shows the revision, time, user, client and command of each change. Without a number, the last ${DEFAULT_COUNT} changes. Warns of a commit that awaits confirmation, and of failed rollbacks.`,
  examples: ['log', 'log 100'],
  grammar: optional(word(free('<count>'))),
  async run(count, session) {
    const last = count === undefined ? DEFAULT_COUNT : Number(count);
    if (!Number.isInteger(last) || last < 1) throw new CibError('EINVAL', `invalid number of changes '${count}'`);
    await loadTables(session);
    const journal = await journalOf(session);
    const entries = await journal.history({ last, configuration: true });
    const [trial, failures] = await Promise.all([pendingTrial(journal), failedRollbacks(journal)]);
    const value = entries.map(
      ({ to, time, user, client, command, node }): LoggedChange => ({
        revision: revisionOf(to),
        time: new Date(time).toISOString(),
        user,
        client,
        ...(command === undefined ? {} : { command }),
        ...(node === undefined ? {} : { node }),
        ...rollbackOf(revisionOf(to), trial, failures),
      }),
    );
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
      deadline: maybe(text('When this unconfirmed commit is rolled back: ISO 8601, UTC')),
      rollbackFailure: maybe(text('Why the rollback of this commit failed')),
    }),
  ),
  render: {
    text: (changes) =>
      table(
        ['REVISION', 'TIME (UTC)', 'NODE', 'USER', 'COMMAND'],
        changes.map(({ revision, time, node, user, client, command }) => [
          revision,
          time.slice(0, 19).replace('T', ' '),
          node ?? '',
          user,
          command ?? client,
        ]),
      ),
  },
});
