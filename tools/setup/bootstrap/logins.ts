import { CibError } from '../../../cib/result/error.js';
import { type Host, shellLine } from '../../hosts/runner.js';
import { must, type Setup } from '../../hosts/setup.js';

/** SSH keys, so that root can log in from every node to every node. */

const KEY_FILES = ['id_ed25519', 'id_ecdsa', 'id_rsa'];
const BATCH_MODE = ['-o', 'BatchMode=yes'];
/** For use on another node. It hides status 255, which would mean that this other node is unreachable. */
const SSH = [
  'sh',
  '-c',
  'ssh -o BatchMode=yes -o StrictHostKeyChecking=accept-new -o ConnectTimeout=10 -- "$@" || exit 1',
  'sh',
];

/** Appends, so that concurrent joins lose no key and the file keeps its owner and labels. */
const AUTHORIZE = `umask 077; mkdir -p "$0" && file=$0/authorized_keys &&
  { grep -qsxF -- "$1" "$file" || { [ -z "$(tail -c 1 "$file")" ] || echo; printf '%s\\n' "$1"; } >> "$file"; }`;

const directoryOn = ({ context }: Setup, host: Host): string =>
  `${(host === undefined && context.env['HOME']) || '/root'}/.ssh`;

const authorizing = (setup: Setup, host: Host, key: string): string[] => [
  'sh',
  '-c',
  AUTHORIZE,
  directoryOn(setup, host),
  key,
];

/**
 * Exchanges keys with nodes, one node at a time, so that password prompts never overlap.
 * @param via a node that already trusts this one: it installs our key wherever it can log in, which saves a password
 * @throws CibError `ENOENT` if there is no key and none may be made; `ENOTCONN` if a node refuses the login
 */
export async function arrangeLogins(setup: Setup, nodes: readonly string[], via?: string): Promise<void> {
  const key = await publicKey(setup, undefined);
  await must(setup, undefined, authorizing(setup, undefined, key));
  for (const node of nodes) {
    await gainAccess(setup, node, key, via);
    if ((await setup.runner.run(node, [...SSH, setup.context.host, 'true'])).status === 0) continue;
    await must(setup, undefined, authorizing(setup, undefined, await publicKey(setup, node)));
  }
}

/** Lets this node log in to a host outside the cluster, but not the reverse. Otherwise like `arrangeLogins`. */
export async function arrangeLoginTo(setup: Setup, host: string, via?: string): Promise<void> {
  if (await keyLoginFailure(setup, host)) await gainAccess(setup, host, await publicKey(setup, undefined), via);
}

/** For programs that reach this node by SSH, too: authorizes root's own key, and records the host key. */
export async function arrangeLoginToSelf(setup: Setup): Promise<void> {
  const { status } = await setup.runner.run(undefined, [...SSH, setup.context.host, 'true']);
  if (status !== 0) await arrangeLogins(setup, []);
}

async function gainAccess(setup: Setup, node: string, key: string, via: string | undefined): Promise<void> {
  let failure = await keyLoginFailure(setup, node);
  if (failure && via !== undefined) {
    await setup.runner.run(via, [...SSH, node, shellLine(authorizing(setup, node, key))]);
    failure = await keyLoginFailure(setup, node);
  }
  if (!failure) return;
  if (!failure.message.includes('Permission denied')) throw failure;
  if (setup.runWithPassword) {
    setup.note(`Exchanging SSH keys with ${node}`);
    await setup.runWithPassword(node, authorizing(setup, node, key));
    if (!(await keyLoginFailure(setup, node))) return;
  }
  throw new CibError(failure.code, failure.message, {}, [
    `Add this line to /root/.ssh/authorized_keys on ${node}, or allow root's password there and use a terminal:`,
    key,
  ]);
}

/** Never prompts: a login by password would not show that the key works. */
async function keyLoginFailure({ context }: Setup, node: string): Promise<CibError | undefined> {
  try {
    await (await context.runner({ options: BATCH_MODE })).run(node, ['true']);
    return undefined;
  } catch (error) {
    if (error instanceof CibError) return error;
    throw error;
  }
}

/** Root's public key on a host; it is generated if there is none. */
async function publicKey(setup: Setup, host: Host): Promise<string> {
  const existing = await findKey(setup, host);
  if (existing !== undefined) return existing;
  if (!setup.makesKeys)
    throw new CibError('ENOENT', 'no SSH key found, and core.no_generating_ssh_key prevents generating one');
  setup.note(`SSH key for root${host === undefined ? '' : `@${host}`} does not exist, hence generate it now`);
  const directory = directoryOn(setup, host);
  const file = `${directory}/id_ed25519`;
  await must(setup, host, ['mkdir', '-p', '-m', '700', directory]);
  await must(setup, host, [
    'ssh-keygen',
    '-q',
    '-t',
    'ed25519',
    '-N',
    '',
    '-C',
    host ?? setup.context.host,
    '-f',
    file,
  ]);
  const generated = await findKey(setup, host);
  if (generated === undefined) throw new CibError('EIO', `ssh-keygen did not write ${file}`);
  return generated;
}

async function findKey(setup: Setup, host: Host): Promise<string | undefined> {
  const { runner } = setup;
  for (const name of KEY_FILES) {
    const file = `${directoryOn(setup, host)}/${name}`;
    const text = await runner.read(host, `${file}.pub`);
    const key = text?.toString('utf8') ?? (await runner.run(host, ['ssh-keygen', '-y', '-P', '', '-f', file])).stdout;
    if (key.trim() !== '') return key.trim();
  }
  return undefined;
}
