import { SECRET } from '../../cib/options/secrets.js';
import { CibError } from '../../cib/result/error.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { mayBeInEffect } from '../../lib/clients/cib/unstored.js';
import type { Context } from '../../lib/command/context.js';
import { affectedParameters, getParameter, plainTextIds, removeParameter, setParameter } from './parameter.js';
import type { Store } from './store.js';

/** The context of a subcommand. */
export interface Job {
  /** Undefined with --no-cib. */
  readonly client: CibClient | undefined;
  readonly store: Store;
  readonly context: Context;
  note(line: string): void;
}

type Handler = (job: Job, resource: string, parameter: string, value?: string) => Promise<string | undefined>;

export interface SubCommand {
  readonly arguments: string;
  /** The allowed numbers of arguments. */
  readonly counts: readonly number[];
  readonly needsCib?: boolean;
  readonly run: Handler;
}

const PARAMETER = '<resource-id> <resource-parameter>';

/** In the order of the usage message. */
export const SUBCOMMANDS: Readonly<Record<string, SubCommand>> = {
  check: { arguments: PARAMETER, counts: [2], run: check },
  delete: { arguments: PARAMETER, counts: [2], run: remove },
  get: { arguments: PARAMETER, counts: [2], run: get },
  set: { arguments: `${PARAMETER} <value>`, counts: [2, 3], run: set },
  stash: { arguments: PARAMETER, counts: [2], needsCib: true, run: stash },
  sync: { arguments: '', counts: [0], run: sync },
  unstash: { arguments: PARAMETER, counts: [2], needsCib: true, run: unstash },
};

async function get({ client, store }: Job, resource: string, parameter: string): Promise<string> {
  if (client && (await getParameter(client, resource, parameter)) !== SECRET) {
    const subject = `Resource ${resource} parameter ${parameter}`;
    throw new CibError('unpack_error', `${subject} not set as secret, nothing to check`);
  }
  return store.verified(resource, parameter);
}

async function check(job: Job, resource: string, parameter: string): Promise<undefined> {
  await get(job, resource, parameter);
}

async function set(job: Job, resource: string, parameter: string, value?: string): Promise<undefined> {
  const { client, store } = job;
  const secret = value ?? (await readSecret(job.context, resource, parameter));
  const current = client && (await getParameter(client, resource, parameter, true));
  if (current !== undefined && current !== SECRET && current !== secret) {
    const where = `CIB value <******> different for ${resource} rsc parameter ${parameter}`;
    throw new CibError('unpack_error', `${where}; please delete it first`, {}, [
      `Or make it a secret, which you can then change: cibsecret stash ${resource} ${parameter}`,
    ]);
  }
  if (current !== SECRET) await checkSharing(job, resource, parameter);
  const earlier = await store.get(resource, parameter);
  await store.set(resource, parameter, secret);
  if (client && current !== SECRET) {
    await setParameter(client, resource, parameter, SECRET).catch(async (error: unknown) => {
      // A placeholder that is or may be in effect needs its value.
      const isRefused = !mayBeInEffect(error) && (await getParameter(client, resource, parameter, true)) !== SECRET;
      if (isRefused)
        await (earlier === undefined
          ? store.remove(resource, parameter, secret)
          : store.set(resource, parameter, earlier));
      throw error;
    });
  }
  if (current === SECRET && earlier !== undefined && earlier !== secret)
    job.note(`The agent of ${resource} gets the new value with its next action; ${resource} is not restarted`);
  for (const id of client ? await plainTextIds(client, resource, parameter) : [])
    job.context.warn(`warning: another value of ${parameter} remains in the CIB, in nvpair ${id}\n`);
  await store.cleanUp(resource);
}

/** Standard input keeps the secret off the command line, which every user can see. */
export async function readSecret(context: Context, resource: string, parameter: string): Promise<string> {
  const secret = context.askHidden
    ? await context.askHidden(`Value of ${parameter} for ${resource}: `)
    : (await context.stdin()).replace(/\r?\n$/, '');
  // A failed lookup in a vault gives an empty pipe.
  if (!secret) throw new CibError('ECANCELED', 'No value was entered; nothing was changed');
  return secret;
}

/**
 * The executor looks up secrets by primitive id. Any other primitive that shares this parameter needs its own secret,
 * or it cannot start.
 */
async function checkSharing({ client, store, context }: Job, resource: string, parameter: string): Promise<void> {
  if (!client) return;
  const commands = new Set<string>();
  for (const { id, name } of await affectedParameters(client, resource, parameter, context.now().getTime())) {
    const isOther = id !== resource || name !== parameter;
    if (isOther && (await store.get(id, name)) === undefined) commands.add(`  cibsecret --no-cib set ${id} ${name}`);
  }
  if (commands.size === 0) return;
  const reason = `Other resources use parameter ${parameter} of ${resource}, and would fail without their own secret`;
  throw new CibError('unpack_error', `${reason}. First run:`, {}, [...commands]);
}

async function stash(job: Job, resource: string, parameter: string): Promise<undefined> {
  const value = job.client && (await getParameter(job.client, resource, parameter));
  const subject = `resource ${resource} parameter ${parameter}`;
  if (value === undefined) throw new CibError('ENOENT', `Nothing to stash for ${subject}`);
  if (value === SECRET) throw new CibError('EEXIST', `R${subject.slice(1)} already set as secret`);
  await set(job, resource, parameter, value);
}

async function unstash(job: Job, resource: string, parameter: string): Promise<undefined> {
  const { client, store } = job;
  await store.requireChangeable();
  const value = await store.get(resource, parameter);
  const subject = `resource ${resource} parameter ${parameter}`;
  if (value === undefined) throw new CibError('ENOENT', `Nothing to unstash for ${subject}`);
  if (client && (await getParameter(client, resource, parameter)) !== SECRET) {
    job.note(`R${subject.slice(1)} is not set as secret, but we have a local value so proceeding anyway`);
  }
  // Update the CIB first: if that fails, the secret is the only copy.
  if (client) await setParameter(client, resource, parameter, value);
  await store.remove(resource, parameter, value);
}

async function remove({ client, store }: Job, resource: string, parameter: string): Promise<undefined> {
  // The secret of a deleted resource can still be deleted.
  const exists =
    client &&
    (await getParameter(client, resource, parameter).then(
      () => true,
      async (error: unknown) => {
        if ((await store.get(resource, parameter)) === undefined) throw error;
        return false;
      },
    ));
  await store.requireChangeable();
  if (exists) await removeParameter(client, resource, parameter);
  await store.remove(resource, parameter);
}

async function sync({ store, note }: Job): Promise<undefined> {
  const hasImported = await store.sync();
  note(hasImported ? "Imported the nodes' secrets" : 'Nothing to do: the cluster replicates its secrets');
  await store.cleanUp(undefined);
}
