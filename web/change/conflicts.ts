/** The conflicts of a user's edits, as far as the user may see them. */
import { isSameConfiguration } from '../../cib/merge/configuration.js';
import type { Conflict, Side } from '../../cib/merge/conflict.js';
import type { Merged } from '../../cib/merge/merge.js';
import type { Element } from '../../cib/xml/element.js';
import { type CibClient, liveSource } from '../../lib/clients/cib/client.js';
import { isSubjectToAcls } from '../../lib/clients/cib/guard.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { withStatus } from '../../lib/editing/impact.js';
import { enclosingObject } from '../../lib/editing/objects.js';
import type { Branch } from '../../lib/editing/shadow.js';
import {
  attributeConflicts,
  authorText,
  Conflicting,
  conflictHeadline,
  conflictText,
  type Edits,
  theirsFor,
} from '../../lib/editing/workspace.js';
import { carried, type DraftVersion } from './carry.js';
import type { Choices, DraftConflict } from './request.js';
import { digestOf } from './review.js';

/**
 * The copy can hold more than the user may read, as after root has rebased it. The merge takes all that for deleted,
 * so only a conflict over a value that the cluster shows, or over something new, is safe to quote and to keep.
 */
const isReadable = ({ base, theirs }: Conflict): boolean =>
  theirs !== undefined && (base === undefined || typeof base === 'string');

const UNREADABLE = 'The draft changes something that the cluster has replaced or deleted, or that you may not read.';

export async function isRestricted({ client }: Branch): Promise<boolean> {
  const live = liveSource(client);
  return live !== undefined && isSubjectToAcls(live);
}

/** Resolves the conflicts of a merge by the user's choices, and collects those that have none. */
class Questions {
  /** The keys of the conflicts in which the user has taken the cluster's side. */
  readonly yielded = new Set<string>();
  private readonly open = new Map<string, Conflict>();

  constructor(
    private readonly current: Element,
    private readonly choices: Choices,
    private readonly mayHide = false,
  ) {}

  readonly resolve = (conflict: Conflict): Side | undefined => {
    const { key, sides } = this.shown(conflict);
    const choice = sides.find((side) => side === this.choices[key]);
    if (!choice) this.open.set(key, conflict);
    if (choice === 'theirs') this.yielded.add(key);
    return choice ?? sides[0];
  };

  /** @param base the cluster's configuration when the edits were made */
  async unanswered(client: CibClient, base: Element): Promise<DraftConflict[]> {
    const attributed = this.open.size > 0 ? await attributeConflicts(client, base, [...this.open.values()]) : [];
    return attributed.map(({ conflict, author }) => ({
      ...this.shown(conflict),
      ...(author && { author: `${authorText(author)}, revision ${author.revision}` }),
    }));
  }

  private shown(conflict: Conflict): DraftConflict {
    // A text that hides a value does not tell when that changes, so its key changes with any commit.
    const epoch = this.current.get('epoch');
    if (this.mayHide && !isReadable(conflict)) return { key: digestOf([epoch]), text: UNREADABLE, sides: ['theirs'] };
    const text = conflictText(conflict, configuredSecrets());
    // The values of a form build one override, which is one question.
    const question =
      conflict.kind === 'override' ? conflictText({ ...conflict, mine: undefined }, configuredSecrets()) : text;
    const key = digestOf([conflict.path, question, text !== conflictText(conflict) && epoch]);
    const object = enclosingObject(conflict.element);
    const isObjectDeleted = conflict.theirs === undefined && object?.element === conflict.element;
    return {
      key,
      text: isObjectDeleted ? conflictHeadline(conflict, configuredSecrets()) : text,
      id: object?.element.get('uname') ?? object?.id,
      sides: ['mine', 'theirs'],
    };
  }
}

/** Merges a draft with the CIB as its user reads it. The conflicts are those that have no choice yet. */
export async function mergeDraft(
  branch: Branch,
  current: Element,
  choices: Choices,
): Promise<{ merged: Merged; conflicts: DraftConflict[] }> {
  const questions = new Questions(current, choices, await isRestricted(branch));
  const merged = await branch.reconciler({}).mergeBy(current, questions.resolve);
  return { merged, conflicts: await questions.unanswered(branch.client, branch.base.cib) };
}

export const conflictLine = ({ text, author }: DraftConflict): string =>
  author === undefined ? text : `${text} (${author})`;

/** An edit changes values that have also changed since they were shown. */
export class NeedsChoices extends Conflicting {
  constructor(readonly conflicts: readonly DraftConflict[]) {
    super('Your change conflicts with one that was made meanwhile.', conflicts.map(conflictLine));
  }
}

export interface ContinuedVersion extends DraftVersion {
  /** The user has given up this edit, or a part of it, for the cluster's change. */
  readonly isRejected: boolean;
}

/**
 * Continues a draft with the edits of a text, form or preview that has shown an earlier version of it.
 * @param edited `shown` after each of the edits
 * @param draft without staged edits, the cluster's configuration
 * @returns the draft after each of them
 * @throws NeedsChoices
 */
export async function continued(
  client: CibClient,
  shown: Edits,
  edited: readonly DraftVersion[],
  draft: Edits,
  choices: Choices = {},
): Promise<ContinuedVersion[]> {
  const { renames } = await theirsFor(client, { base: shown.base, cib: shown.base }, draft.base);
  const questions = new Questions(draft.base, choices);
  const { yielded } = questions;
  const versions: ContinuedVersion[] = [];
  for (const after of edited) {
    const count = yielded.size;
    const next = await carried([shown, after], draft, questions.resolve, { inCluster: renames });
    const isRejected =
      yielded.size > count || (count > 0 && isSameConfiguration((versions.at(-1) ?? draft).cib, next.cib));
    versions.push({ ...next, isRejected, cib: withStatus(next.cib, draft.base.child('status')) });
  }
  const conflicts = await questions.unanswered(client, shown.base);
  if (conflicts.length > 0) throw new NeedsChoices(conflicts);
  return versions;
}
