/** Opens the event logs of a running cluster, through the local controller. */
import { isPrivileged } from '../../../cib/operations/request.js';
import { CibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../clients/cib/client.js';
import type { ControllerClient } from '../../clients/controller/controller.js';
import { EVENTS_DENIED, type EventSource, type RequestEvents } from '../../clients/controller/events.js';
import type { Fencer } from '../../clients/fencer/fencer.js';
import type { Environment } from '../../os/environment.js';

/** The context of a tool fits, and so does a session of crm. */
export interface EventContext {
  /** A server that acts for a user must name that user in `CIB_user`. */
  readonly env: Environment;
  cib(): Promise<CibClient>;
  /** Opens a connection, which is closed after use. Default: to the controller that `env` locates. */
  controller?(): Promise<ControllerClient>;
  /** Likewise, to the fencer. */
  fencer?(): Promise<Fencer>;
}

export interface EventAccess {
  readonly request: RequestEvents;
  readonly controller: ControllerClient;
  close(): void;
}

export const SOURCE_PROBLEMS: Readonly<Record<Exclude<EventSource['state'], 'ready'>, string>> = {
  offline: 'the node is offline',
  unsupported: 'the node is still starting',
};

/** @throws CibError `EACCES`; `ENOTSUP` on Pacemaker; `ENOTCONN` */
export async function openEventAccess(context: Omit<EventContext, 'cib'>): Promise<EventAccess> {
  if (!isPrivileged(context.env['CIB_user'] || undefined)) throw new CibError('EACCES', EVENTS_DENIED);
  const controller = await (context.controller?.() ??
    (await import('../../clients/controller/controller.js')).connectController(context.env, 'events'));
  const { events } = controller;
  if (!events) {
    controller.close();
    throw new CibError('ENOTSUP', 'Pacemaker keeps no event log; see pacemaker.log on the node');
  }
  return { request: events, controller, close: () => controller.close() };
}

/** @throws CibError `ENOTSUP` */
export async function requireLive(context: EventContext): Promise<void> {
  if ((await context.cib()).backend !== 'live')
    throw new CibError('ENOTSUP', 'a CIB file or shadow copy has no event log');
}

/** The message of an expected failure. */
export function reasonOf(error: unknown): string {
  if (error instanceof CibError) return error.message;
  throw error;
}
