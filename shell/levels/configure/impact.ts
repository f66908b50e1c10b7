import { liveSource } from '../../../lib/clients/cib/client.js';
import { findElements } from '../../../lib/clients/cib/find.js';
import { IMPACT_OUTPUT } from '../../../lib/editing/impact.js';
import type { Plan } from '../../../lib/editing/transaction.js';
import { checkSettings } from '../../change/settings.js';
import { nothing } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { impactTextFor } from '../../plan/impact-text.js';
import type { Session } from '../../session.js';

export const IMPACT = command({
  name: 'impact',
  later: true,
  summary: 'Summarize the impact of committing the staged edits',
  help:
    'Lists the starts, stops, moves, restarts and fencing that the edits would cause, omitting actions that would ' +
    'happen anyway. It also lists what maintenance mode defers, and warns if the loss of a node would newly cause ' +
    'a lasting outage. The findings of `plan` appear as warnings. On a terminal, `commit` shows the same summary and asks before interrupting a running resource.\n\n' +
    "In a shadow copy, it covers all of the copy's edits too, and uses the cluster's present status.",
  effect: 'reads',
  grammar: nothing,
  async run(_, session) {
    const [{ planOfStaged }, { pendingCommit }] = await Promise.all([
      import('../../change/plans.js'),
      import('../../rebasing.js'),
    ]);
    const staged = await pendingCommit(session);
    let plan = await planOfStaged(session, staged, { force: false });
    await warnOf(session, plan);
    // If a shadow copy conflicts with the cluster, show the impact with the copy's side.
    if (plan.refusal && !plan.diff) plan = await planOfStaged(session, staged, { force: false, prefer: 'mine' });
    const value = plan.impact ?? {
      effects: [],
      interrupts: false,
      ...(plan.refusal && { unknown: plan.refusal.message }),
    };
    if (value.effects.length === 0 && staged.isChanged) await explainMissingStatus(session);
    return { value };
  },
  output: IMPACT_OUTPUT,
  render: { text: (impact, session) => impactTextFor(session, impact, session.env['CIB_shadow'] !== undefined) },
});

/** Unlike `plan`, this command succeeds even if the commit would not. */
async function warnOf(session: Session, { verdict, warnings, refusal }: Plan): Promise<void> {
  const { blocks } = await import('../../../lib/editing/checks.js');
  const settings = await checkSettings(session);
  for (const text of warnings) session.say('warning', text);
  for (const finding of [...verdict.violations, ...verdict.findings])
    session.tell({
      ...finding,
      level: 'warning',
      text: `${blocks(finding, settings) ? 'verification would fail: ' : ''}${finding.text}`,
    });
  if (!refusal || refusal.isByFindings) return;
  for (const text of [`the commit would be refused: ${refusal.message}`, ...refusal.details])
    session.say('warning', text);
}

async function explainMissingStatus(session: Session): Promise<void> {
  const client = await session.cib();
  if (!liveSource(client) && (await findElements(client, '/cib/status/node_state', true)).length === 0)
    session.say('info', 'the CIB has no status, so no node is online; `audit` and `test` assume that all start');
}
