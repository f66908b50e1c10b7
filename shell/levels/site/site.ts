import { booleanValue } from '../../../cib/options/boolean.js';
import { CibError } from '../../../cib/result/error.js';
import { ctime } from '../../../cib/time/ctime.js';
import { flag, maybe, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import { committingCib } from '../../change/immediate.js';
import { choice, sequence, word } from '../../grammar/argument.js';
import { fromSources } from '../../grammar/expectation.js';
import { type CommandResult, command } from '../../level.js';
import type { Session } from '../../session.js';
import { runTool, showOutput } from '../../tool.js';
import { level } from '../define.js';

const CHANGES = {
  grant: ['granted', 'true'],
  revoke: ['granted', 'false'],
  delete: ['granted'],
  standby: ['standby', 'true'],
  activate: ['standby', 'false'],
} as const;

async function change(
  session: Session,
  ticket: string,
  name: string,
  value?: string,
): Promise<CommandResult<never> | undefined> {
  const { changeTicket } = await import('../../../lib/editing/operations.js');
  const { force } = session.options;
  const request = {
    ticket,
    force,
    set: new Map(value === undefined ? [] : [[name, value]]),
    unset: value === undefined ? [name] : [],
  };
  const refusal = await changeTicket(await committingCib(session), request, session.now());
  if (refusal) showOutput(session, false, { errors: refusal });
  return refusal && { failed: true, reason: 'refused' };
}

async function queryTicket(session: Session, ticket: string, attribute: string): Promise<string> {
  const { status, output, errorOutput } = await runTool(session, 'crm_ticket', ['-t', ticket, '-G', attribute]);
  if (status !== 0 && errorOutput !== '') throw new CibError('EIO', errorOutput.trim());
  const [value = ''] = output.split('\n');
  if (value === '') throw new CibError('ENXIO', `apparently nothing to show for ticket ${ticket}`);
  return value;
}

type Shown = CommandResult<ValueOf<typeof TICKET_STATE> | string>;
const TICKET_STATE = object({
  ticket: text(),
  granted: maybe(flag('Result of `show`')),
  lastGranted: maybe(text('Result of `time`: ISO 8601, UTC')),
});

async function show(session: Session, ticket: string): Promise<Shown> {
  const value = await queryTicket(session, ticket, 'granted');
  const granted = booleanValue(value);
  if (granted === undefined) throw new CibError('EINVAL', `unexpected value for ticket ${ticket}: ${value}`);
  return { value: session.answer ? { ticket, granted } : `ticket ${ticket} is ${granted ? 'granted' : 'revoked'}\n` };
}

async function showGrantTime(session: Session, ticket: string): Promise<Shown> {
  const value = await queryTicket(session, ticket, 'last-granted');
  if (!/^-?\d+$/.test(value)) throw new CibError('EINVAL', `unexpected value for ticket ${ticket}: ${value}`);
  if (value === '-1') throw new CibError('ENXIO', `${ticket}: no such ticket`);
  const seconds = Number(value);
  if (!session.answer) return { value: `ticket ${ticket} last time granted on ${ctime(seconds)}\n` };
  return { value: { ticket, lastGranted: new Date(seconds * 1000).toISOString() } };
}

const TICKET = command({
  name: 'ticket',
  summary: 'Grant, revoke or show a ticket of this site',
  help:
    '`grant` and `revoke` set the granted state, and `delete` removes it; these three need --force. `standby` and `activate` suspend and ' +
    'resume use of the ticket. `show` and `time` report whether and when it was granted.',
  examples: ['ticket show ticketA', 'ticket standby ticketA'],
  effect: ({ action }) => (action === 'show' || action === 'time' ? 'reads' : 'edits'),
  grammar: sequence({
    action: choice('grant', 'revoke', 'delete', 'standby', 'activate', 'show', 'time'),
    ticket: word(fromSources('<ticket>', (sources) => sources.tickets())),
  }),
  skill: 'administrator',
  output: TICKET_STATE,
  async run({ action, ticket }, session) {
    if (action === 'show') return show(session, ticket);
    if (action === 'time') return showGrantTime(session, ticket);
    const [name, value] = CHANGES[action];
    return change(session, ticket, name, value);
  },
});

export const SITE = level({
  name: 'site',
  edits: true,
  summary: 'Geo cluster tickets',
  help: 'A ticket authorizes one site of a geo cluster to run certain resources. The ticket manager (booth) normally grants and revokes it; do so manually only if the manager is unavailable.',
  entries: [TICKET],
});
