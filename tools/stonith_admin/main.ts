import { CibError } from '../../cib/result/error.js';
import { Element, Text } from '../../cib/xml/element.js';
import { types } from '../../lib/agents/list.js';
import type { Fencer } from '../../lib/clients/fencer/fencer.js';
import { type CommandResult, command } from '../../lib/command/command.js';
import type { Context } from '../../lib/command/context.js';
import { firstListedWins } from '../../lib/command/exclusive.js';
import { helpText } from '../../lib/command/help.js';
import { nameOfNodeId } from '../../lib/command/node-id.js';
import { type Args, UsageError } from '../../lib/os/arguments/parse.js';
import type { Environment } from '../../lib/os/environment.js';
import { countedList, type FencerReport, reportText, reportXml, runFencerCommand } from './live.js';
import { COMMANDS, type CommandName, OPTIONS } from './options.js';
import { type Validation, validate, validationText, validationXml } from './validate.js';

type Value =
  | { readonly devices: readonly string[] }
  | { readonly metadata: string }
  | { readonly validation: Validation }
  | FencerReport;
type Options = Args<keyof typeof OPTIONS>;

/** Enforced by the fencer, which does not count a stall of the cluster layer. */
const DEFAULT_TIMEOUT_S = 120;
/** The longest timeout whose milliseconds fit in 32 bits. */
const MAX_TIMEOUT_S = 4294967;
const MAX_FENCER_TIMEOUT_MS = 0x7fff_ffff;
const NOT_CONNECTED = 'Transport endpoint is not connected';

export const stonithAdmin = command<Value, typeof OPTIONS>({
  name: 'stonith_admin',
  actsLive: [
    'register',
    'deregister',
    'register-level',
    'deregister-level',
    'fence',
    'unfence',
    'reboot',
    'confirm',
    'cleanup',
  ],
  ignored: (args) => firstListedWins(args, COMMANDS.toReversed()),
  summary: 'manage fence devices, fence nodes and show the fencing history',
  description:
    'Installed agents can be listed, described and validated on any host. Commands for devices, levels, history\n' +
    'and fencing require a running fencer.',
  formats: ['text', 'xml', 'json', 'none'],
  groups: [
    { id: 'definition', title: 'Device Definition Commands:', help: 'Show device definition help' },
    { id: 'queries', title: 'Queries:', help: 'Show query help' },
    { id: 'fence', title: 'Fencing Commands:', help: 'Show fence help' },
    { id: 'additional', title: 'Additional Options:', help: 'Show additional options' },
  ],
  options: OPTIONS,
  examples: [
    { text: 'List the installed fence agents', command: 'stonith_admin --list-installed' },
    { text: 'Show the parameters of an agent', command: 'stonith_admin --metadata --agent fence_ipmilan' },
    {
      text: 'Validate parameters before creating a device',
      command: 'stonith_admin --validate --agent fence_ipmilan --option ip=10.0.0.9 --option username=admin',
    },
  ],
  async run(args, context): Promise<CommandResult<Value>> {
    const { env, verbosity } = context;
    const parameters = parametersOf(args, env);
    const timeout = Number(args.value('timeout') ?? DEFAULT_TIMEOUT_S);
    if (timeout < 0 || timeout > MAX_TIMEOUT_S) {
      return { exit: 'USAGE', errors: [`Integer value "${args.value('timeout')}" for -t out of range`] };
    }
    const name = COMMANDS.findLast((candidate) => args.has(candidate));
    if (name === undefined) return { exit: 'USAGE', errors: [helpText(stonithAdmin, 'main')] };
    const agent = args.value('agent');
    if (agent === undefined && (args.has('validate') || args.has('metadata') || args.has('register'))) {
      const missing = 'Please specify an agent to query using -a,--agent [value]';
      return { exit: 'USAGE', errors: [missing, helpText(stonithAdmin, 'main')] };
    }
    switch (name) {
      case 'list-installed':
        return { value: { devices: types('stonith', undefined, env) } };
      case 'metadata':
        return metadataOf(agent ?? '', env);
      case 'validate':
        return check(agent ?? '', args.values('device')[0], parameters, (timeout || DEFAULT_TIMEOUT_S) * 1000, env);
      default: {
        const isId = name === 'last' && args.has('as-node-id');
        const nodeName = isId ? await nameOfNodeId(args.value('last') ?? '', context) : undefined;
        if (name === 'confirm') await checkTarget(args, context);
        let fencer: Fencer;
        try {
          fencer = await context.fencer(args.value('tag'), args.has('force'));
        } catch (error) {
          if (!(error instanceof CibError)) throw error;
          return unreachable(name, args);
        }
        const timeoutMs = Math.min((timeout || DEFAULT_TIMEOUT_S) * 1000, MAX_FENCER_TIMEOUT_MS);
        const outcome = await runFencerCommand(fencer, name, {
          args,
          timeout: timeoutMs,
          parameters,
          verbose: verbosity > 0,
          eventContext: context.terminal ? context : undefined,
          nodeName,
        });
        fencer.close();
        return outcome;
      }
    }
  },
  render: {
    text(value) {
      if ('kind' in value) return reportText(value);
      if ('metadata' in value) return value.metadata;
      return 'devices' in value ? countedList(value.devices, 'fence device') : validationText(value.validation);
    },
    xml(value) {
      if ('kind' in value) return reportXml(value);
      if ('metadata' in value) return [new Element('metadata', {}, [new Text(value.metadata, true)])];
      return ['devices' in value ? listXml(value.devices) : validationXml(value.validation)];
    },
  },
});

