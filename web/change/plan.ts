/** Previews a change under a user's ACLs, and applies it if its plan is still the previewed one. */

import { maskedValue } from '../../cib/options/secrets.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { LiveClient } from '../../lib/clients/cib/client.js';
import { withClient } from '../../lib/clients/with-client.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { impactWarnings, sectionsOf, withStatus } from '../../lib/editing/impact.js';
import { readJournal, revisionOf, undoEdits } from '../../lib/editing/journal.js';
import { PlanRefused } from '../../lib/editing/transaction.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { shellLine } from '../../lib/os/processes/shell-line.js';
import type { Written } from '../../lib/outcome/expectation.js';
import { scanWords } from '../../shell/grammar/words.js';
import { readCib } from '../access.js';
import type { DraftVersion } from './carry.js';
import { editedBy, NeedsForce } from './commands.js';
import { type ContinuedVersion, continued, NeedsChoices } from './conflicts.js';
import { refuseAclChanges } from './grant.js';
import { blockedMoves, NeedsConstraint } from './moves.js';
import { commitOperation, operationText, pcsWordsOf, planOfOperation, withOperations } from './operations.js';
import type { PreviewedEdits, Previews } from './previews.js';
import {
  type Applied,
  type ChangeRequest,
  type Edit,
  type EditRequest,
  isEmptyEdit,
  type OperationRequest,
  type PlanView,
  pathOfValue,
  type ValueEdit,
} from './request.js';
import { commitApproved, digestOf, PlanChanged, type Requester, review } from './review.js';
import { shadowNameOf, UserShadow, whileCommitting } from './shadow.js';
import { mistypedValues } from './types.js';
import { shownVersions } from './versions.js';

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
  /** The codes of the accepted harms. */
  readonly override?: readonly unknown[];
  /** For the history. */
  readonly comment?: string | undefined;
}

const EMPTY_PLAN = { remarks: [], changes: [], sections: [], effects: [], interrupts: false, digest: '' };

/** @param user whose draft is meant */
export function commandsOf(request: ChangeRequest, user?: string): string[] {
  if (request.kind === 'undo') return [`crm cib undo ${request.revision}`];
  if (request.kind === 'operation') return [shellLine(['pcs', ...pcsWordsOf(request)])];
  if (isEmptyEdit(request)) return [shellLine(['crm', 'cib', 'commit', shadowNameOf(user)])];
  return [request.lines, ...(request.values ?? [])].flatMap(commandsFor);
}

/** For the history: the commands of an approved request, without those that the user has given up in a conflict. */
export async function appliedCommands(
  request: ChangeRequest,
  { digest }: Approval,
  planner: Planner,
  connect: () => Promise<LiveClient>,
): Promise<readonly string[]> {
  const all = commandsOf(request, planner.user);
  if (!('lines' in request) || !Object.values(request.choices ?? {}).includes('theirs')) return all;
  const replanned = () => withClient(connect(), (client) => draftOf(client, request, planner)).catch(ignoreCibError);
  return planner.previews.commandsOf(digest, all) ?? (await replanned())?.commands ?? all;
}

const commandsFor = (origin: DraftVersion['origin'] = []): string[] =>
  'scope' in origin ? [setCommand(origin)] : origin.map(shownCommand);

function setCommand(edit: ValueEdit): string {
  const { name, value } = edit;
  const path = pathOfValue(edit);
  const words = value === undefined ? ['unset', path] : ['set', path, maskedValue(name, value, configuredSecrets())];
  return shellLine(['crm', 'configure', ...words]);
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
      problem: error instanceof NeedsChoices ? error.message : textOf(error),
      ...(error instanceof NeedsChoices && { conflicts: error.conflicts }),
      ...(error instanceof NeedsForce && { alternative: { label: 'Preview with --force', lines: error.lines } }),
      ...(alternative && { alternative }),
    };
  }
}

/**
 * Adds an edit to the user's draft, which it starts if there is none.
 * @throws CibError with the draft unchanged
 */
export async function stage(client: LiveClient, edit: Edit, planner: Planner): Promise<void> {
  const shadow = await UserShadow.open(client, planner.user);
  const draft = await shadow.rebased();
  const { versions } = await runEdit(client, draft, { ...edit, kind: 'draft' }, planner);
  if (!planner.mayGrant) refuseAclChanges({ ...draft, ...versions.at(-1) });
  await shadow.add(draft, versions, new Date(planner.now()));
}

/**
 * Applies a change if its plan is still the approved one. The previewed edits are merged with later changes.
 * @throws CibError
 */
export async function applyChange(
  client: LiveClient,
  given: ChangeRequest,
  approval: Approval,
  planner: Planner,
): Promise<Applied> {
  const { follow = (change): Promise<Written & { id?: string }> => change() } = planner;
  const request = withOperations(given);
  if (request.kind === 'operation') return applyOperation(client, request, approval.digest, { ...planner, follow });
  const apply = (): Promise<Applied> => applyEdits(client, request, approval, { ...planner, follow });
  return request.kind === 'draft' ? whileCommitting(planner.user, apply) : apply();
}

