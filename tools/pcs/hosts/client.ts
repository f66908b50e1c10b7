import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import type { KnownHost } from '../../../daemon/pcsd/known-hosts.js';
import { CertificateChanged, connectPinned } from '../../../daemon/pcsd/pinning.js';
import type { LabLayout } from '../../lab/layout.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import { listed, plural } from '../output/text.js';
import { readKnownHosts } from './known.js';
import { askNode, checkNodes, labOf } from './lab.js';

/** Requests to pcsd on other hosts, and on this one. */

export interface Destination {
  readonly addr: string;
  readonly port: number;
}

export type Reply =
  | { readonly kind: 'answered'; readonly status: number; readonly body: string; readonly fingerprint?: string }
  | { readonly kind: 'timeout' | 'unreachable' | 'untrusted'; readonly reason: string };

/** Seconds that a host may take to answer, if --request-timeout says nothing else. */
const PATIENCE = 60;
/** A host sends no more than its configuration. */
const LARGEST = 16 * 1024 * 1024;
const LONGEST_TIMER_MS = 0x7fff_ffff;

/** Fields by name; bytes for what is no text. */
export type Form = Readonly<Record<string, string | Uint8Array>>;

const encoded = (value: string | Uint8Array): string =>
  typeof value === 'string' ? encodeURIComponent(value) : Buffer.from(value).toString('hex').replace(/../g, '%$&');

/** Sends nothing to a host whose certificate differs from the pinned ones. */
export async function ask(
  { addr, port }: Destination,
  action: string,
  form: Form,
  { token, fingerprints, seconds }: Partial<KnownHost> & { readonly seconds: number },
): Promise<Reply> {
  // What is in an area of its own has its path, and takes JSON.
  const isApi = action.startsWith('api/');
  const content = isApi
    ? String(form['json'])
    : Object.entries(form)
        .map((field) => field.map(encoded).join('='))
        .join('&');
  const method = content === '' ? 'GET' : 'POST';
  const headers = {
    ...(method === 'POST' && {
      'Content-Type': isApi ? 'application/json' : 'application/x-www-form-urlencoded',
      'Content-Length': Buffer.byteLength(content),
    }),
    ...(token !== undefined && { Cookie: `token=${token}` }),
  };
  const signal = AbortSignal.timeout(Math.min(seconds * 1000, LONGEST_TIMER_MS));
  try {
    const { socket, fingerprint } = await connectPinned({ addr, port }, fingerprints, signal);
    const target = { host: addr, port, path: isApi ? `/${action}` : `/remote/${action}`, method, headers, signal };
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request({ ...target, createConnection: () => socket }, resolve)
        .on('error', reject)
        .end(content);
    });
    const body = await readBody(response).finally(() => socket.destroy());
    return { kind: 'answered', status: response.statusCode ?? 0, body, fingerprint };
  } catch (error) {
    if (signal.aborted) return { kind: 'timeout', reason: `Operation timed out after ${seconds * 1000} milliseconds` };
    return {
      kind: error instanceof CertificateChanged ? 'untrusted' : 'unreachable',
      reason: (error as Error).message,
    };
  }
}

async function readBody(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response) {
    size += chunk.length;
    if (size > LARGEST) throw new Error('response too large');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}

/** @throws Refused if --request-timeout is no number */
export function patienceOf(context: PcsContext, seconds = PATIENCE): number {
  const given = context.value('request-timeout');
  if (given === undefined) return seconds;
  if (!/^[1-9]\d*$/.test(given)) {
    throw new Refused(`'${given}' is not a valid --request-timeout value, use a positive integer`);
  }
  return Number(given);
}

/**
 * Ask hosts for the same, all at once.
 * @param patience seconds that one may take, if --request-timeout says nothing else
 * @returns their replies by name, in the order of the names
 * @throws Refused if one is not known here
 */
