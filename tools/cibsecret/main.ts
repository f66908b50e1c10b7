import { hostname } from 'node:os';
import { isGuest } from '../../cib/cluster/model/relations.js';
import { unpack } from '../../cib/cluster/unpack.js';
import { CibError } from '../../cib/result/error.js';
import { Element, Text } from '../../cib/xml/element.js';
import { SecretStore } from '../../lib/agents/secrets.js';
import { type CommandResult, command } from '../../lib/command/command.js';
import type { Context } from '../../lib/command/context.js';
import { configuredLogins } from '../../lib/command/crm-conf.js';
import { helpText } from '../../lib/command/help.js';
import { sshRunner } from '../../lib/hosts/ssh.js';
import { flag } from '../../lib/os/arguments/option.js';
import { UsageError } from '../../lib/os/arguments/parse.js';
import { isLab } from '../../lib/os/lab.js';
import { addressOf } from '../../lib/patching/nodes.js';
import { listNodes } from '../../lib/status/node-list.js';
import type { Embedder } from '../embedded.js';
import { type Job, SUBCOMMANDS, type SubCommand } from './commands.js';
import { type Peer, Peers } from './peers.js';

interface Value {
  /** The result of `get`. */
  readonly secret?: string;
  readonly notes: readonly string[];
}

export const cibsecret = command({
  name: 'cibsecret',
  printsData: ['get'],
  actsLive: ['set', 'delete', 'stash', 'unstash', 'sync'],
  summary: 'manage sensitive information in the CIB',
  usage: '<subcommand> [options]',
  description: `Stores sensitive resource parameters in root-owned files, with only a reference in the CIB. The files
are not encrypted and must be identical on all nodes. Changes are copied to the other nodes with ssh;
run "cibsecret sync" later for nodes that are offline; until then, a resource whose secret has changed
is banned from them. Restart the resource for a change to take effect.

Sub-commands:

  check <resource-id> <resource-parameter>        compare the secret with its checksum
  delete <resource-id> <resource-parameter>       delete the secret and its CIB reference
  get <resource-id> <resource-parameter>          show the secret
  set <resource-id> <resource-parameter> [value]  set the secret (default: prompt, or read a pipe)
  stash <resource-id> <resource-parameter>        move a value from the CIB into a secret
  sync                                            copy all secrets to the other nodes, and lift their bans
  unstash <resource-id> <resource-parameter>      put the secret back into the CIB`,
  formats: ['text', 'xml', 'json', 'none'],
  positional: { title: 'subcommand', many: true },
  // Any word of a faulty line may have been meant as the value.
  secretsIn: (words) => words.slice(problemOf(words) === undefined ? 3 : 0),
  options: {
    'no-cib': flag("Don't read or write the CIB, and change only this node; sync still uses the CIB", {
      short: 'C',
    }),
  },
  examples: [{ text: 'Move the password of a fence device out of the CIB', command: 'cibsecret stash fence_a passwd' }],
  async run(args, context): Promise<CommandResult<Value>> {
    const [name, ...words] = args.positional;
    if (name === undefined) throw new UsageError(`Must specify a command option\n\n${helpText(cibsecret, 'main')}`);
    const problem = problemOf(args.positional);
    if (problem !== undefined) throw new UsageError(problem);
    const subcommand = SUBCOMMANDS[name] as SubCommand;
    if (subcommand.needsCib && args.has('no-cib')) {
      return { exit: 'USAGE', errors: [`No access to Pacemaker, ${name} not supported`] };
    }
    const notes: string[] = [];
    try {
      // Only the CIB lists the nodes to copy to.
      const job = await prepare(args.has('no-cib') && name !== 'sync', context, (line) => notes.push(line));
      const secret = await subcommand.run(job, ...(words as [string, string, string?]));
      return { value: { ...(secret === undefined ? {} : { secret }), notes } };
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      return { exit: exitOf(error), value: { notes }, errors: [error.message, ...error.details] };
    }
  },
  render: {
    text: ({ secret, notes }) =>
      [...notes, ...(secret === undefined ? [] : [secret])].map((line) => `${line}\n`).join(''),
    xml: ({ secret }) => (secret === undefined ? [] : [new Element('secret', {}, [new Text(secret)])]),
  },
});

const exitOf = (error: CibError) => (error.code === 'ENOPKG' ? 'NOT_INSTALLED' : error.rc.exit);

/** The names become parts of a path. */
const isInvalidName = (name: string): boolean => name === '' || name === '.' || name === '..' || name.includes('/');

/** It quotes no argument, which could be the value. */
function problemOf([name = '', ...words]: readonly string[]): string | undefined {
  const subcommand = Object.hasOwn(SUBCOMMANDS, name) ? SUBCOMMANDS[name] : undefined;
  if (!subcommand) return `Invalid subcommand given; valid subcommands: ${Object.keys(SUBCOMMANDS).join(', ')}`;
  // `crm resource secret` also takes NAME=VALUE.
  if (!subcommand.counts.includes(words.length) || (name === 'set' && words[1]?.includes('=')))
    return `Usage: ${name}${subcommand.arguments && ` ${subcommand.arguments}`}`;
  const invalid = words.slice(0, 2).findIndex(isInvalidName);
  if (invalid < 0) return undefined;
  return `Invalid name of the ${invalid === 0 ? 'resource' : 'parameter'}: it must be usable as a file name`;
}

async function prepare(noCib: boolean, context: Context, note: (line: string) => void): Promise<Job> {
  const { env } = context;
  const client = noCib ? undefined : await context.cib();
  const names = client ? (await listNodes(client, [])).map(({ name }) => name) : [];
  // The nodes of a lab share one secrets directory.
  const peerNames = isLab(env) ? [] : names.filter((name): name is string => name !== undefined && name !== hostname());
  const cib = peerNames.length > 0 ? (await client?.call({ operation: 'query' }))?.output : undefined;
  const nodes = cib ? unpack(cib, { now: context.now().getTime() }).nodes : [];
  const peers = peerNames.map((name): Peer => {
    const node = nodes.find((each) => each.name === name);
    const isGuestNode = node !== undefined && isGuest(node);
    const address = node?.online && !isGuestNode ? addressOf(node) : name;
    return { name, address, isGuest: isGuestNode, isOnline: node?.online === true };
  });
  const { runner: callerRunner }: Context & Pick<Embedder, 'runner'> = context;
  const runner =
    (await callerRunner?.()) ??
    sshRunner({
      self: [],
      env,
      users: configuredLogins(env),
      withoutSudo: process.getuid?.() !== 0,
      disabled: false,
      interactive: false,
    });
  return { client, context, note, store: SecretStore.of(env), peers: new Peers(runner, peers, note) };
}
