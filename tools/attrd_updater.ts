import { CibError } from '../cib/result/error.js';
import { parseInterval, tryInterval } from '../cib/time/interval.js';
import { Element } from '../cib/xml/element.js';
import { resolveNodeArgument } from '../lib/attributes/node.js';
import type { Attributes, AttributeUpdate, AttributeValue, SyncPoint } from '../lib/clients/attributes/attributes.js';
import { type CommandResult, command } from '../lib/command/command.js';
import type { Context } from '../lib/command/context.js';
import { lastWins } from '../lib/command/exclusive.js';
import { overrideOption } from '../lib/command/override.js';
import { flag, value } from '../lib/os/arguments/option.js';
import { type Args, UsageError } from '../lib/os/arguments/parse.js';
import { gated } from './gated.js';

const OPTIONS = {
  name: value('NAME', 'Name of the attribute', { short: 'n', group: 'required', complete: 'attribute' }),
  pattern: value('PATTERN', 'Select attributes by regular expression (with -B, -D, -U or -Y)', {
    short: 'P',
    group: 'required',
  }),
  update: value('VALUE', 'Set the value of the attribute', { short: 'U', aliases: ['v'], group: 'command' }),
  'update-both': value('VALUE', 'Set the value of the attribute and its dampening (with -d)', {
    short: 'B',
    group: 'command',
  }),
  'update-delay': flag('Set the dampening of the attribute (with -d)', { short: 'Y', group: 'command' }),
  query: flag('Show the value of the attribute (the default command)', { short: 'Q', group: 'command' }),
  delete: flag('Unset the attribute', { short: 'D', group: 'command' }),
  refresh: flag('(Advanced) Write all values to the CIB again', { short: 'R', group: 'command' }),
  delay: value('SECONDS', 'Dampening: how long to wait for more changes before the CIB is written', {
    short: 'd',
    group: 'additional',
  }),
  set: value('SET', '(Advanced) Attribute set to use', { short: 's', group: 'additional', complete: 'set' }),
  override: overrideOption('additional'),
  node: value('NODE', 'Target node (default: the local node)', {
    short: 'N',
    group: 'additional',
    complete: 'node',
  }),
  all: flag('Show the value of the attribute on all nodes', { short: 'A', group: 'additional' }),
  lifetime: value('SECTION', 'Ignored; transient attributes last until reboot', {
    short: 'l',
    aliases: ['S', 'section'],
    group: 'additional',
    values: ['nodes', 'forever', 'status', 'reboot'],
  }),
  private: flag('Create the attribute as private: never written to the CIB', { short: 'p', group: 'additional' }),
  wait: value('UNTIL', 'Wait until the change is acknowledged, visible locally, or visible on all nodes', {
    short: 'W',
    group: 'additional',
    values: ['no', 'local', 'cluster'],
  }),
  utilization: flag('Create it as a utilization attribute (with -B, -U or -Y)', {
    short: 'z',
    group: 'additional',
  }),
  quiet: flag('Has no effect', { short: 'q', hidden: true, deprecated: true }),
};

type Name = keyof typeof OPTIONS;

/** The attribute name or pattern; undefined for --refresh, which applies to all attributes. */
function subject(args: Args<Name>, command: Name): string | undefined {
  const name = args.value('name');
  const pattern = args.value('pattern');
  if (pattern === undefined) {
    if (name === undefined && command !== 'refresh') {
      throw new UsageError('Command requires --name or --pattern argument');
    }
    return name;
  }
  if (name !== undefined) throw new UsageError('Error: --name and --pattern cannot be used at the same time');
  if (command === 'query' || command === 'refresh') {
    throw new UsageError('Error: pattern can only be used with delete or update');
  }
  return pattern;
}

function checkValues(args: Args<Name>): void {
  for (const lifetime of args.values('lifetime')) {
    if (!OPTIONS.lifetime.values?.includes(lifetime)) throw new UsageError(`Unknown value for --lifetime: ${lifetime}`);
  }
  for (const wait of args.values('wait')) {
    if (!OPTIONS.wait.values?.includes(wait)) {
      throw new UsageError("--wait= must be one of 'no', 'local', 'cluster'");
    }
  }
}

const COMMANDS = ['update', 'update-both', 'update-delay', 'query', 'delete', 'refresh'] as const;

