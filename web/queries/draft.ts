import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { type PlannedChange, planOf } from '../../shell/plan/plan.js';
import { textOf } from '../change/plan.js';
import { shadowNameOf, UserShadow } from '../change/shadow.js';

export interface DraftSummary {
  /** That of the shadow copy. */
  readonly name: string;
  /** Empty if there is no draft. */
  readonly changes: readonly Pick<PlannedChange, 'change' | 'kind' | 'id'>[];
  /** Why the draft cannot be committed. */
  readonly problem?: string;
}

export async function draftSummary(client: CibClient, user: string | undefined): Promise<DraftSummary> {
  const name = shadowNameOf(user);
  try {
    const shadow = await UserShadow.open(client, user);
    if (!shadow.staged) return { name, changes: [] };
    const { base, cib, renames } = await shadow.rebased();
    const changes = await planOf(base, cib, configuredSecrets(), renames);
    return { name, changes: changes.map(({ change, kind, id, name = id }) => ({ change, kind, id: name })) };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { name, changes: [], problem: textOf(error) };
  }
}
