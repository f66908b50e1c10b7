/** Previews a change under a user's ACLs, and applies it if its plan is still the previewed one. */

import { CibError } from '../../cib/result/error.js';
import type { LiveClient } from '../../lib/clients/cib/client.js';
import { impactWarnings, sectionsOf } from '../../lib/editing/impact.js';
import { readJournal, revisionOf, undoEdits } from '../../lib/editing/journal.js';
import { PlanRefused } from '../../lib/editing/transaction.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { shellLine } from '../../lib/os/processes/shell-line.js';
import type { Written } from '../../lib/outcome/expectation.js';
import { scanWords } from '../../shell/grammar/words.js';
import { readCib } from '../access.js';
import { editedBy } from './commands.js';
import { refuseAclChanges } from './grant.js';
import { blockedMoves, NeedsConstraint } from './moves.js';
import { commitOperation, pcsWordsOf, planOfOperation, withOperations } from './operations.js';
import type { PreviewedEdits, Previews } from './previews.js';
import type { Applied, ChangeRequest, OperationRequest, PlanView } from './request.js';
import { commitApproved, digestOf, PlanChanged, type Requester, review } from './review.js';
import { shadowNameOf, UserShadow } from './shadow.js';

export interface Planner extends Requester {
  readonly previews: Previews;
  /** The user has pcsd's permission to change ACLs. */
  readonly mayGrant: boolean;
  /** Makes a change, and gives an id if it then follows it. */
  follow?(change: () => Promise<Written>): Promise<Written & { id?: string }>;
}

/** The user's approval of a preview. */
export interface Approval {
  /** The digest of the previewed plan. */
  readonly digest: string;
  /** Apply despite verification errors. */
  readonly force?: boolean;
}

const EMPTY_PLAN = { remarks: [], changes: [], sections: [], effects: [], interrupts: false, digest: '' };

/** @param user whose draft is meant */
export function commandsOf(request: ChangeRequest, user?: string): string[] {
  if (request.kind === 'undo') return [`crm cib undo ${request.revision}`];
  if (request.kind === 'operation') return [shellLine(['pcs', ...pcsWordsOf(request)])];
  if (request.lines.length === 0) return [shellLine(['crm', 'cib', 'commit', shadowNameOf(user)])];
  return request.lines.map(shownCommand);
}

/** Quotes what only a shell would interpret. A line with an open quote is refused, and shown as it was typed. */
function shownCommand(line: string): string {
  const words = scanWords(line);
  return words.at(-1)?.open ? `pcs ${line}` : shellLine(['pcs', ...words.map(({ text }) => text)]);
}

/** Previews a change. Errors are returned in the plan's `problem`. */
export async function plan(client: LiveClient, given: ChangeRequest, planner: Planner): Promise<PlanView> {
  try {
    const request = withOperations(given);
    if (request.kind === 'operation') return await planOperation(client, request, planner);
    return await planDraft(client, await draftOf(client, request, planner), planner);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const alternative = error instanceof NeedsConstraint && {
      label: 'Move with a lasting constraint',
      lines: [error.line],
    };
    return {
      ...EMPTY_PLAN,
      commands: commandsOf(given, planner.user),
      problem: textOf(error),
      ...(alternative && { alternative }),
    };
  }
}

/**
 * Adds commands to the user's draft, which they start if there is none.
 * @throws CibError with the draft unchanged
 */
export async function stage(client: LiveClient, lines: readonly string[], planner: Planner): Promise<void> {
  const shadow = await UserShadow.open(client, planner.user);
  const { edits } = await draftOn(client, await shadow.rebased(), { kind: 'draft', lines }, planner);
  if (!planner.mayGrant) refuseAclChanges(edits);
  await shadow.write(edits, new Date(planner.now()));
}

/**
 * Applies a change if its plan is still the approved one. The previewed edits are merged with later changes.
 * @throws CibError
 */
