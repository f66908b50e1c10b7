/** The output of a preview: the changes, then the actions. */

import type { Impact } from '../../lib/editing/impact.js';
import { list, maybe, object, text } from '../answer/shape.js';
import type { Command } from '../level.js';
import { IMPACT_OUTPUT } from '../levels/configure/impact.js';
import type { Session } from '../session.js';
import { impactTextFor } from './impact-text.js';
import { PLANNED_CHANGE, type PlannedChange, planText } from './plan.js';

export interface Preview {
  readonly changes: readonly PlannedChange[];
  /** Removed and added lines of the status. */
  readonly status?: readonly string[];
  /** The new schema. */
  readonly schema?: string;
  /** The shadow copy that is changed instead of the cluster. */
  readonly shadow?: string;
  readonly impact?: Impact | undefined;
  /** For `--if-plan`. */
  readonly plan_id?: string | undefined;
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

export const PLAN_ID = maybe(text('For `crm --if-plan`: a digest of the masked diff and the interruptions'));

/** Piped output has only the plan itself. */
export const planIdNote = ({ plan_id: id, changes, status, schema }: Preview): string | undefined =>
  id && (changes.length > 0 || status || schema) && `Plan id: ${id} (for \`crm --if-plan\`)\n`;

export const PREVIEW = {
  output: object({
    changes: list('change', PLANNED_CHANGE),
    status: maybe(list('line', text(), 'Removed (-) and added (+) lines of the status')),
    schema: maybe(text('The new schema')),
    shadow: maybe(text('The shadow copy that is changed instead of the cluster')),
    impact: maybe(IMPACT_OUTPUT),
    plan_id: PLAN_ID,
  }),
  render: { text: previewText, note: planIdNote },
} satisfies Pick<Command<unknown, Preview>, 'output' | 'render'>;
