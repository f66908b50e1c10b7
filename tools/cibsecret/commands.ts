import { isSecretBan } from '../../cib/document/outdated-secrets.js';
import { CibError } from '../../cib/result/error.js';
import { removeCommand, setCommand } from '../../lib/agents/secret-changes.js';
import { SECRET, type SecretStore } from '../../lib/agents/secrets.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { queryCib } from '../../lib/clients/cib/find.js';
import type { Context } from '../../lib/command/context.js';
import { cleanUpFailures } from './cleanup.js';
import { markOutdated, requireUpToDate, unmarkOutdated } from './outdated.js';
import { affectedParameters, getParameter, plainTextIds, removeParameter, setParameter } from './parameter.js';
import type { Peers } from './peers.js';

/** The context of a subcommand. */
export interface Job {
  /** Undefined with --no-cib. */
  readonly client: CibClient | undefined;
  readonly store: SecretStore;
  readonly peers: Peers;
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
  const { value, checksum } = store.verify(resource, parameter);
  const subject = `for resource ${resource} parameter ${parameter}`;
  if (checksum === undefined) throw new CibError('ENOENT', `No checksum ${subject}`);
  if (value === undefined && store.get(resource, parameter)?.includes('\ufffd'))
    throw new CibError('digest_mismatch', `Invalid secret ${subject}: it is not UTF-8; set it again`);
  if (value === undefined) throw new CibError('digest_mismatch', `Checksum mismatch ${subject}`);
  return value;
}

async function check(job: Job, resource: string, parameter: string): Promise<undefined> {
  await get(job, resource, parameter);
}

async function set(job: Job, resource: string, parameter: string, value?: string): Promise<undefined> {
  const { client, store, peers } = job;
  const secret = value ?? (await readSecret(job.context, resource, parameter));
  const current = client && (await getParameter(client, resource, parameter, true));
  if (current !== undefined && current !== SECRET && current !== secret) {
    const where = `CIB value <******> different for ${resource} rsc parameter ${parameter}`;
    throw new CibError('unpack_error', `${where}; please delete it first`);
  }
  if (current !== SECRET) await checkSharing(job, resource, parameter);
  await peers.check();
  const earlier = store.get(resource, parameter);
  // Before the files change, so that a repetition of an interrupted command still sees the old value.
  const marks = current === SECRET && earlier === secret ? [] : await markMissed(job, resource);
  await writeFiles(job, resource, parameter, secret);
  if (!client) return;
  await setParameter(client, resource, parameter, SECRET).catch(async (error: unknown) => {
    // The user has declined the change at crm's prompt.
    if (error instanceof CibError && error.code === 'ECANCELED') {
      await (earlier === undefined
        ? removeFiles(job, resource, parameter)
        : writeFiles(job, resource, parameter, earlier));
      if (marks.length > 0) await unmarkOutdated(client, ({ xml }) => marks.includes(xml.id ?? ''));
    }
    throw error;
  });
  for (const id of await plainTextIds(client, resource, parameter))
    job.context.warn(`warning: another value of ${parameter} remains in the CIB, in nvpair ${id}\n`);
}

/** @returns the ids of the new records and bans */
async function markMissed({ client, peers, context, note }: Job, resource: string): Promise<readonly string[]> {
  const nodes = peers.missed.join(', ');
  try {
    const marked = client && (await markOutdated(client, resource, peers.missed));
    if (marked) note(`Banned ${marked.banned} from ${nodes} until \`cibsecret sync\` updates the secret`);
    return marked?.added ?? [];
  } catch (error) {
    if (!(error instanceof CibError) || error.code !== 'no_quorum') throw error;
    const advice = 'run `cibsecret sync` here before the cluster starts there';
    context.warn(`warning: cannot ban ${resource} from ${nodes} without quorum; ${advice}\n`);
    return [];
  }
}

