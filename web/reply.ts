import type { IncomingMessage } from 'node:http';
import { gzipSync } from 'node:zlib';
import type { HttpResponse } from '../lib/pcsd/exchange.js';

type Headers = Readonly<Record<string, string>>;

/** Allows only same-origin scripts, styles, images and connections, and forbids framing. */
const POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "connect-src 'self'",
  "img-src 'self'",
  "form-action 'none'",
  "base-uri 'none'",
  "frame-ancestors 'none'",
  "require-trusted-types-for 'script'",
].join('; ');

export const SECURITY_HEADERS: Headers = {
  'Content-Security-Policy': POLICY,
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'Referrer-Policy': 'no-referrer',
  'X-Content-Type-Options': 'nosniff',
  'X-Frame-Options': 'DENY',
};

export const reply = (status: number, type: string, body: string, headers: Headers = {}): HttpResponse => ({
  status,
  body,
  headers: { ...SECURITY_HEADERS, 'Content-Type': `${type}; charset=utf-8`, Vary: 'Accept-Encoding', ...headers },
});

export const json = (value: unknown, headers: Headers = {}): HttpResponse =>
  reply(200, 'application/json', JSON.stringify(value), headers);

/** An error response, with a message for the user. */
export const failure = (status: number, message: string, headers: Headers = {}): HttpResponse =>
  reply(status, 'application/json', JSON.stringify({ message }), headers);

const MIN_GZIP_BYTES = 1024;

/** Compresses a response if the browser accepts gzip. */
export function compressed({ headers: requestHeaders }: IncomingMessage, response: HttpResponse): HttpResponse {
  if (response.body.length < MIN_GZIP_BYTES || !/\bgzip\b/.test(String(requestHeaders['accept-encoding'])))
    return response;
  const headers = { ...response.headers, 'Content-Encoding': 'gzip' };
  return { ...response, body: gzipSync(response.body, { level: 5 }), headers };
}
