import { NAME } from '../../shape/request.js';
import { flag, listOf, maybe, type ValueOf, variants } from '../../shape/shape.js';
import type { ClientEnvironment } from '../cib/client.js';
import { type Connection, connectDaemon } from '../connection.js';
import { oursOrPacemakers } from '../pacemaker/fallback.js';
import { ATTRIBUTE_UPDATE, type Attributes, FAILURE_FILTER, SYNC_POINT } from './attributes.js';

/** Only a query returns data. */
export const ATTRIBUTES_REQUEST = variants({
  update: { updates: listOf(ATTRIBUTE_UPDATE), wait: SYNC_POINT },
  query: { name: NAME, node: maybe(NAME) },
  'clear-failures': { filter: FAILURE_FILTER },
  'forget-node': {
    node: NAME,
    purge: flag(),
    /** Attributes with other names are kept. */
    only: maybe(listOf(NAME)),
  },
  refresh: {},
});
export type AttributesRequest = ValueOf<typeof ATTRIBUTES_REQUEST>;

/**
 * The attribute manager of this host.
 * @throws CibError as `connectDaemon`
 */
export async function connectAttributes(env: ClientEnvironment, program: string): Promise<Attributes> {
  const ours = connectDaemon('attributes', env, program).then(attributesOver);
  return oursOrPacemakers(env, ours, async (commands) =>
    (await import('../pacemaker/daemons.js')).pacemakerAttributes(commands),
  );
}

/** An attribute manager at the other end of a connection. */
export function attributesOver(connection: Connection): Attributes {
  const send = <Reply>(request: AttributesRequest) => connection.request<Reply>(request);
  return {
    update: (updates, wait = 'no') => send({ kind: 'update', updates, wait }),
    query: (name, node) => send({ kind: 'query', name, node }),
    clearFailures: (filter) => send({ kind: 'clear-failures', filter }),
    forgetNode: (node, purge = false) => send({ kind: 'forget-node', node, purge }),
    refresh: () => send({ kind: 'refresh' }),
    onClosed: (listener) => connection.onClosed(listener),
    close: () => connection.close(),
  };
}
