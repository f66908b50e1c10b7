/** The session's connection to the CIB, and the connections beside it, which only query. */

import { CibError } from '../cib/result/error.js';
import type { CibClient, LiveClient } from '../lib/clients/cib/client.js';
import { noting, withCall } from '../lib/clients/cib/forced.js';
import { type Daemons, localDaemons } from '../lib/command/daemons.js';
import type { Environment, Session } from './session.js';
import { checkedDaemons, isQuery, suppliedCib } from './supply.js';

/** The CIB that an environment names. A live connection reconnects, so that the shell survives the loss of its node. */
export async function connect(session: Session, env: Environment, { warnsOfTrials = true } = {}): Promise<CibClient> {
  return suppliedCib(session, session.mask.watching(await openClient(session, env, warnsOfTrials)));
}

async function openClient(session: Session, env: Environment, warnsOfTrials: boolean): Promise<CibClient> {
  if (session.outside.cib) return session.outside.cib();
  const { openCib } = await import('../lib/clients/cib/open.js');
  const warn = (text: string): void => session.console.err(text);
  const open = () =>
    openCib(env, 'crm', undefined, { unchecked: true, warn, commandLine: session.outside.commandLine }).catch(
      rewordMissingFile,
    );
  const first = await open();
  if (first.backend !== 'live') return first;
  const { ReconnectingClient } = await import('../lib/clients/cib/reconnecting.js');
  const { watchingTrials } = await import('../lib/editing/transaction.js');
  const reconnecting = new ReconnectingClient(first as LiveClient, open as () => Promise<LiveClient>);
  const client = noting(reconnecting, () => ({ subcommand: subcommandOf(session), comment: session.options.comment }));
  return warnsOfTrials ? watchingTrials(client, session.now, (text) => session.say('warning', text)) : client;
}

function refuseChange(): never {
  throw new CibError('EPERM', 'internal error: this connection may only query; please report this');
}

/** For the prompt, completion, and a CIB that is not the session's. */
export async function queryingCib(env: Environment): Promise<CibClient> {
  const { openCib } = await import('../lib/clients/cib/open.js');
  const client = await openCib(env, 'crm', undefined, { unchecked: true }).catch(rewordMissingFile);
  return withCall(client, async (request) => (isQuery(request) ? client.call(request) : refuseChange()));
}

/** The running cluster, whichever CIB the environment names. */
export const queryingCluster = (env: Environment): Promise<LiveClient> =>
  queryingCib({ ...env, CIB_file: undefined, CIB_shadow: undefined }) as Promise<LiveClient>;

export const queryingDaemons = (env: Environment, refuse = refuseChange): Daemons =>
  checkedDaemons(localDaemons(env, 'crm'), refuse);

/** The tools report a missing CIB file as Pacemaker's do, with the text of `ENXIO`. crm keeps only that code. */
function rewordMissingFile(error: unknown): never {
  const isMissing = error instanceof CibError && error.code === 'ENXIO' && error.place.file !== undefined;
  throw isMissing ? new CibError('ENXIO', 'No such file or directory', error.place) : error;
}

function subcommandOf({ prompter, line, command, commandArguments, outside }: Session): string | undefined {
  if (!prompter && line === 0) return outside.restOfCommandLine?.();
  // The event log keeps only two words, so strip `configure` from `configure cib undo` to keep the verb.
  return [...command.replace(/^configure\.(?=cib\.)/, '').split('.'), ...commandArguments()].join(' ');
}
