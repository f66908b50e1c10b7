/** One request to a host's pcsd. */
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { CibError } from '../../../cib/result/error.js';
import { HostError } from '../../os/processes/host-error.js';
import type { KnownHost } from './known-hosts.js';
import { CertificateChanged, connectPinned } from './pinning.js';

export interface Destination {
  readonly addr: string;
  readonly port: number;
}

export type Reply =
  | { readonly kind: 'answered'; readonly status: number; readonly body: string; readonly fingerprint?: string }
  | { readonly kind: 'timeout' | 'unreachable' | 'untrusted'; readonly reason: string };

/** The largest responses contain configuration files. */
const MAX_RESPONSE_BYTES = 16 * 1024 * 1024;
const LONGEST_TIMER_MS = 0x7fff_ffff;

/** Form fields by name. Binary values are byte arrays. */
export type Form = Readonly<Record<string, string | Uint8Array>>;

const encoded = (value: string | Uint8Array): string =>
  typeof value === 'string' ? encodeURIComponent(value) : Buffer.from(value).toString('hex').replace(/../g, '%$&');

/** The user on whose behalf a request is sent. */
export interface Caller {
  readonly name: string;
  readonly groups: readonly string[];
}

const cookiesOf = ({ name, groups }: Caller): string[] => [
  `CIB_user=${name}`,
  `CIB_user_groups=${Buffer.from(groups.join(' ')).toString('base64')}`,
];

/** Sends nothing to a host whose certificate differs from the pinned ones. */
export async function requestPcsd(
  { addr, port }: Destination,
  action: string,
  form: Form,
  { token, fingerprints, seconds, caller }: Partial<KnownHost> & { readonly seconds: number; readonly caller?: Caller },
): Promise<Reply> {
  // API requests have a full path and a JSON body.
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
    ...(token !== undefined && { Cookie: [`token=${token}`, ...(caller ? cookiesOf(caller) : [])].join(';') }),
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
    if (size > MAX_RESPONSE_BYTES) throw new Error('response too large');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString('utf8');
}

/** Undefined if the request succeeded. */
export function errorOf(name: string, reply: Reply): CibError | undefined {
  const onHost = (reason: string) => new HostError('ENOTCONN', name, reason);
  if (reply.kind === 'untrusted')
    return onHost(`${reply.reason}. If that is expected, run 'pcs host deauth ${name}' and 'pcs host auth ${name}'`);
  if (reply.kind !== 'answered') {
    return reply.kind === 'unreachable'
      ? new CibError('ENOTCONN', `Unable to connect to ${name} (${reply.reason})`)
      : onHost(
          `Connection timeout, check if pcsd is running there or try setting higher timeout with --request-timeout option (${reply.reason})`,
        );
  }
  const { status, body } = reply;
  if (status === 200) return undefined;
  if (status === 401)
    return new CibError(
      'ENOTCONN',
      `Unable to authenticate to ${name} (HTTP error: 401), try running 'pcs host auth ${name}'`,
    );
  if (status === 403) return onHost('Permission denied (HTTP error: 403)');
  if (status === 404) return onHost('Unsupported command (HTTP error: 404), try upgrading pcsd');
  return onHost(body.trim() || `HTTP error: ${status}`);
}

export const errorMessageOf = (name: string, reply: Reply): string | undefined => errorOf(name, reply)?.message;
