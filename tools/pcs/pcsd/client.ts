import { callerIn, onBehalfOf } from '../../../lib/clients/pcsd/caller.js';
import { readKnownHosts } from '../../../lib/clients/pcsd/known-hosts-file.js';
import { errorMessageOf, type Form, type Reply, requestPcsd } from '../../../lib/clients/pcsd/request.js';
import { longestStallMs } from '../../../lib/hosts/corosync/timing.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { checkKnown } from './known.js';
import { labOf, requestLabNode } from './lab.js';

/** Requests to pcsd on several hosts, with pcs's options and reports. */

/** The default of --request-timeout. A request may also have to wait for a membership change. */
const REQUEST_TIMEOUT_SECONDS = 60;
/** @throws Refused unless --request-timeout is a positive integer */
export function requestTimeoutOf(context: PcsContext, seconds = REQUEST_TIMEOUT_SECONDS): number {
  const given = context.value('request-timeout');
  if (given === undefined) return seconds + Math.ceil(longestStallMs(context.env) / 1000);
  if (!/^[1-9]\d*$/.test(given)) {
    throw new Refused(`'${given}' is not a valid --request-timeout value, use a positive integer`);
  }
  return Number(given);
}

/**
 * Sends a request to several hosts in parallel.
 * @param defaultSeconds the timeout of each request, unless --request-timeout is given
 * @returns the replies, in the order of the names
 * @throws Refused if a host is not in known-hosts
 */
export async function requestHosts(
  context: PcsContext,
  names: readonly string[],
  action: string,
  form: Form = {},
  defaultSeconds?: number,
): Promise<ReadonlyMap<string, Reply>> {
  const seconds = requestTimeoutOf(context, defaultSeconds);
  checkKnown(context, names);
  const lab = labOf(context);
  const known = lab ? {} : readKnownHosts(context).known_hosts;
  const caller = callerIn(context.env);
  const request = context.world.requestPcsd ?? requestPcsd;
  const send = caller ? onBehalfOf(caller, request) : request;
  const replies = names.map(async (name) => {
    if (lab) return [name, await requestLabNode(context, lab, name, action, form, seconds)] as const;
    const { dest_list: destinations = [], token = '', fingerprints } = known[name] ?? {};
    let reply: Reply = { kind: 'unreachable', reason: 'no address is known' };
    for (const destination of destinations) {
      reply = await send(destination, action, form, { token, fingerprints, seconds });
      if (reply.kind === 'answered' || reply.kind === 'untrusted') break;
    }
    return [name, reply] as const;
  });
  return new Map(await Promise.all(replies));
}

/**
 * Like `requestHosts`, but reports each failure.
 * @returns the bodies of the successful replies
 */
export async function requestOrReport(
  context: PcsContext,
  names: readonly string[],
  action: string,
  form: Form = {},
): Promise<ReadonlyMap<string, string>> {
  const bodies = new Map<string, string>();
  for (const [name, reply] of await requestHosts(context, names, action, form)) {
    const problem = errorMessageOf(name, reply);
    if (problem === undefined && reply.kind === 'answered') bodies.set(name, reply.body);
    else if (context.has('skip-offline') && reply.kind !== 'answered') context.reports.warning(problem ?? '');
    else context.reports.error(problem ?? '');
  }
  return bodies;
}

/**
 * The reachable nodes.
 * @throws Refused if a node is unreachable, unless --skip-offline is given
 */
export async function onlineNodes(context: PcsContext, names: readonly string[]): Promise<string[]> {
  const online = await requestOrReport(context, names, 'check_auth', { check_auth_only: '1' });
  context.reports.check();
  requireAnyHost(online.size);
  return [...online.keys()];
}

/** @throws Refused if --skip-offline has left no host to change */
export function requireAnyHost(count: number): void {
  if (count > 0) return;
  throw new Refused('Unable to perform operation on any available node/host, therefore it is not possible to continue');
}

interface ApiResponse {
  readonly status: string;
  readonly status_msg: string | null;
  readonly report_list?: readonly { readonly message?: { readonly message?: string } }[];
}

/**
 * Runs an API command on a host, and reports its errors.
 * @param command its name and version
 */
export async function callApi(context: PcsContext, name: string, command: string, parameters: object): Promise<void> {
  const [body] = (
    await requestOrReport(context, [name], `api/v1/${command}`, { json: JSON.stringify(parameters) })
  ).values();
  if (body === undefined) return;
  const { status, status_msg: text, report_list: reports = [] } = JSON.parse(body) as ApiResponse;
  if (status === 'success') return;
  const texts = reports.flatMap(({ message }) => message?.message ?? []);
  context.reports.error(`${name}: ${[...(text ? [text] : []), ...texts].join('\n') || status}`);
}
