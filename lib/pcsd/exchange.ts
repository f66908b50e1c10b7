import type { IncomingMessage, ServerResponse } from 'node:http';
import type { User } from './access.js';
import type { PcsdHost } from './host.js';
import type { LogIn } from './login.js';

export interface HttpResponse {
  readonly status: number;
  readonly body: string | Uint8Array;
  /** These extend or override the default headers. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** Small, because unauthenticated clients can send logins over many connections. */
export const MAX_LOGIN_BYTES = 16 * 1024;

/** An HTTP request and its context. */
export interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** The path after the first segment: `auth` in `/remote/auth?a=b`. */
  readonly path: string;
  readonly query: URLSearchParams;
  /** The client's IP address. */
  readonly address: string;
  /** The user that the kernel reports, for a request on the Unix socket. */
  readonly localUser?: User | undefined;
  readonly host: PcsdHost;
  readonly logIn: LogIn;
  /**
   * @param maxBytes overrides the default limit
   * @throws TooLarge
   */
  body(maxBytes?: number): Promise<string>;
}

/**
 * A request handler.
 * @returns undefined if it writes the response itself
 */
export type Handler = (exchange: Exchange) => Promise<HttpResponse | undefined>;

/** Request handlers by the first path segment. */
export type Handlers = Readonly<Record<string, Handler>>;
