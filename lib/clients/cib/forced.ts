import type { CallOptions, Note } from '../../../cib/operations/request.js';
import { type CibClient, liveSource } from './client.js';

/** Wraps a client, replacing its `call` method and any `others` of its members. */
export const withCall = <Client extends CibClient>(
  client: Client,
  call: CibClient['call'],
  others: Partial<CibClient> = {},
): Client =>
  new Proxy(client, {
    get(target, name) {
      if (name === 'call') return call;
      const value: unknown = Reflect.get(Object.hasOwn(others, name) ? others : target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });

/** Wraps a client to add a journal note to each change. A request's own note takes precedence. */
export function noting<Client extends CibClient>(client: Client, note: () => Note): Client {
  return withCall(client, (request) => {
    if (request.operation === 'query') return client.call(request);
    const given = [note(), request.note ?? {}].flatMap((each) => Object.entries(each));
    const fields = given.filter(([, value]) => value !== undefined);
    return client.call(fields.length > 0 ? { ...request, note: Object.fromEntries(fields) } : request);
  });
}

/** Adds options that only a CIB manager reads to each request. */
function withLiveOptions<Client extends CibClient>(client: Client, options: CallOptions): Client {
  if (!liveSource(client)) return client;
  return withCall(client, (request) => client.call({ ...request, options: { ...request.options, ...options } }));
}

/** Wraps a client so that its changes are also accepted in a partition without quorum. */
export const forced = <Client extends CibClient>(client: Client): Client =>
  withLiveOptions(client, { withoutQuorum: true });

/** Wraps a client so that its changes do not wait for the fencing of a lost node. */
export const urgent = <Client extends CibClient>(client: Client): Client =>
  withLiveOptions(client, { acceptsProvisional: true });

/**
 * Makes the partition's changes final, although absent nodes may hold later ones, which its next change drops.
 * @throws CibError `no_quorum`
 */
export async function overruleAbsent(client: CibClient): Promise<void> {
  await client.call({ operation: 'bump', options: { overrulesAbsent: true } });
}

/** Wraps a client so that its changes are checked, but not made. */
export const dryRunning = <Client extends CibClient>(client: Client): Client =>
  withCall(client, (request) =>
    client.call(
      request.operation === 'query' ? request : { ...request, options: { ...request.options, dryRun: true } },
    ),
  );
