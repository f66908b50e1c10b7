import { type IncomingMessage, type RequestOptions, request } from 'node:http';
import { request as requestSecurely } from 'node:https';
import { finished } from 'node:stream';
import { endpoint } from '../../../lib/ipvs/table.js';
import type { Check } from '../configuration/check.js';
import { patternOf } from '../configuration/pattern.js';

/** Only this much of a body is matched. */
const MAX_BODY_BYTES = 1024 * 1024;
const MAX_HEADER_BYTES = 256 * 1024;
const MAX_REDIRECTS = 7;
/** A pattern that starts with `HTTP/` is matched against the status line, as many guides assume. */
const STATUS_LINE_PATTERN = /^\^?HTTP\\?\//;

/** @throws if the request fails or the response does not match */
export async function checkHttp(check: Check, signal: AbortSignal): Promise<string> {
  const scheme = check.service === 'https' ? 'https' : 'http';
  const path = check.request.replace(/^\/+/, '');
  const isAbsolute = /^https?:\/\//.test(path);
  let url = new URL(isAbsolute ? path : `${scheme}://${endpoint(check.address, check.port)}/${path}`);
  const pattern = patternOf(check.receive);
  const isStatus = STATUS_LINE_PATTERN.test(check.receive);
  for (let step = 0; step <= MAX_REDIRECTS; step++) {
    const answer = await sendRequest(url, check, signal);
    const status = `HTTP/${answer.httpVersion} ${answer.statusCode} ${answer.statusMessage}`;
    if (isStatus) {
      answer.destroy();
      if (!pattern.test(status)) throw new Error(status);
      return status;
    }
    const { statusCode: code = 0, headers } = answer;
    if (code >= 300 && code < 400 && headers.location !== undefined) {
      answer.destroy();
      url = new URL(headers.location, url);
      continue;
    }
    const page = await readBody(answer);
    signal.throwIfAborted();
    if (code < 200 || code >= 300) throw new Error(status);
    if (check.receive !== '' && !pattern.test(page)) throw new Error(`the page does not match: ${page.slice(0, 80)}`);
    return status;
  }
  throw new Error('too many redirects');
}

function sendRequest(url: URL, check: Check, signal: AbortSignal): Promise<IncomingMessage> {
  const isProxy = check.service === 'http_proxy';
  const options: RequestOptions & { rejectUnauthorized: boolean } = {
    host: isProxy ? check.address : url.hostname.replace(/^\[(.*)\]$/, '$1'),
    port: isProxy ? check.port : url.port || (url.protocol === 'https:' ? 443 : 80),
    path: isProxy ? url.href : `${url.pathname}${url.search}`,
    method: check.method,
    headers: { Host: isProxy ? url.host : (check.virtualHost ?? url.hostname), Connection: 'close' },
    // No connection reuse: each check must prove that the server accepts connections
    agent: false,
    signal,
    rejectUnauthorized: false,
    // Health endpoints are often shell scripts, which end their lines with a bare LF
    insecureHTTPParser: true,
    maxHeaderSize: MAX_HEADER_BYTES,
  };
  return new Promise((resolve, reject) => {
    const send = url.protocol === 'https:' && !isProxy ? requestSecurely : request;
    send(options, resolve)
      .on('error', reject)
      .on('close', () => reject(new Error('connection closed without a response')))
      .end();
  });
}

/** As in the Perl ldirectord, a body may be shorter than its Content-Length, which scripts often get wrong. */
function readBody(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let length = 0;
  response.on('data', (chunk: Buffer) => {
    chunks.push(chunk);
    length += chunk.length;
    if (length > MAX_BODY_BYTES) response.destroy();
  });
  return new Promise((resolve) => finished(response, () => resolve(Buffer.concat(chunks).toString())));
}