async function applyEdits(
  client: LiveClient,
  request: Exclude<ChangeRequest, OperationRequest>,
  { digest, force, override = [], comment }: Approval,
  planner: Planner & Required<Pick<Planner, 'follow'>>,
): Promise<Applied> {
  const { previews, follow } = planner;
  const previewed = previews.take(digest);
  // The shell may have edited a draft since its preview.
  const shadow = request.kind === 'draft' ? await UserShadow.open(client, planner.user) : undefined;
  const matchesPreview =
    !shadow &&
    previewed !== undefined &&
    digestOf(previewed.requested ?? previewed.commands) === digestOf(commandsOf(request));
  const draft = matchesPreview ? previewed : await draftOf(client, request, planner, shadow);
  if (!planner.mayGrant) refuseAclChanges(draft.edits);
  const reviewed = await review(client, draft, planner);
  if (reviewed.plan.digest !== digest) {
    previews.keep(reviewed.plan.digest, draft);
    return { plan: reviewed.plan };
  }
  if ((reviewed.plan.needsForce && !force) || reviewed.plan.harms?.some((code) => !override.includes(code))) {
    const findings = [...(draft.objections ?? []), ...reviewed.verdict.findings.map(({ text }) => text)];
    throw new CibError('EINVAL', 'Verification failed; nothing was changed', {}, findings);
  }
  try {
    const { version, id } = await follow(() => commitApproved(client, draft.edits, reviewed, planner, comment));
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
    return { revision: '', subject: operationText(request), ...(id && { outcome: id }) };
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
  const { impact, id, notes = [], clears = [] } = await planOfOperation(client, request, requester);
  return {
    ...EMPTY_PLAN,
    commands: commandsOf(request),
    ...impact,
    sections: impact ? sectionsOf(impact) : [],
    isOperation: true,
    ...(clears.length > 0 && { clears }),
    remarks: request.name === 'move' ? ['A location constraint makes the move, and is then removed.'] : [],
    warnings: [...notes, ...(impact ? impactWarnings(impact) : [])],
    plan_id: id,
    digest: id ?? digestOf(impact?.effects),
  };
}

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
  const { user, now } = requester;
  const earlier =
    request.kind === 'draft'
      ? await (shadow ?? (await UserShadow.open(client, user))).rebased()
      : unedited(await readCib(client));
  const { versions, remarks } = await runEdit(client, earlier, request, requester);
  const { cib, renames } = versions.at(-1) ?? earlier;
  const edits = { ...earlier, cib, renames };
  const accepted = versions.filter(({ isRejected }) => !isRejected);
  return {
    commands: isEmptyEdit(request) ? commandsOf(request, user) : accepted.flatMap(({ origin }) => commandsFor(origin)),
    requested: commandsOf(request, user),
    remarks,
    objections: [...(await blockedMoves(client, edits, now())), ...(await mistypedValues(edits))],
    edits,
    ...(!isEmptyEdit(request) && { version: request.version ?? shownVersions.keep(user, earlier) }),
  };
}

const unedited = (base: Element): Edits => ({ base, cib: base });

/**
 * Makes a request's edit on the version that the user has seen, and merges it into the present edits.
 * @returns those after each change: the lines are one, and so is each value
 * @throws NeedsChoices
 */
async function runEdit(
  client: LiveClient,
  present: Edits,
  request: EditRequest,
  requester: Requester,
): Promise<EditResult> {
  const { kind, version } = request;
  const found = version === undefined ? present : await shownVersions.find(client, requester.user, version);
  const runOn = (shown: Edits): Promise<EditResult> => editShown(client, shown, present, request, requester);
  if (kind === 'draft' || found.cib === found.base) return runOn(found);
  // The user leaves an open draft aside.
  if ((await UserShadow.open(client, requester.user)).staged) return runOn(unedited(found.base));
  // The draft that was shown has since been committed, or else discarded.
  return runOn(found).catch(async (error: unknown) => {
    const result = error instanceof NeedsChoices && (await runOn(unedited(found.base)).catch(ignoreCibError));
    return result || Promise.reject(error);
  });
}

interface EditResult {
  readonly versions: ContinuedVersion[];
  readonly remarks: string[];
}

async function editShown(
  client: LiveClient,
  shown: Edits,
  present: Edits,
  { lines, values = [], choices }: EditRequest,
  requester: Requester,
): Promise<EditResult> {
  const start = shown === present ? shown.cib : withStatus(shown.cib, present.base.child('status'));
  let { cib, remarks } = await editedBy(lines, start, requester.now);
  const edited: DraftVersion[] = lines.length > 0 ? [{ cib, renames: shown.renames, origin: lines }] : [];
  for (const value of values) {
    cib = await (await import('./values.js')).withValue(cib, value, requester, remarks);
    edited.push({ cib, renames: shown.renames, origin: value });
  }
  return { versions: await continued(client, shown, edited, present, choices), remarks };
}

/** The shell's advice to use force, which the page does not have for these refusals. */
const FORCE_ADVICE = / \(--override removes-blocked accepts this\)|; [^;]*run crm with --force/;

export const messageOf = ({ message }: CibError): string => message.replace(FORCE_ADVICE, '');

/** The message, followed by one line for each detail. */
export const textOf = (error: CibError): string => [messageOf(error), ...error.details].join('\n');