export const attrdUpdater = command({
  name: 'attrd_updater',
  printsData: ['query'],
  actsLive: ['update', 'update-both', 'update-delay', 'delete', 'refresh'],
  // Rules read public attributes. An agent that is run by hand inherits the user's copy.
  liveHarm: (args, env) =>
    args.has('private') || args.has('refresh') || env['OCF_RESOURCE_INSTANCE']
      ? undefined
      : { act: 'change an attribute of a live node' },
  ignored: (args) => [...lastWins(args, COMMANDS), ...lastWins(args, ['name']), ...lastWins(args, ['node'])],
  summary: 'query and update node attributes through the attribute manager',
  formats: ['text', 'xml', 'json', 'none'],
  groups: [
    { id: 'required', title: 'Required Arguments:', help: 'Show required arguments' },
    { id: 'command', title: 'Command:', help: 'Show command options (mutually exclusive)' },
    { id: 'additional', title: 'Additional Options:', help: 'Show additional options' },
  ],
  options: OPTIONS,
  async run(args, context): Promise<CommandResult<Value>> {
    checkValues(args);
    const given = args.last(...COMMANDS);
    const command = given?.name ?? 'query';
    const name = subject(args, command);
    if (command === 'query') return query(name ?? '', args, context);
    const letter = { 'update-both': 'B', 'update-delay': 'Y' }[command as string];
    const warning = letter && !args.has('delay') ? `Warning: '${letter}' command given without required --delay` : '';
    const outcome = warning === '' ? {} : { value: { warning } };
    try {
      const attributes = await gated(context, { force: undefined }).attributes();
      if (command === 'refresh') await attributes.refresh();
      else await attributes.update([updateOf(name ?? '', command, given?.value, args, context)], waitOf(args));
      attributes.close();
      await checkValue(name ?? '', given?.value, args, context);
      return outcome;
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      const what = `Could not update ${name ?? '(null)'}=${given?.value ?? '(null)'}`;
      return { ...outcome, exit: error.rc.exit, errors: [`${context.program}: ${what}: ${reasonOf(error)}`] };
    }
  },
  render: {
    text: (value) => ('warning' in value ? `${value.warning}\n` : value.values.map(valueText).join('')),
    xml: (value) => ('warning' in value ? [] : value.values.map(valueXml)),
  },
});

async function checkValue(name: string, value: string | undefined, args: Args<Name>, context: Context): Promise<void> {
  if (value === undefined) return;
  const { warnOfInvalidValue } = await import('../lib/command/option-values.js');
  const set = args.has('utilization') ? 'utilization' : 'instance_attributes';
  warnOfInvalidValue(context, { set, owner: 'transient_attributes' }, name, value);
}

type Value = { readonly warning: string } | { readonly values: readonly AttributeValue[] };

const valueText = ({ name, node, value }: AttributeValue): string => `name="${name}" host="${node}" value="${value}"\n`;
const valueXml = ({ name, node, value }: AttributeValue): Element =>
  new Element('attribute', { name, value, host: node });

/** Pacemaker reports a stopped daemon as ECONNREFUSED. */
const reasonOf = (error: CibError): string =>
  error.code === 'ENOTCONN' ? 'Connection refused (111)' : `${error.message} (${error.rc.number})`;

async function query(name: string, args: Args<Name>, context: Context): Promise<CommandResult<Value>> {
  const node = args.has('all') ? undefined : (resolveNodeArgument(args.value('node'), context.env) ?? 'localhost');
  let attributes: Attributes;
  try {
    attributes = await context.attributes();
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const reason = error.code === 'ENOTCONN' ? 'Connection refused' : error.message;
    return {
      exit: error.rc.exit,
      errors: [`${context.program}: Could not connect to attribute manager: ${reason}`],
    };
  }
  const values = await attributes.query(name, node).catch((error: unknown) => {
    if (error instanceof CibError && error.code === 'ENXIO') return [];
    throw error;
  });
  attributes.close();
  if (values.length > 0) return { value: { values } };
  const error = `Could not query value of ${name}: attribute does not exist`;
  return { exit: 'CONFIG', errors: [`${context.program}: ${error}`] };
}

function updateOf(
  name: string,
  command: Name,
  value: string | undefined,
  args: Args<Name>,
  context: Context,
): AttributeUpdate {
  const dampening = dampeningOf(args.value('delay'), command, context);
  return {
    name,
    pattern: args.has('pattern'),
    value: command === 'delete' || command === 'update-delay' ? undefined : value,
    node: resolveNodeArgument(args.value('node'), context.env),
    changes: ({ 'update-both': 'both', 'update-delay': 'dampening' } as const)[command as 'update-both'] ?? 'value',
    ...(dampening !== undefined && { dampening }),
    private: args.has('private'),
    set: { id: args.value('set'), ...(args.has('utilization') && { type: 'utilization' }) },
  };
}

/**
 * Agents pass an unset parameter as an empty delay, which must not cost them the value.
 * @throws CibError
 */
function dampeningOf(delay: string | undefined, command: Name, { program, warn }: Context): number | undefined {
  if (delay === undefined) return undefined;
  if (command === 'update-both' || command === 'update-delay') return parseInterval(delay);
  const dampening = tryInterval(delay);
  if (dampening === undefined && delay !== '')
    warn(`${program}: warning: --delay is ignored: invalid time '${delay}' (expected one such as 5s)\n`);
  return dampening;
}

const waitOf = (args: Args<Name>): SyncPoint => (args.value('wait') ?? 'no') as SyncPoint;