/** Standard input keeps the secret off the command line, which every user can see. */
async function readSecret(context: Context, resource: string, parameter: string): Promise<string> {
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
  const commands = (await affectedParameters(client, resource, parameter, context.now().getTime()))
    .filter(({ id, name }) => (id !== resource || name !== parameter) && store.get(id, name) === undefined)
    .map(({ id, name }) => `  cibsecret --no-cib set ${id} ${name}`);
  if (commands.length === 0) return;
  const reason = `Other resources use parameter ${parameter} of ${resource}, and would fail without their own secret`;
  throw new CibError('unpack_error', `${reason}. First run:`, {}, [...new Set(commands), '  cibsecret sync']);
}

async function stash(job: Job, resource: string, parameter: string): Promise<undefined> {
  const value = job.client && (await getParameter(job.client, resource, parameter));
  const subject = `resource ${resource} parameter ${parameter}`;
  if (value === undefined) throw new CibError('ENOENT', `Nothing to stash for ${subject}`);
  if (value === SECRET) throw new CibError('EEXIST', `R${subject.slice(1)} already set as secret`);
  await set(job, resource, parameter, value);
}

async function unstash(job: Job, resource: string, parameter: string): Promise<undefined> {
  const { client, store, peers } = job;
  const value = store.get(resource, parameter);
  const subject = `resource ${resource} parameter ${parameter}`;
  if (value === undefined) throw new CibError('ENOENT', `Nothing to unstash for ${subject}`);
  if (client && (await getParameter(client, resource, parameter)) !== SECRET) {
    job.note(`R${subject.slice(1)} is not set as secret, but we have a local value so proceeding anyway`);
  }
  await peers.check();
  // Update the CIB first: if that fails, the files are the only copies of the secret.
  if (client) await setParameter(client, resource, parameter, value);
  await removeFiles(job, resource, parameter);
}

async function remove(job: Job, resource: string, parameter: string): Promise<undefined> {
  const { client, peers } = job;
  if (client) await getParameter(client, resource, parameter);
  await peers.check();
  if (client) await removeParameter(client, resource, parameter);
  await removeFiles(job, resource, parameter);
}

/** @throws CibError if a sync would delete another node's secret that the configuration uses */
async function requireAllSecrets(client: CibClient, { store, peers }: Job): Promise<void> {
  const { placeholdersIn } = await import('../../lib/editing/checks.js');
  // Each instance of a unique clone has its own.
  for (const { resource, name } of placeholdersIn(await queryCib(client)))
    for (const id of resource.parent ? [resource.id, `${resource.id}:0`] : [resource.id]) {
      if (store.has(id, name) || (id !== resource.id && store.has(resource.id, name))) continue;
      const holder = await peers.having(store.fileOf(id, name));
      if (holder === undefined) continue;
      throw new CibError('error', `Cannot sync: this node lacks the secret ${name} of ${id}, which ${holder} has`, {}, [
        `Run \`cibsecret sync\` on ${holder}, or first store it here: cibsecret --no-cib set ${id} ${name}`,
      ]);
    }
}

async function sync(job: Job): Promise<undefined> {
  const { client, store, peers, context, note } = job;
  if (client) await requireUpToDate(client, context);
  await peers.check();
  if (client) await requireAllSecrets(client, job);
  await peers.sync(store);
  if (!client) return;
  const removed = await unmarkOutdated(client, ({ node }) => peers.reached.includes(node));
  const bans = removed.filter(({ xml }) => isSecretBan(xml));
  const unbanned = removed.filter(({ node }) => !bans.some((ban) => ban.node === node));
  for (const { resource, node } of [...bans, ...unbanned]) note(`Removed the ban of ${resource} from ${node}`);
  await cleanUpFailures(client, context, note);
}

function writeFiles({ store, peers }: Job, resource: string, parameter: string, secret: string): Promise<void> {
  store.set(resource, parameter, secret);
  return peers.run(
    `Syncing ${store.fileOf(resource, parameter)} to`,
    setCommand(store.directory, resource, parameter, secret),
  );
}

function removeFiles({ store, peers }: Job, resource: string, parameter: string): Promise<void> {
  store.remove(resource, parameter);
  return peers.run(
    `Deleting ${store.fileOf(resource, parameter)} from`,
    removeCommand(store.directory, resource, parameter),
  );
}
