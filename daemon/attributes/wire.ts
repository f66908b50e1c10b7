import type { GroupProtocol } from '../../lib/clients/membership/messages.js';
import { maybe } from '../../lib/ipc/schema.js';
import type { Message } from './messages.js';

const AWAITED = { ticket: maybe('number'), confirm: maybe('boolean') };

const UPDATE = {
  name: 'string',
  pattern: maybe('boolean'),
  value: maybe('string'),
  node: maybe('string'),
  remote: maybe('boolean'),
  dampening: maybe('number'),
  changes: maybe('string'),
  private: maybe('boolean'),
  set: maybe({ type: maybe('string'), id: maybe('string') }),
} as const;

const ATTRIBUTE = {
  name: 'string',
  setType: 'string',
  setId: maybe('string'),
  isPrivate: 'boolean',
  dampening: 'number',
  values: [{ $tuple: ['string', { value: maybe('string'), remote: 'boolean' }] }],
} as const;

const DELAY = {
  name: 'string',
  node: 'string',
  previous: maybe('string'),
  value: maybe('string'),
  leftMs: 'number',
  maxLeftMs: 'number',
} as const;

export const ATTRIBUTES_PROTOCOL: GroupProtocol<Message> = {
  group: 'metronome-attributes',
  schema: {
    $kinds: {
      update: { ...AWAITED, updates: [UPDATE] },
      'clear-failures': {
        ...AWAITED,
        filter: {
          resource: maybe('string'),
          node: maybe('string'),
          operation: maybe('string'),
          interval: maybe('number'),
        },
      },
      'forget-node': { ...AWAITED, node: 'string', source: 'string', purge: maybe('boolean'), only: maybe(['string']) },
      lost: { node: 'number' },
      refresh: { replaces: maybe('string'), keepsDelays: maybe('boolean') },
      erased: { nodes: ['string'], writtenUpTo: maybe('number') },
      contribution: {
        members: 'string',
        covers: ['string'],
        host: 'string',
        names: [{ $tuple: ['number', 'string'] }],
        speaksFor: ['string'],
        isFresh: 'boolean',
        knowsCib: 'boolean',
        changes: 'number',
        writer: maybe('string'),
        departed: ['number'],
        stale: ['string'],
        attributes: [ATTRIBUTE],
        delays: maybe([DELAY]),
      },
      'go-on': { members: 'string' },
      confirmed: { to: 'string', ticket: 'number' },
    },
  },
};
