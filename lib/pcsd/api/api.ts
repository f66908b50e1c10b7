import { randomUUID } from 'node:crypto';
import { isJsonObject, tryParseJson } from '../../os/json.js';
import { SUPERUSER, type User } from '../access.js';
import type { Exchange, HttpResponse } from '../exchange.js';
import { BadRequest } from '../files.js';
import type { PcsdHost } from '../host.js';
import { groupsOf } from '../login.js';
import { userOf } from '../remote.js';
import { type CommandOutcome, failed, runCommand } from './run.js';

/** The JSON API: `/api/v1/COMMAND/v1` and `/api/v2/task/…`. */

const jsonResponse = (status: number, value: unknown): HttpResponse => ({
  status,
  body: JSON.stringify(value),
  headers: { 'Content-Type': 'application/json' },
});

export const api = (exchange: Exchange): Promise<HttpResponse> => handleApi(exchange, exchange.path, userOf(exchange));

/** @param path relative to the API's root, such as `v1/acl-create-role/v1` */
export async function handleApi(exchange: Exchange, path: string, user: User | undefined): Promise<HttpResponse> {
  const [version = '', ...rest] = path.split('/');
  if (version !== 'v1' && version !== 'v2') return jsonResponse(404, { error: 'Not found' });
  if (!user) return jsonResponse(401, { notauthorized: 'true' });
  const text = exchange.request.method === 'GET' ? '{}' : await exchange.body();
  const payload = tryParseJson(text);
  const data = isJsonObject(payload) ? payload : undefined;
  return version === 'v1' ? handleCommand(exchange.host, user, rest, data) : task(exchange, user, rest.join('/'), data);
}

/** Paths that cannot be derived from the command's name. A command's v2 path replaces its v1 path. */
const IRREGULAR_PATHS: Readonly<Record<string, string>> = {
  'node-maintenance-unmaintenance/v1': 'node.maintenance_unmaintenance_list',
  'node-standby-unstandby/v1': 'node.standby_unstandby_list',
  'scsi-unfence-node/v2': 'scsi.unfence_node',
  'scsi-unfence-node-mpath/v1': 'scsi.unfence_node_mpath',
  'status-full-cluster-status-plaintext/v1': 'status.full_cluster_status_plaintext',
  'cluster-property-set-properties/v1': 'cluster_property.set_properties',
};

/** Multi-word namespaces, listed because a path does not show where the namespace ends. */
const NAMESPACES = ['fencing_topology', 'resource_agent', 'stonith_agent'];
const CONSTRAINT_NAMESPACES = ['constraint.colocation', 'constraint.order', 'constraint.ticket'];

/** `acl-create-role/v1` is `acl.create_role`. */
function nameOf([path = '', version]: readonly string[]): string {
  const known = IRREGULAR_PATHS[`${path}/${version}`];
  if (known !== undefined || version !== 'v1') return known ?? '';
  const whole = path.replaceAll('-', '_');
  const namespace = [...NAMESPACES, ...CONSTRAINT_NAMESPACES].find((each) =>
    whole.startsWith(`${each.replace('.', '_')}_`),
  );
  return namespace === undefined ? whole.replace('_', '.') : `${namespace}.${whole.slice(namespace.length + 1)}`;
}

type Data = Readonly<Record<string, unknown>> | undefined;

/** @param path name and version: `acl-create-role`, `v1` */
export async function handleCommand(
  host: PcsdHost,
  user: User,
  path: readonly string[],
  data: Data,
): Promise<HttpResponse> {
  const respond = (status: string, text: string | null, outcome?: CommandOutcome): HttpResponse =>
    jsonResponse(200, { status, status_msg: text, report_list: outcome?.reports ?? [], data: outcome?.result ?? null });
  if (!data) return respond('input_error', 'Input is not valid JSON object');
  try {
    const outcome = await runCommand(host, user, nameOf(path), data);
    if (!outcome) return respond('unknown_cmd', `Unknown command '${path.join('/')}'`);
    if (outcome.reports[0]?.message.code === 'NOT_AUTHORIZED') return respond('not_authorized', 'Not authorized');
    return respond(outcome.succeeded ? 'success' : 'error', null, outcome);
  } catch (error) {
    if (error instanceof BadRequest) return respond('input_error', error.message);
    throw error;
  }
}

