import { emptyCib } from '../../cib/document/empty.js';
import { Element, Text } from '../../cib/xml/element.js';
import { serializePretty } from '../../cib/xml/serialize.js';
import { type CommandResult, command } from '../../lib/command/command.js';
import { type Context, withCibVariables } from '../../lib/command/context.js';
import { firstListedWins, lastWins } from '../../lib/command/exclusive.js';
import { helpText } from '../../lib/command/help.js';
import { type Args, UsageError } from '../../lib/os/arguments/parse.js';
import { type CibadminOutput, CibCall } from './call.js';
import { type CibCommand, COMMANDS, type CommandName } from './commands.js';
import { type Name, OPTIONS } from './options.js';

const UNSAFE =
  'The supplied command is considered dangerous. To prevent accidental destruction of the cluster, the --force flag is required in order to proceed.';

async function run(args: Args<Name>, context: Context): Promise<CommandResult<CibadminOutput>> {
  const timeout = args.value('timeout') ?? '';
  if (!/^([-+]?\d+)?$/.test(timeout)) throw new UsageError(`Cannot parse integer value “${timeout}” for -t`);
  const access = args.has('show-access') ? await import('./show-access.js') : undefined;
  const rendering = access?.renderingOf(args.value('show-access'), context);
  if (args.positional.length > 0) {
    throw new UsageError(`non-option ARGV-elements: ${args.positional.join(' ')}\n\n${helpText(cibadmin, 'main')}`);
  }

  const name = commandIn(args);
  const { unsafe, needsInput, takesXpath, operation }: CibCommand = COMMANDS[name];
  if (unsafe && !args.has('force')) return { exit: 'UNSAFE', errors: [`${context.program}: ${UNSAFE}`] };
  const user = args.value('user');
  const accessRendering = name === 'query' ? rendering : undefined;
  if (accessRendering && user === undefined) throw new UsageError('-U/--user is required with -S/--show-access');

  const requiresInput = needsInput && !(takesXpath && args.last('scope', 'xpath')?.name === 'xpath');
  const input = requiresInput ? await readInput(args, context, takesXpath ?? false) : undefined;
  if (!operation) return { value: await runOffline(name, args, input) };

  // --show-access needs the parts that the user cannot read too.
  const acting = user === undefined || accessRendering ? context : withCibVariables(context, { CIB_user: user });
  const call = new CibCall(args, acting, name);
  if (!accessRendering || !access) {
    const result = await call.run(input);
    if (input && result.exit === undefined && ['create', 'modify', 'replace'].includes(name))
      (await import('./input.js')).checkValues(input, args, context);
    return result;
  }
  call.warn(...access.accessWarning(user as string));
  return call.run(input, (root) => access.showAccess(root, user as string, accessRendering));
}

const commandIn = (args: Args<Name>): CommandName =>
  args.last(...(Object.keys(COMMANDS) as CommandName[]))?.name ?? 'query';

/** Loads the XML parser lazily, because a query only passes text through. */
async function readInput(args: Args<Name>, context: Context, orXpath: boolean): Promise<Element | undefined> {
  const input = await import('./input.js');
  return input.readInput(args, context, orXpath);
}

/** Run a command that does not connect to the CIB. */
async function runOffline(name: CommandName, args: Args<Name>, input: Element | undefined): Promise<CibadminOutput> {
  if (name === 'empty') return { xml: serializePretty(emptyCib(args.value('empty'), 1)) };
  const { diskDigest, contentDigest } = await import('../../cib/digest/digest.js');
  return { digest: (name === 'md5-sum' ? diskDigest : contentDigest)(input as Element) };
}

export const cibadmin = command<CibadminOutput, typeof OPTIONS>({
  name: 'cibadmin',
  printsData: true,
  edits: ['upgrade', 'erase', 'create', 'modify', 'patch', 'replace', 'delete', 'delete-all'],
  requiresForce: (args) => (COMMANDS[commandIn(args)] as CibCommand).unsafe === true,
  ignored: (args) => [
    ...lastWins(args, Object.keys(COMMANDS)),
    ...firstListedWins(args, ['xml-file', 'xml-text', 'xml-pipe']),
  ],
  summary: 'query and edit the Pacemaker configuration',
  usage: '[<command>]',
  formats: ['text', 'xml', 'json', 'none'],
  groups: [
    { id: 'commands', title: 'Commands:', help: 'Show command help' },
    { id: 'data', title: 'Data:', help: 'Show data help' },
    { id: 'additional', title: 'Additional Options:', help: 'Show additional options' },
  ],
  options: OPTIONS,
  // A failed call is already reported, so logged errors would repeat it.
  logs: 'critical',
  examples: [
    { text: 'Print the whole CIB', command: 'cibadmin --query' },
    { text: 'Print the cluster options', command: 'cibadmin --query --scope crm_config' },
    {
      text: "Print every 'target-role' that is set",
      command: `cibadmin --query --xpath "//nvpair[@name='target-role']"`,
    },
    {
      text: "Remove every 'is-managed'",
      command: `cibadmin --delete-all --force --xpath "//nvpair[@name='is-managed']"`,
    },
    { text: "Remove the resource 'old'", command: `cibadmin --delete --xml-text '<primitive id="old"/>'` },
    { text: 'Remove all resources', command: `cibadmin --replace --scope resources --xml-text '<resources/>'` },
    { text: 'Replace the whole CIB with a file', command: 'cibadmin --replace --xml-file $HOME/pacemaker.xml' },
    {
      text: 'Make sure that no older configuration can replace this one',
      command: `cibadmin --modify --score --xml-text '<cib admin_epoch="admin_epoch++"/>'`,
    },
    {
      text: 'Show what user tony can write (green), can read (blue) and cannot access (red)',
      command: 'cibadmin --show-access=color --query --user tony | less -r',
    },
  ],
  run,
  render: {
    text: ({ xml, digest, paths, note }) => {
      if (paths) return paths.map((path) => `${path}\n`).join('');
      return xml ?? `${digest ?? note}\n`;
    },
    xml: ({ xml, digest }) => {
      if (digest !== undefined) return [new Element('md5-sum', { digest })];
      return xml === undefined ? [] : [new Element('output', {}, [new Text(xml, true)])];
    },
  },
});
