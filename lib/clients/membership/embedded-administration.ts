import type { Connection } from '../connection.js';
import type { Administration } from './administration.js';

/** The methods that are forwarded to the engine. The client handles `self` and `close`. */
export type AdministrativeCall = Exclude<keyof Administration, 'self' | 'close'>;

/** An `Administration` call, as sent to the embedded engine. */
export interface AdministrativeRequest {
  readonly kind: 'administer';
  readonly call: AdministrativeCall | 'self';
  readonly args: readonly unknown[];
}

const CALLS: readonly AdministrativeCall[] = [
  ...(['quorum', 'changed', 'votes', 'setVotes', 'expectVotes', 'forgetDevice', 'addresses', 'links'] as const),
  ...(['groups', 'keys', 'get', 'set', 'delete', 'reload', 'reopenLogs', 'kill', 'shutDown'] as const),
];

/** A proxy that forwards each `Administration` call to the embedded engine. */
export async function administerEmbedded(connection: Connection): Promise<Administration> {
  const forward = (call: AdministrativeCall | 'self', args: readonly unknown[] = []) =>
    connection.request<unknown>({ kind: 'administer', call, args } satisfies AdministrativeRequest);
  // JSON has no undefined.
  const calls = CALLS.map((call) => [call, async (...args: unknown[]) => (await forward(call, args)) ?? undefined]);
  const self = await forward('self');
  return { ...Object.fromEntries(calls), self, close: () => connection.close() } as Administration;
}

export const isAdministrativeCall = (name: unknown): name is AdministrativeCall =>
  (CALLS as readonly unknown[]).includes(name);
