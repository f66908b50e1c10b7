import { impactText } from '../../../tools/configuration/impact/impact.js';
import { flag, list, maybe, object, type Shape, text } from '../../answer/shape.js';
import { nothing } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { impactNow } from '../edits.js';

/** What a change would set going. */
export const IMPACT_OUTPUT: Shape = object({
  effects: list(
    'effect',
    object({
      what: text('Start, Stop, Move, Restart, Promote, Fence (reboot) …'),
      subject: text('Resource or node'),
      from: maybe(text('Node')),
      to: maybe(text('Node')),
      reason: maybe(text()),
      blocked: flag('It should be done, and cannot'),
      interrupts: flag('Something that runs is interrupted'),
    }),
  ),
  interrupts: flag('Something that runs is interrupted, or a node is fenced'),
  unknown: maybe(text('Why it cannot be said, or not in full')),
});

export const IMPACT = command({
  name: 'impact',
  summary: 'Summarize the impact of committing the staged edits',
  help: 'What will be started, stopped, moved, restarted or fenced because of the edits; what would happen anyway is left out. `commit` on a terminal says the same, and asks if something that runs is interrupted.',
  grammar: nothing,
  run: async (_, session) => ({ value: await impactNow(session) }),
  output: IMPACT_OUTPUT,
  render: { text: (impact, { env }) => impactText(impact, env['CIB_shadow'] !== undefined) },
});
