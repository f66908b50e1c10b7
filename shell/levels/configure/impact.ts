import { liveSource } from '../../../lib/clients/cib/client.js';
import { findElements } from '../../../lib/clients/cib/find.js';
import { impactText } from '../../../lib/editing/impact.js';
import { flag, list, maybe, object, type Shape, text } from '../../answer/shape.js';
import { nothing } from '../../grammar/argument.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { impactNow } from '../edits.js';
import { checkSettings } from '../review.js';

export const EFFECT_OUTPUT: Shape = object({
  what: text('Start, Stop, Move, Restart, Promote, Fence (reboot) …'),
  subject: text('Resource or node'),
  from: maybe(text('Node')),
  to: maybe(text('Node')),
  reason: maybe(text('As crm_simulate gives it')),
  cause: maybe(text('What in the change leads to the action')),
  blocked: flag('The action is required but blocked'),
  interrupts: flag('A running resource is interrupted'),
});

/** The actions that a change would cause. */
export const IMPACT_OUTPUT: Shape = object({
  effects: list('effect', EFFECT_OUTPUT),
  interrupts: flag('A running resource is interrupted, or a node is fenced'),
  stalled: maybe(text('Why the transition cannot complete')),
  byPacemaker: maybe(
    flag("The effects are from the installed Pacemaker's scheduler, which disagrees with metronome's"),
  ),
  deferred: maybe(
    list('effect', EFFECT_OUTPUT, 'Effects that wait for the end of maintenance mode, or for a resource to be managed'),
  ),
  exposures: maybe(
    list(
      'exposure',
      object({ node: text(), resources: list('resource', text()), reason: maybe(text()) }),
      'Nodes whose loss becomes a lasting outage',
    ),
  ),
  unknown: maybe(text('Why the impact is unknown or incomplete')),
});

export const IMPACT = command({
  name: 'impact',
  summary: 'Summarize the impact of committing the staged edits',
  help:
    'Lists the starts, stops, moves, restarts and fencing that the edits would cause, omitting actions that would ' +
    'happen anyway. It also lists what maintenance mode defers, and warns if the loss of a node would newly cause ' +
    'a lasting outage. On a terminal, `commit` shows the same summary and asks before interrupting a running resource.\n\n' +
    "In a shadow copy, it covers all of the copy's edits too, and uses the cluster's present status.",
  grammar: nothing,
  async run(_, session) {
    const value = await impactNow(session);
    if (value.effects.length === 0) await explainEmptyPlan(session);
    return { value };
  },
  output: IMPACT_OUTPUT,
  render: { text: (impact, { env }) => impactText(impact, env['CIB_shadow'] !== undefined) },
});

/** Says why staged edits may cause no action: no node is online, or there is an error such as a missing fence device. */
async function explainEmptyPlan(session: Session): Promise<void> {
  const workspace = session.openWorkspace;
  if (!workspace?.isChanged) return;
  const [client, settings] = [await session.cib(), await checkSettings(session)];
  if (!liveSource(client) && (await findElements(client, '/cib/status/node_state', true)).length === 0)
    session.say('info', 'the CIB has no status, so no node is online; `audit` and `test` assume that all start');
  const { blocks, verifyChange } = await import('../../../lib/editing/checks.js');
  const { errors, findings } = await verifyChange(workspace, client, settings, session.now());
  const refusals = findings.filter((finding) => blocks(finding, settings)).map(({ text }) => text);
  for (const text of [...errors, ...refusals]) session.say('warning', `verification would fail: ${text}`);
}
