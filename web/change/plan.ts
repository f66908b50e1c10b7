/** Previews a change under a user's ACLs, and applies it if its plan is still the previewed one. */

import { MASK } from '../../cib/options/secrets.js';
import { CibError } from '../../cib/result/error.js';
import { isKnown } from '../../cib/schema/versions.js';
import type { Element } from '../../cib/xml/element.js';
import type { LiveClient } from '../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { quoteWords } from '../../lib/command/quote.js';
import { validate } from '../../lib/editing/checks.js';
import { restoreSecrets } from '../../lib/editing/edits.js';
import { editedCopy } from '../../lib/editing/impact.js';
import { readJournal, revisionOf, undoEdits } from '../../lib/editing/journal.js';
import { maskedLine } from '../../lib/editing/objects.js';
import { Configuration } from '../../lib/editing/workspace.js';
import type { Written } from '../../lib/outcome/expectation.js';
import { splitWords } from '../../shell/grammar/words.js';
import { readCib } from '../access.js';
import { run, runOn } from './commands.js';
import { refuseAclChanges } from './grant.js';
import { checkOperation, operationOf } from './operations.js';
import type { Draft, Previews } from './previews.js';
import type { Applied, ChangeRequest, Plan } from './request.js';
import { commitApproved, digestOf, PlanChanged, type Requester, review } from './review.js';

type OperationRequest = Extract<ChangeRequest, { kind: 'operation' }>;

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

/** Warnings that pcs prints because it runs on a file. They are hidden, since the commit goes to the live cluster. */
const MISLEADING_WARNING =
  /^A move constraint has been created|^Validation for node existence|the command does not run on a live cluster/;

const EMPTY_PLAN = { remarks: [], changes: [], effects: [], interrupts: false, digest: '' };

export function commandsOf(request: ChangeRequest): string[] {
  if (request.kind === 'undo') return [`crm cib undo ${request.revision}`];
  const lines = request.kind === 'operation' ? [quoteWords(operationOf(request).words)] : request.lines;
  return lines.map((line) => `pcs ${line}`);
}

/** Previews a change. Errors are returned in the plan's `problem`. */
export async function plan(client: LiveClient, request: ChangeRequest, planner: Planner): Promise<Plan> {
  try {
    if (request.kind === 'operation') return await planOperation(client, request, planner);
    return await planDraft(client, await draftOf(client, request, planner.now), planner);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { ...EMPTY_PLAN, commands: commandsOf(request), problem: textOf(error) };
  }
}

/**
 * Applies a change if its plan is still the approved one. The previewed edits are merged with later changes.
 * @throws CibError
 */
export async function applyChange(
  client: LiveClient,
  request: ChangeRequest,
  { digest, force }: Approval,
  planner: Planner,
): Promise<Applied> {
  const { previews, now, follow = (change): Promise<Written & { id?: string }> => change() } = planner;
  if (request.kind === 'operation') {
    const current = await planOperation(client, request, planner);
    if (current.digest !== digest) return { plan: current };
    const { id } = await follow(() => run(operationOf(request).words, client, now).then(() => ({ impact: current })));
    return { revision: '', ...(id && { outcome: id }) };
  }
  const previewed = previews.take(digest);
  const matchesPreview = previewed !== undefined && digestOf(previewed.commands) === digestOf(commandsOf(request));
  const draft = matchesPreview ? previewed : await draftOf(client, request, now);
  if (!planner.mayGrant) refuseAclChanges(draft.edits);
  const reviewed = await review(client, draft, planner);
  if (reviewed.plan.digest !== digest) {
    previews.keep(reviewed.plan.digest, draft);
    return { plan: reviewed.plan };
  }
  if (reviewed.plan.needsForce && !force) {
    const findings = reviewed.verdict.findings.map(({ text }) => text);
    throw new CibError('EINVAL', 'Verification failed; nothing was changed', {}, findings);
  }
  try {
    const { version, id } = await follow(() => commitApproved(client, draft.edits, reviewed, planner));
    return { revision: version ? revisionOf(version) : '', ...(id && { outcome: id }) };
  } catch (error) {
    if (error instanceof PlanChanged) return { plan: await planDraft(client, draft, planner) };
    throw error;
  }
}

async function planDraft(client: LiveClient, draft: Draft, planner: Planner): Promise<Plan> {
  const { previews, mayGrant } = planner;
  if (!mayGrant) refuseAclChanges(draft.edits);
  const reviewed = await review(client, draft, planner);
  previews.keep(reviewed.plan.digest, draft);
  return reviewed.plan;
}

async function planOperation(client: LiveClient, request: OperationRequest, requester: Requester): Promise<Plan> {
  const cib = await readCib(client);
  await checkOperation(client, cib, request);
  const { impact, id } = await operationOf(request).plan(client, cib, requester);
  return {
    ...EMPTY_PLAN,
    commands: commandsOf(request),
    ...impact,
    plan_id: id,
    digest: id ?? digestOf(impact?.effects),
  };
}

async function draftOf(
  client: LiveClient,
  request: Exclude<ChangeRequest, OperationRequest>,
  now: () => number,
): Promise<Draft> {
  const commands = commandsOf(request);
  const remarks: string[] = [];
  if (request.kind === 'undo')
    return { commands, remarks, edits: undoEdits(await readJournal(client), request.revision) };
  const base = await readCib(client);
  const cib = await editedView(base, async (file) => {
    for (const line of request.lines) {
      const words = splitWords(line).map(({ text }) => text);
      const printed = await runOn(file, words, now);
      const output = printed.output.split('\n').filter(Boolean);
      const secret = configuredSecrets();
      remarks.push(
        ...printed.remarks.filter((remark) => !MISLEADING_WARNING.test(remark)),
        ...output.map((each) => maskedLine(each, secret)),
      );
    }
  });
  // Forms send secrets back masked, possibly inside a longer value, so restore the originals.
  if (request.lines.some((line) => MASK.test(line)))
    restoreSecrets(new Configuration(base), cib.child('configuration') ?? cib);
  return { commands, remarks, edits: { base, cib } };
}

/** ACLs can hide an element that a visible one names. Such a view is invalid, so only the daemon can validate edits. */
async function editedView(base: Element, edit: (file: string) => Promise<void>): Promise<Element> {
  const schema = base.get('validate-with');
  if (!isKnown(schema) || (await validate({ cib: base })).length === 0) return editedCopy(base, edit);
  return (await editedCopy(base.clone().set('validate-with', 'none'), edit)).set('validate-with', schema);
}

/** The message, followed by one line for each detail. */
export const textOf = ({ message, details }: CibError): string => [message, ...details].join('\n');
