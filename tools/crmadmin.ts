import { CibError } from '../cib/result/error.js';
import { formatDate } from '../cib/time/format.js';
import { tryInterval } from '../cib/time/interval.js';
import { localFromEpoch } from '../cib/time/local.js';
import { Element } from '../cib/xml/element.js';
import { type ControllerStatus, connectController } from '../lib/clients/controller/controller.js';
import { connectLauncher, type LauncherStatus } from '../lib/clients/launcher/launcher.js';
import { type CommandResult, command } from '../lib/command/command.js';
import type { Context } from '../lib/command/context.js';
import { requestWithTimeout } from '../lib/command/daemon-request.js';
import { lastWins } from '../lib/command/exclusive.js';
import { helpText } from '../lib/command/help.js';
import { flag, optional, value } from '../lib/os/arguments/option.js';
import { UsageError } from '../lib/os/arguments/parse.js';
import { listNodes, type NodeEntry } from '../lib/status/node-list.js';
import { STACK_STATES } from '../lib/status/stack-state.js';

type Style = 'lines' | 'names' | 'exports';

type Value =
  | { readonly kind: 'nodes'; readonly nodes: readonly NodeEntry[]; readonly style: Style }
  | { readonly kind: 'controller'; readonly status: ControllerStatus; readonly quiet: boolean }
  | { readonly kind: 'dc'; readonly dc: string | undefined; readonly quiet: boolean }
  | { readonly kind: 'pacemakerd'; readonly status: LauncherStatus; readonly quiet: boolean };

const DEFAULT_TIMEOUT = '30s';

const COMMANDS = ['status', 'pacemakerd', 'dc_lookup', 'nodes'] as const;

export const crmadmin = command({
  name: 'crmadmin',
  ignored: (args) => lastWins(args, COMMANDS),
  summary: 'query and manage the controller',
  description:
    'A DURATION is a number of seconds, a number with a unit (us, ms, s, min or h), or an ISO 8601 duration.',
  formats: ['text', 'xml', 'json', 'none'],
  groups: [
    { id: 'command', title: 'Commands:', help: 'Show command options' },
    { id: 'additional', title: 'Additional Options:', help: 'Show additional options' },
  ],
  options: {
    quiet: flag('Print only the requested value', { short: 'q' }),
    status: value('NODE', 'Show the controller state of the given node', {
      short: 'S',
      group: 'command',
      complete: 'node',
    }),
    pacemakerd: flag('Show the state of the local daemons', { short: 'P', group: 'command' }),
    dc_lookup: flag('Show the DC (Designated Controller)', { short: 'D', group: 'command' }),
    nodes: optional('TYPE', 'Show the nodes, all or those of some types: cluster, guest, remote (comma-separated)', {
      short: 'N',
      group: 'command',
    }),
    health: flag('Not supported', { short: 'H', hidden: true, deprecated: true }),
    timeout: value('DURATION', 'Timeout (default: 30s; 0: none)', {
      short: 't',
      group: 'additional',
    }),
    'bash-export': flag('Show nodes as shell commands "export NAME=ID" (with -N)', {
      short: 'B',
      group: 'additional',
    }),
    'ipc-name': value('NAME', 'Ignored; accepted for compatibility', { short: 'i', group: 'additional' }),
  },
  async run(args, context): Promise<CommandResult<Value>> {
    const timeoutMs = parseTimeout(args.value('timeout') ?? DEFAULT_TIMEOUT);
    const command = args.last(...COMMANDS);
    const usageErrors = [
      ...(args.has('health') ? ['Cluster-wide health option not supported'] : []),
      ...(command ? [] : ['error: Must specify a command option']),
    ];
    if (!command || usageErrors.length > 0) {
      return { exit: 'USAGE', errors: [...usageErrors, helpText(crmadmin, 'main')] };
    }
    const quiet = args.has('quiet');
    // Only --nodes is answered from the CIB.
    if (command.name !== 'nodes') return queryDaemon(command, quiet, timeoutMs, context);
    const style = quiet ? 'names' : args.has('bash-export') ? 'exports' : 'lines';
    return showNodes(command.value, style, context);
  },
  render: {
    text(found) {
      if (found.kind === 'nodes') return nodesText(found);
      if (found.kind === 'controller') {
        const { node, state } = found.status;
        return found.quiet ? `${state}\n` : `Controller on ${node} in state ${state}: ok\n`;
      }
      if (found.kind === 'dc') {
        if (found.quiet) return found.dc === undefined ? '' : `${found.dc}\n`;
        return `Designated Controller is: ${found.dc ?? 'not yet elected'}\n`;
      }
      const { state, updatedAt } = found.status;
      if (found.quiet) return `${state}\n`;
      return `Status of pacemakerd: '${STACK_STATES[state]}' (last updated ${timeText(updatedAt)})\n`;
    },
    xml(found) {
      switch (found.kind) {
        case 'controller': {
          const { node, state } = found.status;
          return [new Element('crmd', { node_name: node, state, result: 'ok' })];
        }
        case 'dc':
          return [new Element('dc', { node_name: found.dc ?? '' })];
        case 'pacemakerd': {
          const { state, updatedAt } = found.status;
          return [new Element('pacemakerd', { sys_from: 'pacemakerd', state, last_updated: timeText(updatedAt) })];
        }
        case 'nodes': {
          const entries = found.nodes.map(({ type, name, id }) => {
            return new Element('node', { type, name: name ?? '', id: id ?? '' });
          });
          return [new Element('nodes', {}, entries)];
        }
      }
    },
  },
});

