import { NAME, PERIOD } from '../../shape/request.js';
import { integer, maybe, type ValueOf, variants } from '../../shape/shape.js';
import type { ClientEnvironment } from '../cib/client.js';
import { type Connection, connectDaemon } from '../connection.js';
import { oursOrPacemakers } from '../pacemaker/fallback.js';
import {
  FENCING_DEVICE,
  FENCING_LEVEL,
  FENCING_REQUEST,
  type Fencer,
  type FencingEvent,
  HIGHEST_LEVEL,
  LEVEL_TARGET,
} from './fencer.js';

/** The replies are those of the corresponding methods of `Fencer`. */
export const FENCER_REQUEST = variants({
  fence: { request: FENCING_REQUEST },
  confirm: { target: NAME },
  /** Subscribes to events. */
  listen: {},
  pending: {},
  history: { target: maybe(NAME) },
  'forget-history': { target: maybe(NAME) },
  devices: { target: maybe(NAME) },
  register: { device: FENCING_DEVICE },
  deregister: { device: NAME },
  'register-level': { level: FENCING_LEVEL },
  'deregister-level': { target: LEVEL_TARGET, index: integer(0, HIGHEST_LEVEL) },
  run: {
    device: NAME,
    action: NAME,
    timeout: PERIOD,
    target: maybe(NAME),
  },
});
export type FencerRequest = ValueOf<typeof FENCER_REQUEST>;

/**
 * The fencer of this host.
 * @throws CibError as `connectDaemon`
 */
export async function connectFencer(env: ClientEnvironment, program: string): Promise<Fencer> {
  const ours = connectDaemon('fencer', env, program).then(fencerOver);
  return oursOrPacemakers(env, ours, async (commands) =>
    (await import('../pacemaker/daemons.js')).pacemakerFencer(commands),
  );
}

/** A fencer at the other end of a connection. */
export function fencerOver(connection: Connection): Fencer {
  const send = <Reply>(request: FencerRequest) => connection.request<Reply>(request);
  return {
    fence: (request) => send({ kind: 'fence', request }),
    confirm: (target) => send({ kind: 'confirm', target }),
    history: (target) => send({ kind: 'history', target }),
    pending: () => send({ kind: 'pending' }),
    forgetHistory: (target) => send({ kind: 'forget-history', target }),
    register: (device) => send({ kind: 'register', device }),
    deregister: (device) => send({ kind: 'deregister', device }),
    registerLevel: (level) => send({ kind: 'register-level', level }),
    deregisterLevel: (target, index) => send({ kind: 'deregister-level', target, index }),
    devices: (target) => send({ kind: 'devices', target }),
    run: (device, action, timeout, target) => send({ kind: 'run', device, action, timeout, target }),
    onEvent: (listener) => {
      connection.onEvent((event) => listener(event as FencingEvent));
      // A lost connection is reported by `onClosed`.
      send({ kind: 'listen' }).catch(() => {});
    },
    onClosed: (listener) => connection.onClosed(listener),
    close: () => connection.close(),
  };
}