export async function askHosts(
  context: PcsContext,
  names: readonly string[],
  action: string,
  form: Form = {},
  patience?: number,
): Promise<ReadonlyMap<string, Reply>> {
  const seconds = patienceOf(context, patience);
  const lab = labOf(context);
  if (lab) return askLab(context, lab, names, action, form, seconds);
  const { known_hosts: known } = readKnownHosts(context);
  const unknown = names.filter((name) => !Object.hasOwn(known, name));
  if (unknown.length > 0) {
    const [host, is] = [plural(unknown, 'Host'), plural(unknown, 'is')];
    throw new Refused(
      `${host} ${listed(unknown)} ${is} not known to pcs, try to authenticate the ${host.toLowerCase()} using 'pcs host auth ${unknown.join(' ')}' command`,
    );
  }
  const replies = names.map(async (name) => {
    const { dest_list: destinations = [], token = '', fingerprints } = known[name] ?? {};
    let reply: Reply = { kind: 'unreachable', reason: 'no address is known' };
    for (const destination of destinations) {
      reply = await ask(destination, action, form, { token, fingerprints, seconds });
      if (reply.kind === 'answered' || reply.kind === 'untrusted') break;
    }
    return [name, reply] as const;
  });
  return new Map(await Promise.all(replies));
}

/** The same of nodes of a lab. */
async function askLab(
  context: PcsContext,
  lab: LabLayout,
  names: readonly string[],
  action: string,
  form: Form,
  seconds: number,
): Promise<ReadonlyMap<string, Reply>> {
  checkNodes(lab, names);
  const replies = names.map(async (name) => [name, await askNode(context, lab, name, action, form, seconds)] as const);
  return new Map(await Promise.all(replies));
}

/** What went wrong with a request; undefined if nothing did. */
export function problemOf(name: string, reply: Reply): string | undefined {
  if (reply.kind === 'untrusted')
    return `${name}: ${reply.reason}. If that is expected, run 'pcs host deauth ${name}' and 'pcs host auth ${name}'`;
  if (reply.kind !== 'answered') {
    return reply.kind === 'unreachable'
      ? `Unable to connect to ${name} (${reply.reason})`
      : `${name}: Connection timeout, check if pcsd is running there or try setting higher timeout with --request-timeout option (${reply.reason})`;
  }
  const { status, body } = reply;
  if (status === 200) return undefined;
  if (status === 401) return `Unable to authenticate to ${name} (HTTP error: 401), try running 'pcs host auth ${name}'`;
  if (status === 403) return `${name}: Permission denied (HTTP error: 403)`;
  if (status === 404) return `${name}: Unsupported command (HTTP error: 404), try upgrading pcsd`;
  return `${name}: ${body.trim() || `HTTP error: ${status}`}`;
}

/**
 * Ask hosts for the same, and report who does not do it.
 * @returns what those said that did
 */
export async function demand(
  context: PcsContext,
  names: readonly string[],
  action: string,
  form: Form = {},
): Promise<ReadonlyMap<string, string>> {
  const done = new Map<string, string>();
  for (const [name, reply] of await askHosts(context, names, action, form)) {
    const problem = problemOf(name, reply);
    if (problem === undefined && reply.kind === 'answered') done.set(name, reply.body);
    else if (context.has('skip-offline') && reply.kind !== 'answered') context.reports.warning(problem ?? '');
    else context.reports.error(problem ?? '');
  }
  return done;
}

interface ApiAnswer {
  readonly status: string;
  readonly status_msg: string | null;
  readonly report_list?: readonly { readonly message?: { readonly message?: string } }[];
}

/** Have a host carry out a command of its API, and report what went wrong. @param command its name and version */
export async function askApi(context: PcsContext, name: string, command: string, parameters: object): Promise<void> {
  const [body] = (await demand(context, [name], `api/v1/${command}`, { json: JSON.stringify(parameters) })).values();
  if (body === undefined) return;
  const { status, status_msg: text, report_list: reports = [] } = JSON.parse(body) as ApiAnswer;
  if (status === 'success') return;
  const texts = reports.flatMap(({ message }) => message?.message ?? []);
  context.reports.error(`${name}: ${[...(text ? [text] : []), ...texts].join('\n') || status}`);
}
