/** The output of a preview: the changes, then the actions. */

import { IMPACT_OUTPUT } from '../../lib/editing/impact.js';
import { type Diff, EMPTY_PLAN_ID, type Plan, planIdText } from '../../lib/editing/transaction.js';
import { list, maybe, object, text, type ValueOf } from '../../lib/shape/shape.js';
import type { Command } from '../level.js';
import type { Session } from '../session.js';
import { impactTextFor } from './impact-text.js';
import { changesIn, PLANNED_CHANGE, planText } from './plan.js';

export const PLAN_ID = maybe(text('For `crm --if-plan`: a digest of the change and its effects'));

const OUTPUT = object({
  changes: list('change', PLANNED_CHANGE),
  status: maybe(list('line', text(), 'Removed (-) and added (+) lines of the status')),
  schema: maybe(text('The new schema')),
  shadow: maybe(text('The shadow copy that is changed instead of the cluster')),
  impact: maybe(IMPACT_OUTPUT),
  plan_id: PLAN_ID,
});
export type Preview = ValueOf<typeof OUTPUT>;

/** @param known the changes, if the caller has listed them already */
export async function previewOfDiff(diff: Diff | undefined, known?: Preview['changes']): Promise<Preview> {
  if (!diff) return { changes: [] };
  const { schema } = diff;
  const status = diff.status();
  return { changes: known ?? (await changesIn(diff)), ...(schema && { schema }), ...(status.length > 0 && { status }) };
}

export async function previewOf({ diff, impact, id }: Plan, known?: Preview['changes']): Promise<Preview> {
  return { ...(await previewOfDiff(diff, known)), ...(impact && { impact }), ...(id && { plan_id: id }) };
}

function previewText({ changes, status = [], schema, shadow, impact }: Preview, session: Session): string {
  const { console } = session;
  const { ok, error } = console.paint.state;
  const lines = [...(schema === undefined ? [] : [`+ schema ${schema}`]), ...status];
  const diff =
    planText(changes, console.paint) +
    lines.map((line) => `${line.startsWith('+') ? ok(line) : error(line)}\n`).join('');
  if (diff === '' && !impact?.effects.length) return 'Nothing to change.\n';
  return diff + (impact ? impactTextFor(session, impact, shadow !== undefined) : '');
}

/** Piped output has only the plan itself. */
export const planIdNote = ({ plan_id: id }: Preview): string | undefined =>
  id === undefined || id === EMPTY_PLAN_ID ? undefined : planIdText(id, 'crm --if-plan');

export const PREVIEW = {
  output: OUTPUT,
  render: { text: previewText, note: planIdNote },
} satisfies Pick<Command<unknown, Preview>, 'output' | 'render'>;
