import { CibError } from '../cib/result/error.js';
import { tryInterval } from '../cib/time/interval.js';
import { xpathLiteral } from '../cib/xpath/literal.js';
import { attributeXml } from '../lib/attributes/attribute.js';
import { connect, Failure } from '../lib/attributes/client.js';
import { targetNode } from '../lib/attributes/node.js';
import { performAttribute } from '../lib/attributes/perform.js';
import type { CibClient } from '../lib/clients/cib/client.js';
import { findElements } from '../lib/clients/cib/find.js';
import { isSameName } from '../lib/clients/membership/registry.js';
import { type CommandResult, command } from '../lib/command/command.js';
import type { Context } from '../lib/command/context.js';
import { withDisplayOptions } from '../lib/command/display-options.js';
import { lastWins } from '../lib/command/exclusive.js';
import { flag, value } from '../lib/os/arguments/option.js';
import { parseArgs, UsageError } from '../lib/os/arguments/parse.js';

interface Value {
  /** The name of the fail count attribute. */
  readonly name?: string;
  readonly count?: string;
  readonly quiet: boolean;
  readonly notes?: readonly string[];
}

/** An operation's failures, or those of all operations of a resource. */
interface Target {
  readonly node: string;
  readonly resource: string;
  readonly operation?: string | undefined;
  /** Milliseconds. */
  readonly interval: number;
}

const IGNORED = { group: 'additional', hidden: true, deprecated: true };
/** The short forms of the deprecated options, for their warnings. */
const SHORT: Readonly<Record<string, string>> = { 'attr-value': '-v', 'attr-id': '-i', lifetime: '-l' };
const INFINITY = 1_000_000;

export const crmFailcount = command({
  name: 'crm_failcount',
  ignored: (args) => [
    ...lastWins(args, ['query', 'delete', ...(args.value('attr-value') === '0' ? ['attr-value'] : [])]),
    ...lastWins(args, ['resource']),
    ...lastWins(args, ['node']),
  ],
  summary: 'query or delete resource fail counts',
  script: { misuse: 'USAGE' },
  groups: [
    { id: 'command', title: 'Commands:', help: 'Show command options' },
    { id: 'additional', title: 'Additional Options:', help: 'Show additional options' },
  ],
  options: {
    quiet: flag('Print only the count', { short: 'q', aliases: ['Q'] }),
    query: flag('Show the fail count of the resource', { short: 'G', aliases: ['get-value'], group: 'command' }),
    delete: flag('Clear the fail count of the resource', { short: 'D', aliases: ['delete-attr'], group: 'command' }),
    resource: value('value', 'Name of the resource (required)', {
      short: 'r',
      aliases: ['resource-id'],
      group: 'additional',
      complete: 'resource',
    }),
    operation: value('value', 'Only failures of this operation', {
      short: 'n',
      group: 'additional',
      complete: 'operation',
    }),
    interval: value('value', 'Interval of the operation', { short: 'I', group: 'additional' }),
    node: value('value', 'Target node (default: the local node)', {
      short: 'N',
      aliases: ['U', 'uname'],
      group: 'additional',
      complete: 'node',
    }),
    'attr-value': value('value', 'With 0, the same as --delete', { short: 'v', ...IGNORED }),
    'attr-id': value('value', 'Has no effect', { short: 'i', ...IGNORED }),
    lifetime: value('value', 'Has no effect', { short: 'l', ...IGNORED }),
  },
  async run(args, context): Promise<CommandResult<Value>> {
    const warnings: string[] = [];
    const warn = (text: string) => warnings.push(`warning: ${text}`);
    for (const { name, value } of args.given) {
      const short = SHORT[name];
      if (short === undefined || (name === 'attr-value' && value === '0')) continue;
      const word = context.argv.includes(`--${name}`) ? `--${name}` : short;
      warn(`ignoring deprecated option '${word}'${name === 'attr-value' ? ' with nonzero value' : ''}`);
    }
    const commands = args.given.filter(({ name, value }) =>
      name === 'attr-value' ? value === '0' : name === 'query' || name === 'delete',
    );
    const resource = args.value('resource');
    if (commands.length === 0) throw new UsageError('must specify a command');
    if (!resource) throw new UsageError('resource name required');
    const interval = tryInterval(args.value('interval') ?? '0');
    if (interval === undefined) warn('Unrecognized interval, using 0');
    const target: Target = {
      resource,
      node: args.value('node') || (await localNode(context)),
      operation: args.value('operation') || undefined,
      interval: interval ?? 0,
    };
    const quiet = args.has('quiet');
    const outcome =
      commands.at(-1)?.name === 'query' ? await show(target, quiet, context) : await cleanUp(target, quiet, context);
    return { ...outcome, errors: [...warnings, ...(outcome.errors ?? [])] };
  },
  render: {
    text({ name, count, quiet, notes }) {
      if (notes) return notes.map((note) => `${note}\n`).join('');
      return quiet ? `${count}\n` : `scope=status  name=${name} value=${count}\n`;
    },
    xml: ({ name, count, notes }) => (notes ? [] : [attributeXml({ scope: 'status', name, value: count })]),
  },
});

