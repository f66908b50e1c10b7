import { Execution, Exit } from '../cib/cluster/history/operation.js';
import { executionText, exitText } from '../cib/cluster/history/text.js';
import { CibError } from '../cib/result/error.js';
import { parseInterval } from '../cib/time/interval.js';
import { providers, providersOf, types } from '../lib/agents/list.js';
import { type Connection, connectDaemon } from '../lib/clients/connection.js';
import type { AgentReference } from '../lib/clients/executor/executor.js';
import type { ExecutorEvent, ExecutorRequest } from '../lib/clients/executor/live.js';
import { connectRemote, defaultRemotePort, readRemoteKey } from '../lib/clients/executor/remote.js';
import { type CommandResult, command } from '../lib/command/command.js';
import type { Context } from '../lib/command/context.js';
import { firstListedWins } from '../lib/command/exclusive.js';
import { flag, value } from '../lib/os/arguments/option.js';
import { type Args, parseArgs } from '../lib/os/arguments/parse.js';

const DEFAULT_TIMEOUT_MS = 20_000;

export const ctsExecHelper = command({
  name: 'cts-exec-helper',
  ignored: (args) => firstListedWins(args, ['is-running', 'api-call']),
  summary: 'send a request to the executor, or wait for an event',
  description: "Intended for Pacemaker's regression tests; administrators use crm_resource.",
  options: {
    'api-call': value('CALL', 'API call to make', {
      short: 'c',
      values: [
        'register_rsc',
        'unregister_rsc',
        'get_rsc_info',
        'exec',
        'cancel',
        'metadata',
        'list_agents',
        'list_ocf_providers',
      ],
    }),
    'is-running': flag('Check whether the resource is running locally', { short: 'R' }),
    listen: value('EVENT', 'Wait for this event from any client', { short: 'l' }),
    timeout: value('MS', 'Timeout of the call and of the action', { short: 't' }),
    'no-wait': flag('Do not wait for anything after the call', { short: 'w' }),
    'notify-orig': flag('Do not notify other clients of results', { short: 'n' }),
    'notify-changes': flag('Report a recurring action only when its result changes', { short: 'o' }),
    tls: flag('Connect to pacemaker-remoted on this host, as a cluster node does', { short: 'S' }),
    'rsc-id': value('ID', 'The resource', { short: 'r', complete: 'resource' }),
    class: value('CLASS', 'Agent class', { short: 'C' }),
    provider: value('PROVIDER', 'Agent provider', { short: 'P' }),
    type: value('TYPE', 'Agent type', { short: 'T' }),
    action: value('ACTION', 'Action to execute or cancel', { short: 'a' }),
    interval: value('INTERVAL', 'Action interval', { short: 'i' }),
    'start-delay': value('MS', 'Start delay', { short: 's' }),
    'param-key': value('NAME', 'Name of a parameter for the agent', { short: 'k' }),
    'param-val': value('VALUE', 'Parameter value', { short: 'v' }),
  },
  async run(args, context): Promise<CommandResult<string>> {
    if (args.has('is-running')) return isRunning(args, context);
    const found = listNames(args, context);
    if (found) return { value: found.map((name) => `${name}\n`).join(''), exit: found.length > 0 ? 'OK' : 'ERROR' };
    const connection = await connectExecutor(args, context);
    const limit = args.value('timeout');
    let timer: NodeJS.Timeout | undefined;
    const timedOut = new Promise<CommandResult<string>>((resolve) => {
      if (limit !== undefined) timer = setTimeout(() => resolve({ exit: 'TIMEOUT' }), Number(limit));
    });
    try {
      return await Promise.race([callAndWait(connection, args, context), timedOut]);
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      return { exit: 'ERROR', errors: [`error: ${error.message}`] };
    } finally {
      clearTimeout(timer);
      connection.close();
    }
  },
  render: { text: (text) => text, xml: () => [] },
});

/** Connect to the local executor or, with --tls, to the local pacemaker-remoted. */
async function connectExecutor(args: Options, { env, program }: Context): Promise<Connection> {
  if (!args.has('tls')) return connectDaemon('executor', env, program);
  const key = readRemoteKey(env);
  return connectRemote({ host: 'localhost', port: defaultRemotePort(env), key }, env, program);
}

type Options = Args<keyof typeof ctsExecHelper.options & string>;

const RUNNING: ReadonlySet<unknown> = new Set(['OK', Exit.ok, Exit.runningPromoted]);

/** Run the agent's monitor action with the configured parameters. */
async function isRunning(args: Options, context: Context): Promise<CommandResult<string>> {
  const { crmResource } = await import('./crm_resource/main.js');
  const words = ['--force-check', '--quiet', '--resource', args.value('rsc-id') ?? ''];
  const { exit = 'OK', errors = [] } = await crmResource.run(parseArgs(crmResource.options, words), context);
  return RUNNING.has(exit) ? {} : { exit: 'ERROR', errors };
}

