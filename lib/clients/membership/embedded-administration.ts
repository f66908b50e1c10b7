import type { Connection } from '../connection.js';
import type { Administration } from './administration.js';

/** What an engine can be asked for by name; `self` and `close` are the connection's affair. */
export type AdministrativeCall = Exclude<keyof Administration, 'self' | 'close'>;

/** A call of `Administration`, as the embedded engine is asked for it. */
export interface AdministrativeRequest {
  readonly kind: 'administer';
  readonly call: AdministrativeCall | 'self';
  readonly args: readonly unknown[];
}

const CALLS: readonly AdministrativeCall[] = [
  ...(['quorum', 'changed', 'votes', 'setVotes', 'expectVotes', 'forgetDevice', 'addresses', 'links'] as const),
  ...(['groups', 'keys', 'get', 'set', 'delete', 'reload', 'reopenLogs', 'kill', 'shutDown'] as const),
];

/** The embedded engine, for administrators: each call goes to its process, and is answered there. */
export async function administerEmbedded(connection: Connection): Promise<Administration> {
  const ask = (call: AdministrativeCall | 'self', args: readonly unknown[] = []) =>
    connection.request<unknown>({ kind: 'administer', call, args } satisfies AdministrativeRequest);
  // JSON has no undefined.
  const calls = CALLS.map((call) => [call, async (...args: unknown[]) => (await ask(call, args)) ?? undefined]);
  const self = await ask('self');
  return { ...Object.fromEntries(calls), self, close: () => connection.close() } as Administration;
}

export const isAdministrativeCall = (name: unknown): name is AdministrativeCall =>
  (CALLS as readonly unknown[]).includes(name);
