import type { ClientEnvironment } from '../cib/client.js';
import { type Connection, connectDaemon } from '../connection.js';
import { oursOrPacemakers } from '../pacemaker/fallback.js';
import type { Fencer, FencingDevice, FencingEvent, FencingLevel, FencingRequest, LevelTarget } from './fencer.js';

/** The replies are those of the corresponding methods of `Fencer`. */
export type FencerRequest =
  | { readonly kind: 'fence'; readonly request: FencingRequest }
  | { readonly kind: 'confirm'; readonly target: string }
  /** Subscribes to events. */
  | { readonly kind: 'listen' }
  | { readonly kind: 'pending' }
  | { readonly kind: 'history' | 'forget-history' | 'devices'; readonly target?: string | undefined }
  | { readonly kind: 'register'; readonly device: FencingDevice }
  | { readonly kind: 'deregister'; readonly device: string }
  | { readonly kind: 'register-level'; readonly level: FencingLevel }
  | { readonly kind: 'deregister-level'; readonly target: LevelTarget; readonly index: number }
  | {
      readonly kind: 'run';
      readonly device: string;
      readonly action: string;
      readonly timeout: number;
      readonly target?: string | undefined;
    };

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
