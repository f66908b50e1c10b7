import { isClone } from '../../cib/cluster/model/relations.js';
import type { Resource } from '../../cib/cluster/model/resource.js';
import { EXIT } from '../../cib/result/codes.js';
import { CibError } from '../../cib/result/error.js';
import { actualId } from '../../cib/view/view.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import type { CommandResult } from '../../lib/command/command.js';
import { type Context, withCibVariables } from '../../lib/command/context.js';
import { exitCode } from '../../lib/command/run.js';
import { OperationFailed } from '../../lib/editing/operations.js';
import type { Args } from '../../lib/os/arguments/parse.js';
import { lookup, type Match } from '../../lib/waiting/waiting.js';
import { gated } from '../gated.js';
import { type Command, type Exit, TABLE } from './commands.js';
import { type Job, readState } from './job.js';
import type { Name } from './options.js';
import { Fault, Report } from './report.js';
import { type Request, requestOf } from './request.js';

/** Run a crm_resource command line. */
export async function perform(args: Args<Name>, context: Context): Promise<CommandResult<Report>> {
  const report = new Report(args.has('quiet'));
  let exit: Exit;
  let reason: string | undefined;
  try {
    const request = requestOf(args);
    const isForceable = (['ban', 'delete', 'set-property'] as const).some((name) => args.has(name));
    // `changeAttribute` reports the side effects, also on files.
    const options = { force: isForceable ? args.has('force') : undefined, omitsSideEffects: true };
    exit = await attempt(request, gated(withFile(args, context), options), report);
  } catch (error) {
    if (error instanceof OperationFailed) reason = error.reason;
    if (error instanceof CibError) exit = error.rc.exit;
    else if (error instanceof Fault) ({ exit, reason } = error);
    else throw error;
  }
  const errors = [...report.errors, ...finalErrorLines(exit, reason, context.program)];
  return { value: report, errors, ...(exit === undefined ? {} : { exit }) };
}

/** The final error message: the reason and, except for a usage error, the description of the exit status. */
function finalErrorLines(exit: Exit, reason: string | undefined, program: string): string[] {
  const { number, description } = exitCode(exit);
  if (number === EXIT.USAGE.number || number === EXIT.OK.number) {
    return reason === undefined ? [] : [`${program}: ${reason}`];
  }
  const verdict = `Error performing operation: ${description}`;
  return [`${program}: ${reason === undefined ? '' : `${reason}\n`}${verdict}`];
}

/** Apply --xml-file, which older scripts use instead of CIB_file. */
function withFile(args: Args<Name>, context: Context): Context {
  const file = args.value('xml-file');
  return file === undefined ? context : withCibVariables(context, { CIB_file: file });
}

async function attempt(request: Request, context: Context, report: Report): Promise<Exit> {
  const command = TABLE[request.command];
  const { agent, node: nodeName } = request;
  if (agent) {
    const { checkAgent } = await import('./agents/describe.js');
    checkAgent(request, agent, context.env);
  } else if (request.parameters.size > 0) {
    throw new Fault('USAGE', '--option must be used with --validate and without -r');
  }
  if (command.requiresResource && !agent && !request.expired && request.resource === undefined) {
    throw new Fault('USAGE', 'Must supply a resource ID with -r/--resource');
  }
  if (command.node && nodeName === undefined) throw new Fault('USAGE', 'Must supply a node name with -N/--node');
  const job: Job = { request, context, report, node: undefined };
  if (agent) {
    if (nodeName !== undefined) throw missing(`Node '${nodeName}'`);
    const { executeAgentSpec } = await import('./agents/execute.js');
    return executeAgentSpec(job, agent);
  }
  const exit = await dispatch(command, job);
  return request.waits && exitCode(exit).number === EXIT.OK.number ? waitAfterChange(job) : exit;
}

async function waitAfterChange(job: Job): Promise<Exit> {
  const { context, report } = job;
  const client = await context.cib();
  if (client.backend !== 'live') {
    report.error(`${context.program}: warning: --wait is ignored: no cluster acts on a CIB file or shadow copy`);
    return undefined;
  }
  report.flush(context);
  return (await import('./restart/wait.js')).waitUntilStable({ ...job, client });
}

const missing = (what: string): Fault => new Fault('NOSUCH', `${what} not found`);

async function dispatch(command: Command, job: Job): Promise<Exit> {
  const { request, context, report } = job;
  if (command.needs === 'nothing' || command.needs === 'cib') {
    const client = command.needs === 'cib' ? await connect(context) : undefined;
    // These commands do not unpack the CIB, so they find no node.
    if (request.node !== undefined) throw missing(`Node '${request.node}'`);
    if (command.needs === 'nothing') return (await command.load())(job);
    return (await command.load())({ ...job, client: client as CibClient });
  }
  const client = await connect(context);
  const state = await readState({ client, context, report });
  const { findNode } = await import('../../cib/cluster/nodes.js');
  const node = findNode(state.cluster, request.node);
  if (request.node !== undefined && !node) throw missing(`Node '${request.node}'`);
  const resolved = { ...request, resource: request.resource && actualId(state.cib, request.resource) };
  const resource =
    command.match && find(resolved, command, command.match, (id, match) => lookup(state.cluster, id, match));
  const known = { ...job, request: resolved, client, ...state, node };
  if (command.needs === 'cluster') return (await command.load())({ ...known, resource });
  if (!resource) throw new Fault('USAGE', 'Must supply a resource ID with -r/--resource');
  return (await command.load())({ ...known, resource });
}

async function connect(context: Context): Promise<CibClient> {
  try {
    return await context.cib();
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const lines = [`Could not connect to the CIB: ${error.rc.description}`, ...error.details];
    throw new Fault(error.rc.exit, lines.join('\n'));
  }
}

function find(
  { resource: id }: Request,
  command: Command,
  match: Match,
  search: (id: string, match: Match) => Resource | undefined,
): Resource | undefined {
  if (id === undefined) return undefined;
  const found = search(id, match);
  if (!found) throw missing(`Resource '${id}'`);
  if (command.rejectsInstance && isClone(found.parent) && id.includes(':')) {
    throw new Fault('INVALID_PARAM', `Cannot operate on clone resource instance '${id}'`);
  }
  return found;
}
