import type { IncomingMessage, ServerResponse } from 'node:http';
import type { User } from './access.js';
import type { PcsdHost } from './host.js';
import type { LogIn } from './login.js';

export interface Answer {
  readonly status: number;
  readonly body: string | Uint8Array;
  /** Beside those that all answers have, or in their place. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** Bytes of a log-in, which anybody can send over many connections. */
export const LARGEST_LOGIN = 16 * 1024;

/** One request, and what is needed to answer it. */
export interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  /** What follows the name of the area: `auth` of `/remote/auth?a=b`. */
  readonly path: string;
  readonly query: URLSearchParams;
  /** Whom it comes from: an IP address. */
  readonly address: string;
  /** The user that the kernel reports, for a request on the Unix socket. */
  readonly localUser?: User | undefined;
  readonly host: PcsdHost;
  readonly logIn: LogIn;
  /** @param largest bytes, if fewer than of any request @throws TooLarge */
  body(largest?: number): Promise<string>;
}

/** @returns nothing if it has answered by itself, or goes on answering */
export type Area = (exchange: Exchange) => Promise<Answer | undefined>;

/** What answers requests, by the first part of their path. */
export type Areas = Readonly<Record<string, Area>>;
