import { diff } from '../../../cib/patch/diff.js';
import { CibError } from '../../../cib/result/error.js';
import type { Reviewer } from '../../../lib/editing/commit.js';
import { type Impact, impactText } from '../../../lib/editing/impact.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { flag, list, maybe, object } from '../../answer/shape.js';
import type { Grammar } from '../../grammar/argument.js';
import { FILE, literal } from '../../grammar/expectation.js';
import { type CommandResult, command, type Message } from '../../level.js';
import { PLANNED_CHANGE, type PlannedChange, planOf, planText } from '../../plan/plan.js';
import { EXIT_CHANGES } from '../../plan/preview.js';
import type { Session } from '../../session.js';
import { impactNow, isAtPrompt } from '../edits.js';
import { checkSettings, Declined, reviewerFor, testGateFor } from '../review.js';
import { maskAsInSnapshot, secretNames } from '../secrets.js';
import { IMPACT_OUTPUT } from './impact.js';
import { contentOf } from './load.js';
import { SELECTOR, selectExisting } from './selection.js';
import { readStatements, refuseEmpty, warnOfOrder } from './statements.js';

interface Apply {
  readonly file: string;
  readonly plan: boolean;
  /** A file of failover tests that the result must pass. */
  readonly test: string | undefined;
  readonly selectors: readonly string[];
}

interface Applied {
  readonly changes: readonly PlannedChange[];
  readonly impact?: Impact;
  /** The CIB was changed. */
  readonly applied: boolean;
}

type Result = CommandResult<Applied>;

const GRAMMAR: Grammar<Apply> = {
  usage: '<file> [--plan] [--test <file>] [<selector> ...]',
  read(reader) {
    const words: string[] = [];
    let plan = false;
    let test: string | undefined;
    while (!reader.done) {
      if (reader.next === '--plan') {
        reader.any({ title: '--plan' });
        plan = true;
      } else if (test === undefined && reader.keyword('--test')) test = reader.any(FILE);
      // As a selector, a mistyped --plan would match nothing, and the file would be committed.
      else if (words.length > 0 && /^\p{Dash}/u.test(reader.next ?? ''))
        reader.fail('Expected --plan, --test <file> or a selector');
      else words.push(reader.any(words.length === 0 ? FILE : SELECTOR));
    }
    reader.expect(words.length === 0 ? FILE : { title: '--plan', complete: () => [{ text: '--plan' }] });
    if (words.length > 0) for (const each of [literal('--test'), SELECTOR]) reader.expect(each);
    const [file, ...selectors] = words;
    if (file === undefined) return reader.fail('Expected <file>');
    return { file, plan, test, selectors };
  },
};

export const APPLY = command({
  name: 'apply',
  summary: 'Apply a file as the desired configuration',
  help:
    'The file contains the desired configuration in crm syntax or XML; - is standard input. Objects missing from ' +
    'the file are deleted, except nodes and the attributes and constraints that the cluster and its agents maintain. Selectors ' +
    'limit the deletions to the matching objects; every statement of the file is applied. It is idempotent: nothing is written if nothing differs. A file ' +
    'without statements is refused, unless crm runs with --force. The change is verified and confirmed as in `commit`.\n\n' +
    '--plan only shows the changes and their impact; the exit status is 0 without changes, 2 with changes, and 1 if verification would refuse them. ' +
    'With --test, the result must also pass the failover tests in that file.',
  examples: ['apply cluster.crm', 'apply cluster.crm --plan', 'apply web.crm type:location'],
  grammar: GRAMMAR,
  skill: 'administrator',
  edits: (words) => !words.includes('--plan'),
  async run(request, session) {
    if ((await session.workspace()).isChanged) throw new CibError('EBUSY', 'commit or discard the staged edits first');
    session.dropWorkspace();
    try {
      return await applyFile(session, request);
    } finally {
      session.dropWorkspace();
    }
  },
  output: object({
    changes: list('change', PLANNED_CHANGE),
    impact: maybe(IMPACT_OUTPUT),
    applied: flag('The CIB was changed'),
  }),
  render: {
    text({ changes, impact }: Applied, { env }) {
      if (changes.length === 0) return 'Nothing to change.\n';
      return planText(changes) + (impact ? impactText(impact, env['CIB_shadow'] !== undefined) : '');
    },
  },
});

async function applyFile(session: Session, { file, plan, test, selectors }: Apply) {
  const workspace = await session.workspace();
  const text = await contentOf(file);
  const xml = /^\s*</.test(text);
  const drafts = await readStatements(session, workspace, text, { xml, file });
  await maskAsInSnapshot(session, workspace.base, drafts);
  refuseEmpty(session, drafts, file);
  await warnOfOrder(session, workspace, drafts);
  const { declare } = await import('../../plan/declare.js');
  declare(workspace, drafts, selectExisting(workspace, selectors));
  const changed = diff(workspace.base, workspace.cib, { ignoreVersion: true, exact: true }).changes.length > 0;
  const gate = await testGateFor(session, test);
  if (!changed) {
    await gate?.(workspace.cib, await session.cib());
    return { value: { changes: [], applied: false } };
  }
  const found = await (await import('../../drafts/saved.js')).findSaved(session, file);
  if (found) (await import('./load-merge.js')).warnOfOverwritten(session, file, found.saved, workspace);
  const changes = await planOf(workspace.base, workspace.cib, await secretNames(session));
  return plan ? planChanges(session, workspace, changes, gate) : commitChanges(session, workspace, changes, gate);
}

async function planChanges(
  session: Session,
  workspace: Workspace,
  changes: PlannedChange[],
  test: Reviewer['test'],
): Promise<Result> {
  const { verifyChange } = await import('../../../lib/editing/checks.js');
  const [client, settings] = [await session.cib(), await checkSettings(session)];
  const { errors, findings, accepted } = await verifyChange(workspace, client, settings, session.now());
  const messages: Message[] = [...errors.map((text) => ({ level: 'error', text }) as const), ...findings];
  // The CIB refuses what the schema does not allow, even with --force.
  if (errors.length > 0) return { value: { changes, applied: false }, messages, failed: true };
  if (accepted || session.options.force) await test?.(workspace.cib, client);
  const value = { changes, impact: await impactNow(session), applied: false };
  return accepted || session.options.force
    ? { value, messages, status: EXIT_CHANGES }
    : { value, messages, failed: true };
}

async function commitChanges(
  session: Session,
  workspace: Workspace,
  changes: PlannedChange[],
  test: Reviewer['test'],
): Promise<Result> {
  const { commitReviewed } = await import('../../../lib/editing/commit.js');
  const isShadow = session.env['CIB_shadow'] !== undefined;
  const question = isAtPrompt(session) ? '`apply` is not staged. Do you want to commit the file now?' : undefined;
  const reviewer = { ...(await reviewerFor(session, { force: session.options.force, isShadow, question })), test };
  try {
    await commitReviewed(await session.cib(), workspace, { secret: await secretNames(session), reviewer });
  } catch (error) {
    if (error instanceof Declined) return { failed: true };
    throw error;
  }
  // A dry run shows the changes itself.
  return session.previews ? {} : { value: { changes, applied: true } };
}
