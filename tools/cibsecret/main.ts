import type { SecretRequest } from '../../cib/operations/request.js';
import { CibError, ignoreCode } from '../../cib/result/error.js';
import { Element, Text } from '../../cib/xml/element.js';
import { isFileName, SecretFiles } from '../../lib/agents/secret-files.js';
import { type CibClient, runsPacemaker } from '../../lib/clients/cib/client.js';
import { forced } from '../../lib/clients/cib/forced.js';
import { findPacemaker } from '../../lib/clients/pacemaker/commands.js';
import { type CommandResult, command } from '../../lib/command/command.js';
import type { Context } from '../../lib/command/context.js';
import { helpText } from '../../lib/command/help.js';
import { flag, value } from '../../lib/os/arguments/option.js';
import { UsageError } from '../../lib/os/arguments/parse.js';
import { clusterNode } from '../../lib/os/cluster-node.js';
import { nodeDirectories } from '../../lib/os/fs/directories.js';
import { systemFiles } from '../../lib/os/fs/files.js';
import { isSecretSetName } from '../../lib/store/secret-sets.js';
import { cleanUpFailures } from './cleanup.js';
import { readSecret, SUBCOMMANDS, type SubCommand } from './commands.js';
import { clusterStore, fileStore, type Store } from './store.js';

interface Value {
  /** The result of `get`. */
  readonly secret?: string;
  readonly notes: readonly string[];
}

export const cibsecret = command({
  name: 'cibsecret',
  printsData: ['get'],
  summary: 'manage sensitive information in the CIB',
  usage: '<subcommand> [options]',
  description: `Stores sensitive resource parameters outside the CIB, which has only a reference. The cluster
replicates them like its configuration, in unencrypted files that only root and hacluster can read.
Adding or removing a reference restarts a running resource. A new value of a secret does not: the
agent gets it with its next action.

Sub-commands:

  check <resource-id> <resource-parameter>        check that the secret is stored
  delete <resource-id> <resource-parameter>       delete the secret and its CIB reference
  get <resource-id> <resource-parameter>          show the secret
  set <resource-id> <resource-parameter> [value]  set the secret (default: prompt, or read a pipe)
  stash <resource-id> <resource-parameter>        move a value from the CIB into a secret
  sync                                            import the files of 0.8.0 or Pacemaker, if that is still due
  unstash <resource-id> <resource-parameter>      put the secret back into the CIB`,
  formats: ['text', 'xml', 'json', 'none'],
  positional: { title: 'subcommand', many: true },
  // Any word of a faulty line may have been meant as the value.
  secretsIn: (words) => words.slice(problemOf(words) === undefined ? 3 : 0),
  options: {
    'no-cib': flag("Don't read or write the resource's parameter, so the resource need not exist", { short: 'C' }),
    from: value('NODE', "With sync: take this node's value where the nodes differ, and do not wait for absent nodes"),
    force: flag('Change a secret without quorum, or without encryption by Corosync'),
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
    if (args.has('from') && name !== 'sync') throw new UsageError('--from is only valid with sync');
    const notes: string[] = [];
    try {
      const note = (line: string): number => notes.push(line);
      const isChange = name !== 'get' && name !== 'check';
      const isLocal = args.has('no-cib') && name !== 'sync';
      const pacemaker =
        isChange && !isLocal && !context.env['CIB_file'] && !context.env['CIB_shadow'] && findPacemaker(context.env);
      if (pacemaker) {
        const [resource = '', parameter = ''] = words;
        if (name === 'set') words[2] ??= await readSecret(context, resource, parameter);
        return { value: { notes: (await pacemaker.run('cibsecret', [name, ...words])).split('\n').filter(Boolean) } };
      }
      const opened = await context.cib().catch(isLocal ? ignoreCode('ENOTCONN') : undefined);
      const cib = opened && args.has('force') ? forced(opened) : opened;
      const store = await openStore(cib, { isForced: args.has('force'), from: args.value('from') }, context, note);
      const job = { client: isLocal ? undefined : cib, store, context, note };
      const secret = await subcommand.run(job, ...(words as [string, string, string?]));
      return { value: { ...(secret === undefined ? {} : { secret }), notes } };
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      return { exit: error.rc.exit, value: { notes }, errors: [error.message, ...error.details] };
    }
  },
  render: {
    text: ({ secret, notes }) =>
      [...notes, ...(secret === undefined ? [] : [secret])].map((line) => `${line}\n`).join(''),
    xml: ({ secret }) => (secret === undefined ? [] : [new Element('secret', {}, [new Text(secret)])]),
  },
});

/** It quotes no argument, which could be the value. */
function problemOf([name = '', ...words]: readonly string[]): string | undefined {
  const subcommand = Object.hasOwn(SUBCOMMANDS, name) ? SUBCOMMANDS[name] : undefined;
  if (!subcommand) return `Invalid subcommand given; valid subcommands: ${Object.keys(SUBCOMMANDS).join(', ')}`;
  // `crm resource secret` also takes NAME=VALUE.
  if (!subcommand.counts.includes(words.length) || (name === 'set' && words[1]?.includes('=')))
    return `Usage: ${name}${subcommand.arguments && ` ${subcommand.arguments}`}`;
  const invalid = words.slice(0, 2).findIndex((word) => !isFileName(word));
  if (invalid < 0) return undefined;
  return `Invalid name of the ${invalid === 0 ? 'resource' : 'parameter'}: it must be usable as a file name`;
}

async function openStore(
  cib: CibClient | undefined,
  options: Pick<SecretRequest, 'isForced' | 'from'>,
  context: Context,
  note: (line: string) => void,
): Promise<Store> {
  const files = SecretFiles.of(context.env);
  if (cib?.backend === 'live' && !(await runsPacemaker(cib)))
    return clusterStore(cib, fileStore(files, undefined), options, (id) => cleanUpFailures(cib, context, id, note));
  if (clusterNode.remote)
    throw new CibError('ENOTSUP', "with --host, secrets need metronome's daemons: run cibsecret on the node");
  return fileStore(files, await whyUnchangeable(cib, context));
}

/** A CIB file may be meant for a new cluster, which will import this node's files. */
async function whyUnchangeable(cib: CibClient | undefined, { env }: Context): Promise<CibError | undefined> {
  if (cib?.backend === 'shadow')
    return new CibError('ENOTCONN', 'Cannot change a secret in a shadow copy: unset CIB_shadow to change the cluster');
  if (cib?.backend === 'live') return undefined;
  const names = await systemFiles()
    .list(nodeDirectories(env).cib)
    .catch(() => []);
  if (!names.some(isSecretSetName)) return undefined;
  return new CibError(
    'ENOTCONN',
    "Cannot change a secret without the running cluster, which replicates this node's secrets",
  );
}