/** The device parameters from --option and --env-option. */
function parametersOf(args: Options, env: Environment): Map<string, string> {
  const parameters = new Map<string, string>();
  for (const { name, value = '' } of args.given) {
    if (name === 'option') {
      const at = value.indexOf('=');
      parameters.set(value.slice(0, at), value.slice(at + 1));
    } else if (name === 'env-option') {
      const known = env[`OCF_RESKEY_${value}`];
      if (known === undefined) throw new UsageError(`Invalid option: -e ${value}`);
      parameters.set(value, known);
    }
  }
  return parameters;
}

async function metadataOf(type: string, env: Environment): Promise<CommandResult<Value>> {
  const { readMetadata } = await import('../../lib/agents/read.js');
  try {
    return { value: { metadata: await readMetadata({ standard: 'stonith', type }, env) } };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { exit: 'NOSUCH', errors: ["Can't get fence agent meta-data: No such device"] };
  }
}

async function check(...args: Parameters<typeof validate>): Promise<CommandResult<Value>> {
  const validation = await validate(...args);
  return { value: { validation }, exit: VERDICTS[validation.verdict] };
}

const VERDICTS = { valid: 'OK', invalid: 'ERROR', timeout: 'TIMEOUT', 'no such agent': 'NOSUCH' } as const;

/** Report a failed connection to the fencer. */
function unreachable(name: CommandName, args: Options): CommandResult<Value> {
  const what = name === 'unfence' ? 'unfence' : 'fence';
  const error =
    name === 'fence' || name === 'reboot' || name === 'unfence'
      ? `stonith_admin: Couldn't ${what} ${args.value(name)}: ${NOT_CONNECTED}`
      : `Could not connect to fencer: ${NOT_CONNECTED}`;
  return { exit: 'DISCONNECT', errors: [error] };
}

const listXml = (devices: readonly string[]): Element =>
  new Element(
    'list',
    { name: 'installed fence devices', count: String(devices.length) },
    devices.map((device) => new Element('item', { name: 'device' }, [new Text(device)])),
  );

async function checkTarget(args: Args<keyof typeof OPTIONS>, { env, program }: Context): Promise<void> {
  const { checkConfirmation, refuseOnCopy } = await import('../../lib/command/fencer-guard.js');
  const target = args.value('confirm') ?? '';
  if (!args.has('force')) await refuseOnCopy(env, program, target);
  await checkConfirmation(env, program, target, args.has('force'));
}
