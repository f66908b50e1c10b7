import type { Request } from '../../../cib/operations/request.js';
import type { CibClient } from './client.js';

/** The same connection, but its changes are also accepted in a partition without quorum. */
export function forced<Client extends CibClient>(client: Client): Client {
  if (client.backend !== 'live') return client;
  const call = (request: Request) => client.call({ ...request, options: { ...request.options, withoutQuorum: true } });
  return new Proxy(client, {
    get(target, name) {
      if (name === 'call') return call;
      const value: unknown = Reflect.get(target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}