/** @throws UsageError with CIB_file, which has no local node */
function localNode(context: Context): Promise<string> {
  const { CIB_file: file, OCF_RESKEY_CRM_meta_on_node: agentNode } = context.env;
  if (file && agentNode === undefined) throw new UsageError('node name required');
  return targetNode(undefined, context);
}

async function show(target: Target, quiet: boolean, context: Context): Promise<CommandResult<Value>> {
  const { node, resource, operation, interval } = target;
  const legacy = `fail-count-${resource}`;
  const name = operation === undefined ? legacy : `${legacy}#${operation}_${interval}`;
  const errors: string[] = [];
  const queryAttribute = async (attribute: string): Promise<string> => {
    const request = { command: 'query', type: 'status', default: '0', node, name: attribute } as const;
    const outcome = await performAttribute(request, context);
    if (outcome.exit) throw new Failure({ exit: outcome.exit, errors: outcome.errors ?? [] });
    errors.push(...(outcome.errors ?? []));
    return outcome.value?.attributes[0]?.value ?? '0';
  };
  try {
    const client = await connect(context, 'crm_failcount');
    const count = operation === undefined ? await sum(client, node, `${legacy}#`) : await queryAttribute(name);
    if (count !== '0') return { value: withDisplayOptions({ name, count }, { quiet }), errors };
    // Before 1.1.17, Pacemaker kept one fail count for the whole resource.
    const legacyCount = await queryAttribute(legacy);
    return {
      value: withDisplayOptions({ name: legacyCount === '0' ? name : legacy, count: legacyCount }, { quiet }),
      errors,
    };
  } catch (error) {
    if (error instanceof Failure) return error.outcome;
    if (!(error instanceof CibError)) throw error;
    return { exit: error.rc.exit, errors: ['error: could not query CIB for fail counts'] };
  }
}

/** The sum of the fail counts whose names have this prefix. Invalid values are ignored. */
async function sum(client: CibClient, node: string, prefix: string): Promise<string> {
  const names = (await findElements(client, '/cib/status/node_state', true)).flatMap(
    (state) => state.get('uname') ?? [],
  );
  const name = names.find((known) => isSameName(known, node)) ?? node;
  const path = `/cib/status/node_state[@uname=${xpathLiteral(name)}]/transient_attributes/instance_attributes/nvpair`;
  let total = 0;
  for (const pair of await findElements(client, path)) {
    const value = pair.get('value') ?? '';
    if (!pair.get('name')?.startsWith(prefix)) continue;
    if (value === 'INFINITY') return value;
    if (/^\d+$/.test(value)) total += Number(value);
  }
  return total >= INFINITY ? 'INFINITY' : String(total);
}

/** Delegates to `crm_resource --cleanup`, which does not change a CIB file. */
async function cleanUp({ node, resource, operation, interval }: Target, quiet: boolean, context: Context) {
  const [{ crmResource }, { allOptions }] = await Promise.all([
    import('./crm_resource/main.js'),
    import('../lib/command/help.js'),
  ]);
  const operationArgs = operation === undefined ? [] : ['--operation', operation, '--interval', `${interval}ms`];
  const words = ['--cleanup', '--node', node, '--resource', resource, ...operationArgs, ...(quiet ? ['--quiet'] : [])];
  const args = parseArgs(allOptions(crmResource), words) as Parameters<typeof crmResource.run>[0];
  const { value, ...outcome } = await crmResource.run(args, { ...context, program: 'crm_resource' });
  return { ...outcome, value: withDisplayOptions({ notes: value?.text ? [value.text.trimEnd()] : [] }, { quiet }) };
}
