import { describePatchset } from '../../../cib/patch/describe.js';
import { diff } from '../../../cib/patch/diff.js';
import { maskedPatch } from '../../../lib/editing/objects.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { list, maybe, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import { choice, optional } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { PLANNED_CHANGE, planOf, planText } from '../../plan/plan.js';
import type { Session } from '../../session.js';
import { secretNames } from '../secrets.js';

const EDITS = object({
  changes: maybe(list('change', PLANNED_CHANGE)),
  patch: maybe(list('line', text(), 'Lines that describe the patchset')),
});
type Edits = ValueOf<typeof EDITS>;

/** The staged edits as `diff` prints them. */
export async function stagedDiff(
  session: Session,
  { base, cib, renames }: Workspace,
  secret: RegExp | undefined,
): Promise<string> {
  return planText(await planOf(base, cib, secret, renames), session.console.paint);
}

export const CHANGES = command({
  name: 'diff',
  later: true,
  summary: 'Show the uncommitted edits',
  help: 'Shows what `commit` would change now: each object in crm syntax, or the patchset with `xml`.',
  examples: ['diff', 'diff xml'],
  effect: 'reads',
  grammar: optional(choice('xml')),
  async run(form, session): Promise<{ value: Edits }> {
    const { base, cib, renames } = await (await import('../../rebasing.js')).pendingCommit(session);
    const secret = await secretNames(session);
    if (form === 'xml') {
      return { value: { patch: describePatchset(maskedPatch(diff(base, cib, { ignoreVersion: true }), secret)) } };
    }
    return { value: { changes: await planOf(base, cib, secret, renames) } };
  },
  output: EDITS,
  render: {
    text: ({ changes, patch = [] }, { console }) =>
      changes ? planText(changes, console.paint) : patch.map((line) => `${line}\n`).join(''),
  },
});
