import { FENCING_ACTION } from '../../lib/clients/fencer/schema.js';
import type { GroupProtocol } from '../../lib/clients/membership/messages.js';
import { maybe } from '../../lib/ipc/schema.js';
import type { Message } from './messages.js';

const TASK = { id: 'string', target: 'string', action: 'string', timeout: 'number', delay: 'number' } as const;
const OPERATION = { ...TASK, origin: 'string', client: 'string', boot: maybe('string') } as const;
const ACTION_SETTINGS = maybe({
  base: 'number',
  max: 'number',
  timeout: maybe('number'),
  disallowed: maybe('boolean'),
});
const DEVICE = {
  id: 'string',
  isVerified: 'boolean',
  supportsOn: 'boolean',
  staysOff: 'boolean',
  unfences: 'boolean',
  actions: { on: ACTION_SETTINGS, off: ACTION_SETTINGS, reboot: ACTION_SETTINGS },
} as const;

export const FENCER_PROTOCOL: GroupProtocol<Message> = {
  group: 'metronome-fencer',
  schema: {
    $kinds: {
      operate: { operation: OPERATION, owner: 'string' },
      capable: { id: 'string', devices: [DEVICE] },
      perform: { ...TASK, to: 'string', device: maybe('string') },
      performed: {
        id: 'string',
        device: maybe('string'),
        result: {
          status: 'string',
          exitStatus: 'number',
          reason: 'string',
          output: 'string',
          diagnostics: maybe('string'),
        },
      },
      finished: { action: FENCING_ACTION, output: maybe('string') },
      history: {
        entries: [{ operation: OPERATION, owner: 'string', mergedInto: maybe('string'), action: FENCING_ACTION }],
        boot: 'string',
        serial: 'number',
        switching: ['string'],
      },
      'forget-history': { target: maybe('string') },
    },
  },
};