interface Task {
  readonly user: string;
  readonly command: unknown;
  readonly ident: string;
  outcome?: CommandOutcome | undefined;
}

/** Beyond this limit, the oldest task's result is discarded. */
const MAX_TASKS = 100;
const tasks = new Map<string, Task>();

const taskData = ({ ident, command, outcome }: Task) => ({
  task_ident: ident,
  command,
  reports: outcome?.reports ?? [],
  state: outcome ? 'FINISHED' : 'EXECUTED',
  task_finish_type: outcome ? (outcome.succeeded ? 'SUCCESS' : 'FAIL') : 'UNFINISHED',
  kill_reason: null,
  result: outcome?.result ?? null,
});

const errorResponse = (status: number, text: string): HttpResponse =>
  jsonResponse(status, {
    http_code: status,
    http_error: status === 404 ? 'Not Found' : 'Bad Request',
    error_message: text,
  });

const NO_TASK = errorResponse(404, 'Task with this identifier does not exist.');

async function task({ host, query }: Exchange, user: User, path: string, data: Data): Promise<HttpResponse> {
  const find = (ident: unknown): Task | undefined => {
    const found = tasks.get(String(ident));
    return found?.user === user.name ? found : undefined;
  };
  if (path === 'task/result') {
    const ident = query.get('task_ident');
    if (ident === null) return errorResponse(400, 'URL argument "task_ident" is missing.');
    const found = find(ident);
    return found ? jsonResponse(200, taskData(found)) : NO_TASK;
  }
  // Killing the command would not undo its changes, so it runs to completion and its result is discarded.
  if (path === 'task/kill') {
    const found = find(data?.['task_ident']);
    if (found) tasks.delete(found.ident);
    return found ? { status: 200, body: '' } : NO_TASK;
  }
  if (path !== 'task/create' && path !== 'task/run') return jsonResponse(404, { error: 'Not found' });
  const { command_name: name, params, options } = data ?? {};
  if (typeof name !== 'string' || typeof params !== 'object' || params === null || typeof options !== 'object') {
    return errorResponse(400, 'Request body is missing, has wrong format or wrong/missing headers.');
  }
  const created: Task = { user: user.name, command: { command_name: name, params, options }, ident: randomUUID() };
  const running = runTask(
    host,
    effectiveUser(user, options as Data),
    name,
    params as Readonly<Record<string, unknown>>,
  ).then((outcome) => {
    created.outcome = outcome;
  });
  if (path === 'task/run') {
    await running;
    return jsonResponse(200, taskData(created));
  }
  tasks.set(created.ident, created);
  const [oldest] = tasks.keys();
  if (tasks.size > MAX_TASKS && oldest !== undefined) tasks.delete(oldest);
  return jsonResponse(200, { task_ident: created.ident });
}

/** Only hacluster may run a task as another user. */
function effectiveUser(user: User, options: Data | null): User {
  const { effective_username: name, effective_groups: groups } = options ?? {};
  if (user.name !== SUPERUSER || !name) return user;
  return { name: String(name), groups: Array.isArray(groups) ? groups.map(String) : groupsOf(String(name)) };
}

/** Never rejects: a task may have no waiting client, so errors become its outcome. */
async function runTask(host: PcsdHost, user: User, name: string, payload: Readonly<Record<string, unknown>>) {
  try {
    return (await runCommand(host, user, name, payload)) ?? failed(`Unknown command '${name}'`, 'COMMAND_UNKNOWN');
  } catch (error) {
    if (error instanceof BadRequest) return failed(error.message, 'COMMAND_ARGUMENT_TYPE_MISMATCH');
    host.log('error', `${name}: ${(error as Error).stack}`);
    return failed('Internal error');
  }
}