/** Answer the list calls, which need no executor. */
function listNames(args: Options, { env }: Context): string[] | undefined {
  const call = args.value('api-call');
  const standard = args.value('class');
  const type = args.value('type');
  if (call === 'list_ocf_providers') return type === undefined ? providers(env) : providersOf(type, env);
  if (call !== 'list_agents') return undefined;
  const wanted = standard === undefined ? ['ocf', 'service', 'lsb', 'systemd', 'stonith'] : [standard];
  return wanted.flatMap((name) => types(name, args.value('provider'), env));
}

async function callAndWait(connection: Connection, args: Options, context: Context): Promise<CommandResult<string>> {
  const wanted = args.value('listen');
  const call = args.value('api-call');
  const send = <Reply>(request: ExecutorRequest) => connection.request<Reply>(request);
  const events: ReportedEvent[] = [];
  let callId: number | undefined;
  let settle: (outcome: CommandResult<string>) => void;
  const settled = new Promise<CommandResult<string>>((resolve) => (settle = resolve));
  const checkEvents = () => {
    const verdict = exitStatusOf(events, wanted, callId);
    if (verdict) settle({ exit: verdict });
  };
  connection.onEvent((event) => {
    if ((event as ExecutorEvent).kind === 'queued') return;
    events.push(event as ReportedEvent);
    if (context.verbosity > 0) context.write(`${eventText(event as ReportedEvent)}\n`);
    checkEvents();
  });
  await send({ kind: 'listen' });
  const answer = call === undefined ? undefined : await perform(call, args, send);
  if (typeof answer === 'string') return { value: answer };
  if (args.has('no-wait') || (wanted === undefined && call !== 'exec')) return {};
  // The result may arrive before the reply with its call id.
  callId = answer;
  checkEvents();
  return settled;
}

/** @returns undefined until an event determines the exit status */
function exitStatusOf(
  events: readonly ReportedEvent[],
  wanted: string | undefined,
  callId: number | undefined,
): 'OK' | 'ERROR' | undefined {
  if (events.some((event) => eventText(event).toLowerCase() === wanted?.toLowerCase())) return 'OK';
  for (const event of events) {
    if (event.kind !== 'result' || event.result.call !== callId) continue;
    const { status, exitStatus } = event.result;
    if (status !== 'done' || exitStatus !== 0) return 'ERROR';
    if (wanted === undefined) return 'OK';
  }
  return undefined;
}

type Send = <Reply>(request: ExecutorRequest) => Promise<Reply>;

/**
 * @returns text to print, or the call id of an action.
 * @throws CibError if the request is refused
 */
async function perform(call: string, args: Options, send: Send): Promise<string | number | undefined> {
  const resource = args.value('rsc-id') ?? '';
  const action = args.value('action') ?? '';
  const interval = parseInterval(args.value('interval') ?? '0');
  const agent = {
    standard: args.value('class') ?? '',
    provider: args.value('provider'),
    type: args.value('type') ?? '',
  };
  switch (call) {
    case 'register_rsc':
      await send({ kind: 'register', resource, agent });
      return undefined;
    case 'unregister_rsc':
      await send({ kind: 'forget', resource });
      return undefined;
    case 'get_rsc_info': {
      const { standard, provider, type } = await agentOf(resource, send);
      return `id:${resource} class:${standard} provider:${provider ?? '(none)'} type:${type}\n`;
    }
    case 'metadata':
      return send<string>({ kind: 'metadata', agent });
    case 'cancel':
      if (!(await send<boolean>({ kind: 'cancel', resource, action, interval }))) throw new CibError('ENOTSUP');
      return undefined;
    default: {
      const known = await agentOf(resource, send);
      const names = args.values('param-key');
      const parameters = Object.fromEntries(args.values('param-val').map((text, i) => [names[i] ?? '', text]));
      const timeout = Number(args.value('timeout') ?? DEFAULT_TIMEOUT_MS);
      const startDelay = Number(args.value('start-delay') ?? 0);
      const common = { resource, agent: known, action, interval, timeout, startDelay, parameters, userData: '' };
      const options = { everyRun: !args.has('notify-changes'), private: args.has('notify-orig'), lasting: true };
      return send<number>({ kind: 'execute', action: common, options });
    }
  }
}

async function agentOf(resource: string, send: Send): Promise<AgentReference> {
  const agent = await send<AgentReference | null>({ kind: 'agent', resource });
  if (!agent) throw new CibError('ENODEV', `Resource '${resource}' is not registered`);
  return agent;
}

/** Pacemaker has no event for a queued action. */
type ReportedEvent = Exclude<ExecutorEvent, { kind: 'queued' }>;

const EVENT_NAMES = {
  registered: 'register',
  forgotten: 'unregister',
  result: 'exec_complete',
  leaving: 'shutdown',
  disconnected: 'disconnect',
};

function eventText(event: ReportedEvent): string {
  const type = `NEW_EVENT event_type:${EVENT_NAMES[event.kind]}`;
  if ('node' in event) return `${type} node:${event.node}`;
  if (event.kind !== 'result') return `${type} rsc_id:${event.resource} action:none rc:ok op_status:Done`;
  const { request, exitStatus, status } = event.result;
  const result = `rc:${exitText(exitStatus)} op_status:${executionText(Execution[status])}`;
  return `${type} rsc_id:${request.resource} action:${request.action} ${result}`;
}
