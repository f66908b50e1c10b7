import { CONTAINERS } from '../../cib/document/elements.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { Configuration } from '../../lib/editing/workspace.js';
import { type PlannedChange, planOf } from '../../shell/plan/plan.js';
import { textOf } from '../change/plan.js';
import type { Choices, DraftConflict } from '../change/request.js';
import { isCommitting, shadowNameOf, UserShadow } from '../change/shadow.js';
import type { DraftStep } from '../change/steps.js';
import type { StagedView } from '../draft/shown.js';
import { stagedView } from '../draft/staged.js';

export interface DraftSummary {
  /** That of the shadow copy. */
  readonly name: string;
  /** By object; empty if there is no draft. */
  readonly changes: readonly DraftChange[];
  /** The user's changes, in their order. */
  readonly steps?: readonly DraftStep[];
  readonly isCommitting?: boolean;
  /** Why the draft cannot be committed. */
  readonly problem?: string;
  readonly conflicts?: readonly DraftConflict[];
  readonly view?: StagedView;
}

export interface DraftChange extends Pick<PlannedChange, 'change' | 'kind' | 'id' | 'renamedFrom'> {
  /** The groups, clones and bundles around it. */
  readonly within: readonly string[];
}

const containersOf = (element: Element | undefined): string[] =>
  element?.parent && CONTAINERS.has(element.parent.name)
    ? [element.parent.id ?? '', ...containersOf(element.parent)]
    : [];

/** @param choices for some of the conflicts */
export async function draftSummary(
  client: CibClient,
  user: string | undefined,
  now: number,
  choices: Choices = {},
): Promise<DraftSummary> {
  const name = shadowNameOf(user);
  try {
    const shadow = await UserShadow.open(client, user);
    if (!shadow.staged) return { name, changes: [] };
    const { edits, conflicts } = await shadow.merged(choices);
    const { base, cib, renames } = edits;
    const [before, after] = [base, cib].map((each) => new Configuration(each));
    const changes = (await planOf(base, cib, configuredSecrets(), renames)).map((planned): DraftChange => {
      const { change, kind, id: object, name: id = object, renamedFrom } = planned;
      const within = containersOf((change === 'delete' ? before : after)?.findResource(object)?.element);
      return { change, kind, id, within, ...(renamedFrom && { renamedFrom }) };
    });
    const problem = conflicts.length > 0 && { problem: textOf(shadow.errorFor(conflicts)) };
    // The review reports a draft that the scheduler cannot read, and its changes can still be dropped.
    const view = await stagedView(edits, now).catch(ignoreCibError);
    const steps = (await shadow.stepsOf(edits)).map(({ id, objects, lines }) => ({ id, objects, lines }));
    return { name, changes, steps, conflicts, isCommitting: isCommitting(user), ...problem, ...(view && { view }) };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { name, changes: [], problem: textOf(error) };
  }
}