export async function applyChange(
  client: LiveClient,
  given: ChangeRequest,
  { digest, force }: Approval,
  planner: Planner,
): Promise<Applied> {
  const { previews, follow = (change): Promise<Written & { id?: string }> => change() } = planner;
  const request = withOperations(given);
  if (request.kind === 'operation') return applyOperation(client, request, digest, { ...planner, follow });
  const previewed = previews.take(digest);
  // The shell may have edited a draft since its preview.
  const shadow = request.kind === 'draft' ? await UserShadow.open(client, planner.user) : undefined;
  const matchesPreview =
    !shadow && previewed !== undefined && digestOf(previewed.commands) === digestOf(commandsOf(request));
  const draft = matchesPreview ? previewed : await draftOf(client, request, planner, shadow);
  if (!planner.mayGrant) refuseAclChanges(draft.edits);
  const reviewed = await review(client, draft, planner);
  if (reviewed.plan.digest !== digest) {
    previews.keep(reviewed.plan.digest, draft);
    return { plan: reviewed.plan };
  }
  if (reviewed.plan.needsForce && !force) {
    const findings = [...(draft.objections ?? []), ...reviewed.verdict.findings.map(({ text }) => text)];
    throw new CibError('EINVAL', 'Verification failed; nothing was changed', {}, findings);
  }
  try {
    const { version, id } = await follow(() => commitApproved(client, draft.edits, reviewed, planner));
    await shadow?.close();
    return { revision: version ? revisionOf(version) : '', ...(id && { outcome: id }) };
  } catch (error) {
    if (error instanceof PlanChanged) return { plan: await planDraft(client, draft, planner) };
    throw error;
  }
}

async function applyOperation(
  client: LiveClient,
  request: OperationRequest,
  digest: string,
  planner: Planner & Required<Pick<Planner, 'follow'>>,
): Promise<Applied> {
  const current = await planOperation(client, request, planner);
  if (current.digest !== digest) return { plan: current };
  let problems: readonly string[] = [];
  try {
    const { id } = await planner.follow(async () => {
      const done = await commitOperation(client, request, planner, current.plan_id);
      problems = done.problems ?? [];
      return { impact: current, goals: done.goals, ...(request.name === 'fence' && { absent: [request.subject] }) };
    });
    if (id === undefined && problems.length > 0) throw new CibError('EINVAL', problems.join('\n'));
    return { revision: '', ...(id && { outcome: id }) };
  } catch (error) {
    if (error instanceof PlanRefused) return { plan: await planOperation(client, request, planner) };
    throw error;
  }
}

async function planDraft(client: LiveClient, draft: PreviewedEdits, planner: Planner): Promise<PlanView> {
  const { previews, mayGrant } = planner;
  if (!mayGrant) refuseAclChanges(draft.edits);
  const reviewed = await review(client, draft, planner);
  previews.keep(reviewed.plan.digest, draft);
  return reviewed.plan;
}

async function planOperation(client: LiveClient, request: OperationRequest, requester: Requester): Promise<PlanView> {
  const { impact, id, notes } = await planOfOperation(client, request, requester);
  return {
    ...EMPTY_PLAN,
    commands: commandsOf(request),
    ...impact,
    sections: impact ? sectionsOf(impact) : [],
    isOperation: true,
    remarks: request.name === 'move' ? ['A location constraint makes the move, and is then removed.'] : [],
    warnings: [...notes, ...(impact ? impactWarnings(impact) : [])],
    plan_id: id,
    digest: id ?? digestOf(impact?.effects),
  };
}

type LinesRequest = Extract<ChangeRequest, { lines: unknown }>;

async function draftOf(
  client: LiveClient,
  request: Exclude<ChangeRequest, OperationRequest>,
  requester: Requester,
  shadow?: UserShadow,
): Promise<PreviewedEdits> {
  if (request.kind === 'undo')
    return {
      commands: commandsOf(request),
      remarks: [],
      edits: undoEdits(await readJournal(client), request.revision),
    };
  if (request.kind === 'draft')
    return draftOn(
      client,
      await (shadow ?? (await UserShadow.open(client, requester.user))).rebased(),
      request,
      requester,
    );
  const base = await readCib(client);
  return draftOn(client, { base, cib: base }, request, requester);
}

/** Continues edits with a request's commands. */
async function draftOn(
  client: LiveClient,
  earlier: Edits,
  request: LinesRequest,
  { user, now }: Requester,
): Promise<PreviewedEdits> {
  const { cib, remarks } = await editedBy(request.lines, earlier.cib, now);
  const edits = { ...earlier, cib };
  return { commands: commandsOf(request, user), remarks, objections: await blockedMoves(client, edits, now()), edits };
}

/** The message, followed by one line for each detail. */
export const textOf = ({ message, details }: CibError): string => [message, ...details].join('\n');
