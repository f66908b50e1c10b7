import type { ClientEnvironment } from '../cib/client.js';
import { type Connection, connectDaemon } from '../connection.js';
import { oursOrPacemakers } from '../pacemaker/fallback.js';
import type { Attributes, AttributeUpdate, FailureFilter, SyncPoint } from './attributes.js';

/** Only a query returns data. */
export type AttributesRequest =
  | { readonly kind: 'update'; readonly updates: readonly AttributeUpdate[]; readonly wait: SyncPoint }
  | { readonly kind: 'query'; readonly name: string; readonly node?: string | undefined }
  | { readonly kind: 'clear-failures'; readonly filter: FailureFilter }
  | {
      readonly kind: 'forget-node';
      readonly node: string;
      readonly purge: boolean;
      /** Attributes with other names are kept. */
      readonly only?: readonly string[];
    }
  | { readonly kind: 'refresh' };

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