function nodesText({ nodes, style }: Extract<Value, { kind: 'nodes' }>): string {
  if (nodes.length === 0) return style === 'names' ? '' : 'No nodes configured\n';
  return nodes.map((node) => `${nodeText(node, style)}\n`).join('');
}

/** Query the status of pacemakerd or a controller. */
async function queryDaemon(
  { name, value }: { readonly name: string; readonly value?: string | undefined },
  quiet: boolean,
  timeoutMs: number,
  { env, program }: Context,
): Promise<CommandResult<Value>> {
  try {
    if (name === 'pacemakerd') {
      const status = await requestWithTimeout(timeoutMs, connectLauncher(env, program), (launcher) =>
        launcher.status(),
      );
      return { value: { kind: 'pacemakerd', status, quiet } };
    }
    const node = name === 'status' ? value : undefined;
    const status = await requestWithTimeout(timeoutMs, connectController(env, program), (controller) =>
      controller.status(node),
    );
    if (name === 'status') return { value: { kind: 'controller', status, quiet } };
    const found = { value: { kind: 'dc', dc: status.dc, quiet } } as const;
    if (status.dc !== undefined) return found;
    const { exit, description } = new CibError('no_dc').rc;
    return { ...found, exit, errors: [`error: Command failed: ${description}`] };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    if (error.code !== 'ENOTCONN') return { exit: error.rc.exit, errors: [`error: Command failed: ${error.message}`] };
    return { exit: 'DISCONNECT', errors: ['error: Command failed: Connection refused'] };
  }
}

const timeText = (milliseconds: number): string =>
  formatDate(localFromEpoch(Math.floor(milliseconds / 1000)), { zone: true });

function parseTimeout(text: string): number {
  const milliseconds = tryInterval(text);
  if (milliseconds === undefined) throw new UsageError('Error parsing option -t');
  return milliseconds;
}

async function showNodes(types: string | undefined, style: Style, context: Context): Promise<CommandResult<Value>> {
  try {
    const client = await context.cib();
    return { value: { kind: 'nodes', nodes: await listNodes(client, types?.split(',') ?? []), style } };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const { description, exit } = error.rc;
    return {
      exit,
      errors: [`Could not connect to the CIB: ${description}`, `error: Command failed: ${description}`],
    };
  }
}

function nodeText({ type, name = '<null>', id }: NodeEntry, style: Style): string {
  if (style === 'names') return name;
  return style === 'exports' ? `export ${name}=${id ?? ''}` : `${type} node: ${name} (${id ?? '<null>'})`;
}
