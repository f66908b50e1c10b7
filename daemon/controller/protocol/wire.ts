import { FENCING_ACTION } from '../../../lib/clients/fencer/schema.js';
import type { GroupProtocol } from '../../../lib/clients/membership/messages.js';
import { maybe } from '../../../lib/ipc/schema.js';
import type { ControllerMessage } from './messages.js';

const AGENT = { standard: 'string', provider: maybe('string'), type: 'string' } as const;

const ACTION = {
  id: 'number',
  task: 'string',
  key: 'string',
  node: maybe({ id: 'string', name: 'string' }),
  router: maybe('string'),
  timeout: 'number',
  interval: 'number',
  noWait: 'boolean',
  expected: 'number',
  resource: maybe({ id: 'string', longId: maybe('string'), agent: AGENT }),
  parameters: { $values: 'string' },
  downed: ['string'],
  maintenance: maybe([{ node: 'string', isOn: 'boolean' }]),
  lockedAt: 'number',
  inCib: 'boolean',
  limit: maybe('number'),
  reason: maybe('string'),
} as const;

const CANDIDATE = {
  node: 'number',
  name: 'string',
  boot: 'string',
  featureSet: 'string',
  uptime: 'number',
  term: maybe('string'),
  isDc: 'boolean',
  isEstablished: 'boolean',
  hasServed: 'boolean',
  isLeaving: 'boolean',
  isUnfit: 'boolean',
  fencingTargets: ['string'],
  connections: maybe(['string']),
} as const;

const node = maybe('string');
const REQUESTS = {
  status: { node },
  nodes: { node },
  forget: { node, remote: maybe('string'), resource: 'string', failureOnly: maybe('boolean') },
  fail: { node, remote: maybe('string'), resource: 'string', agent: AGENT },
  purge: { node, removed: 'string' },
  shutdown: { node },
} as const;

export const CONTROLLER_PROTOCOL: GroupProtocol<ControllerMessage> = {
  group: 'metronome-controller',
  schema: {
    $kinds: {
      sync: {
        term: 'string',
        round: 'number',
        nodes: ['number'],
        rewrite: ['number'],
        fencings: ['string'],
      },
      welcome: { term: 'string', nodes: ['number'], isIdle: maybe('boolean') },
      ask: {
        term: 'string',
        to: 'number',
        key: 'string',
        action: { $kinds: { resource: ACTION, cluster: ACTION, fencing: ACTION, pseudo: ACTION } },
      },
      fenced: { term: 'string', action: FENCING_ACTION },
      maintenance: { term: 'string', node: 'string', isOn: 'boolean' },
      stop: { term: 'string', node: 'number' },
      hello: { group: 'string', candidate: CANDIDATE, silent: maybe(['number']) },
      elect: {},
      synced: { term: 'string', round: 'number', standby: maybe('string') },
      rejoin: {},
      answer: {
        answer: {
          key: 'string',
          exitStatus: 'number',
          refused: maybe('string'),
          queued: maybe({ key: 'string', waitMs: 'number' }),
        },
      },
      exiting: { isClean: 'boolean' },
      'remote-state': { node: 'string', state: 'string', hasRestarted: maybe('boolean') },
      'migration-obsolete': {
        resource: 'string',
        target: 'string',
        source: maybe('string'),
        isConfirmation: maybe('boolean'),
      },
      request: { to: 'number', id: 'number', request: { $kinds: REQUESTS } },
      response: {
        to: 'number',
        id: 'number',
        outcome: { value: 'any', error: maybe({ code: 'string', message: 'string' }) },
      },
      load: { load: { strain: 'string', capacity: 'number', limit: maybe('number') } },
    },
  },
};

const ASK_PREFIX = /^\{"kind":"ask","to":(\d+),/;

/** Whether an encoded message is an action for another node, as most messages are. */
export function isAskForOther(body: Buffer, node: number): boolean {
  const to = ASK_PREFIX.exec(body.toString('latin1', 0, 32))?.[1];
  return to !== undefined && Number(to) !== node;
}
