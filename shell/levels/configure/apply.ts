import { diff } from '../../../cib/patch/diff.js';
import { CibError } from '../../../cib/result/error.js';
import { EXIT_CHANGES, IMPACT_OUTPUT } from '../../../lib/editing/impact.js';
import { placeOfFile } from '../../../lib/editing/journal.js';
import { isValidId, type PlacedDraft } from '../../../lib/editing/objects.js';
import { EMPTY_PLAN_ID } from '../../../lib/editing/transaction.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { flag, list, maybe, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import { commitNothing, commitReviewed } from '../../change/commit.js';
import { isAtPrompt } from '../../change/immediate.js';
import { admitDeploy, inTurn } from '../../change/other-trial.js';
import { Declined } from '../../change/review.js';
import { isInteractive } from '../../change/review-mode.js';
import { type ReviewOptions, testGateFor, transactionSettings } from '../../change/settings.js';
import { type CommandResult, command } from '../../level.js';
import { impactTextFor } from '../../plan/impact-text.js';
import { PLANNED_CHANGE, type PlannedChange, planOf, planText } from '../../plan/plan.js';
import { PLAN_ID, planIdNote } from '../../plan/preview.js';
import type { Session } from '../../session.js';
import { sourceFiles } from '../../source/paths.js';
import { readVariables } from '../../source/variable-files.js';
import { reportDeadline } from '../commit-words.js';
import { secretNames } from '../secrets.js';
import { APPLY_GRAMMAR, type Apply, mistakenOptions, pathsAndSelectors, unknownWord } from './apply-words.js';
import { readDesired, selectDeletable, stageDesired } from './desired.js';
import { contentOf } from './load.js';
import { refuseEmpty, unlessForced } from './statements.js';

const APPLIED = object({
  changes: list('change', PLANNED_CHANGE),
  impact: maybe(IMPACT_OUTPUT),
  plan_id: PLAN_ID,
  ended: maybe(list('operation', text(), 'The stops, moves, standby and maintenance that the change ends')),
  kept: maybe(list('operation', text(), 'Those that it leaves in place, although the files lack them')),
  applied: flag('The CIB was changed'),
});
type Applied = ValueOf<typeof APPLIED>;

type Request = Omit<Apply, 'snapshot'>;
type Result = CommandResult<Applied>;

export const APPLY = command({
  name: 'apply',
  later: true,
  summary: 'Apply files as the desired configuration',
  help:
    'The files contain the desired configuration in crm syntax or XML, in any order. A directory stands for its ' +
    '*.crm files, and - for standard input. After the first path, write a directory with a slash. Objects missing from the files are deleted, except nodes and the ' +
    'attributes and constraints that the cluster and its agents maintain. Selectors limit the deletions to the ' +
    'matching objects; every statement is applied. It is idempotent: nothing is written if nothing differs, and --if-plan then accepts any id. Input ' +
    'without statements, or with a reference to an object that would be deleted, is refused, unless crm runs with --force. The change is verified and confirmed as in `commit`.\n\n' +
    "An operator's stop, move, ban, standby or maintenance stays in place, and is listed. It ends if the files state " +
    'another value that is new since the last `apply`. One that an `apply` has written ends when the files drop it. ' +
    "--keep-operations keeps all of these states, and --end-operations ends those that the files lack, but a node's only if the files name it.\n\n" +
    '--plan only shows the changes and their impact; the exit status is 0 without changes, 2 with changes, and 1 if they would be refused. ' +
    'With --at, it evaluates the rules at another time, as `plan` does. ' +
    'With --snapshot, it plans against the file that `snapshot` saved, and needs no cluster. ' +
    'With --test, the result must also pass the failover tests in that file.\n\n' +
    `With --vars, \${NAME} stands for its value in that .env file, as for \`check\`. It is repeatable, and the later file wins. --var sets one variable, and wins over the files.\n\n` +
    'With --confirm, the cluster rolls the change back unless `confirm` follows within that many minutes (default: 10). `cib log` shows the --comment.',
  examples: [
    'apply cluster.crm',
    'apply cluster.crm --plan',
    'apply cluster.crm --end-operations',
    'apply cluster.crm --confirm 5 --comment "release 42"',
    'apply web.crm type:location',
  ],
  effect: ({ plan }) => (plan ? 'reads' : 'edits'),
  grammar: APPLY_GRAMMAR,
  skill: 'administrator',
  async run({ snapshot, ...request }, session) {
    // Like a dry run, `--plan` reports that nothing has changed.
    if (session.answer) session.answer.changed ??= false;
    if (snapshot !== undefined) return planOnSnapshot(session, snapshot, request);
    if ((await session.workspace()).isChanged) throw new CibError('EBUSY', 'commit or discard the staged edits first');
    // Standard input can be read only once.
    const texts = new Map<string, Promise<string>>();
    try {
      return await inTurn(session, () => {
        session.dropWorkspace();
        return applyFiles(session, request, texts);
      });
    } finally {
      session.dropWorkspace();
    }
  },
  output: APPLIED,
  render: {
    note: (value: Applied) => planIdNote(value),
    text({ changes, impact, ended, kept, applied }: Applied, session) {
      const { env, console } = session;
      const wasShown = applied && isInteractive(session, session.options);
      const diff = changes.length === 0 ? 'Nothing to change.\n' : wasShown ? '' : planText(changes, console.paint);
      return [
        diff,
        impact ? impactTextFor(session, impact, env['CIB_shadow'] !== undefined) : '',
        kept ? `Left in place: ${kept.join(', ')}.\n` : '',
        ended && !applied ? `This ends ${ended.join(', ')}.\n` : '',
      ].join('');
    },
  },
});

async function planOnSnapshot(session: Session, snapshot: string, request: Request): Promise<Result> {
  const offline = session.fork();
  offline.env['CIB_file'] = snapshot;
  delete offline.env['CIB_shadow'];
  offline.messages = session.messages;
  try {
    return await applyFiles(offline, request);
  } finally {
    await offline.close();
  }
}

async function applyFiles(
  session: Session,
  request: Request,
  texts = new Map<string, Promise<string>>(),
): Promise<Result> {
  const { words, plan, test, operations, variableFiles, givenVariables, ...commit } = request;
  const workspace = await session.workspace();
  const { paths, selectors } = pathsAndSelectors(workspace, words);
  const files = sourceFiles(paths);
  const variables = await readVariables(variableFiles, givenVariables);
  for (const file of files) if (!texts.has(file)) texts.set(file, contentOf(file));
  const sources = await Promise.all(
    files.map(async (file) => ({ file, text: (await texts.get(file)) ?? '', variables })),
  );
  // A generator that fails leaves an empty file.
  const empty = sources.length > 1 ? sources.find(({ text }) => text.trim() === '') : undefined;
  if (empty) throw new CibError('EINVAL', `${empty.file} is empty: leave it out, or put a comment into it`);
  const withFindings = async (error: unknown): Promise<never> => {
    await (await import('../../source/error-findings.js')).recordFindings(session, workspace, sources, error);
    throw error;
  };
  const drafts = await readDesired(session, workspace, sources).catch(withFindings);
  refuseEmpty(session, drafts, paths.join(', '));
  await admitDeploy(session, plan);
  const declared = drafts
    .flatMap(({ element }) => [...element.walk()])
    .flatMap(({ name, id = '' }) => (name === 'primitive' ? id : []));
  const unknown = unknownIds(workspace, selectors, drafts);
  unlessForced(session)(mistakenOptions(words, unknown));
  const selected = selectDeletable(session, workspace, selectors);
  const place = placeOfFile(session.env, paths[0] ?? '');
  const staging = stageDesired(session, workspace, drafts, selected, {
    place,
    operations,
    endOption: '--end-operations',
  });
  const { kept, ended, statedClusterName } = await staging.catch(withFindings);
  const deletes = selected.some(({ kind, id }) => !workspace.findAs(kind, id));
  for (const word of unknown) session.say('warning', unknownWord(paths, word, deletes));
  const listed = { ...(kept.length > 0 && { kept }), ...(ended.length > 0 && { ended }) };
  const changed = diff(workspace.base, workspace.cib, { ignoreVersion: true, exact: true }).changes.length > 0;
  if (!changed) {
    await (await testGateFor(session, test))?.(workspace.cib, await session.cib());
    // The cluster matches the files, so --if-plan has nothing to refuse, and a deploy can be repeated.
    session.change.add({ kind: 'admitted' });
    if (!plan) await commitNothing(session, await session.cib());
    return {
      value: {
        changes: [],
        ...(plan && commit.at === undefined && { plan_id: EMPTY_PLAN_ID }),
        ...listed,
        applied: false,
      },
      declared,
    };
  }
  if (listed.ended && !plan) session.say('warning', `this ends ${ended.join(', ')}`);
  const changes = await planOf(workspace.base, workspace.cib, await secretNames(session), workspace.renames);
  const options = {
    ...commit,
    force: session.options.force,
    isShadow: session.env['CIB_shadow'] !== undefined,
    test,
    statedClusterName,
  };
  const result = await (plan ? planChanges : commitChanges)(session, workspace, changes, options);
  return { ...result, declared, ...(result.value && { value: { ...result.value, ...listed } }) };
}

const unknownIds = (workspace: Workspace, selectors: readonly string[], drafts: readonly PlacedDraft[]): string[] =>
  selectors
    .filter((word) => isValidId(word) && !['changed', 'and', 'or'].includes(word))
    .filter((word) => workspace.named(word).length === 0 && !drafts.some(({ element }) => element.id === word));

async function planChanges(
  session: Session,
  workspace: Workspace,
  changes: PlannedChange[],
  options: ReviewOptions,
): Promise<Result> {
  const { planOfCommit, planResult } = await import('../../change/plans.js');
  const plan = await planOfCommit(session, workspace, options);
  // A job that looks for drift often runs as a user who may only read.
  const isOnlyDenied = plan.refusal?.code === 'EACCES' && (plan.verdict.accepted || options.force);
  if (isOnlyDenied) session.say('warning', `this user's \`apply\` would be refused: ${plan.refusal?.message}`);
  const result = await planResult(session, isOnlyDenied ? { ...plan, refusal: undefined } : plan, options.at, changes);
  const value = {
    changes,
    ...(plan.impact && { impact: plan.impact }),
    plan_id: result.value?.plan_id,
    applied: false,
  };
  return result.failed ? { ...result, value } : { value, status: EXIT_CHANGES };
}

async function commitChanges(
  session: Session,
  workspace: Workspace,
  changes: PlannedChange[],
  options: ReviewOptions,
): Promise<Result> {
  const question = isAtPrompt(session) ? '`apply` is not staged. Do you want to commit the file now?' : undefined;
  const settings = await transactionSettings(session, options);
  const commit = { client: await session.cib(), source: workspace, settings };
  // Before any question.
  const isDiffShown = isInteractive(session, session.options);
  if (isDiffShown) session.narrate(planText(changes, session.console.paint));
  try {
    const { version } = await commitReviewed(session, commit, {
      ...options,
      question,
      diff: isDiffShown ? 'shown' : undefined,
    });
    if (version) reportDeadline(session, options);
  } catch (error) {
    if (error instanceof Declined) return { failed: true };
    throw error;
  }
  // A dry run shows the changes itself.
  return session.previews ? {} : { value: { changes, applied: true } };
}
