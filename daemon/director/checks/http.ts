import { type IncomingMessage, type RequestOptions, request } from 'node:http';
import { request as requestSecurely } from 'node:https';
import { finished } from 'node:stream';
import { endpoint } from '../../../lib/ipvs/table.js';
import type { Check } from '../configuration/check.js';
import { patternOf } from '../configuration/pattern.js';

/** Bytes of an answer that are searched. */
const LONGEST = 1024 * 1024;
const MOST_REDIRECTIONS = 7;
/** A pattern that begins like a status line is meant for that, as guides have it. */
const MEANS_STATUS = /^\^?HTTP\\?\//;

/** Ask for a page. @throws if it does not come, or is not what it should be */
export async function checkHttp(check: Check, signal: AbortSignal): Promise<string> {
  const scheme = check.service === 'https' ? 'https' : 'http';
  const path = check.request.replace(/^\/+/, '');
  const isWhole = /^https?:\/\//.test(path);
  let url = new URL(isWhole ? path : `${scheme}://${endpoint(check.address, check.port)}/${path}`);
  const pattern = patternOf(check.receive);
  const isStatus = MEANS_STATUS.test(check.receive);
  for (let step = 0; step <= MOST_REDIRECTIONS; step++) {
    const answer = await ask(url, check, signal);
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

function ask(url: URL, check: Check, signal: AbortSignal): Promise<IncomingMessage> {
  const isProxy = check.service === 'http_proxy';
  const options: RequestOptions & { rejectUnauthorized: boolean } = {
    host: isProxy ? check.address : url.hostname.replace(/^\[(.*)\]$/, '$1'),
    port: isProxy ? check.port : url.port || (url.protocol === 'https:' ? 443 : 80),
    path: isProxy ? url.href : `${url.pathname}${url.search}`,
    method: check.method,
    headers: { Host: isProxy ? url.host : (check.virtualHost ?? url.hostname), Connection: 'close' },
    // Each check must find out whether connections are taken
    agent: false,
    signal,
    rejectUnauthorized: false,
    // Health endpoints are often shell scripts, which end their lines with a bare LF
    insecureHTTPParser: true,
  };
  return new Promise((resolve, reject) => {
    const send = url.protocol === 'https:' && !isProxy ? requestSecurely : request;
    send(options, resolve)
      .on('error', reject)
      .on('close', () => reject(new Error('connection closed without a response')))
      .end();
  });
}

/** As in the Perl program, a body may be shorter than its Content-Length, which scripts often get wrong. */
function readBody(response: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let length = 0;
  response.on('data', (chunk: Buffer) => {
    chunks.push(chunk);
    length += chunk.length;
    if (length > LONGEST) response.destroy();
  });
  return new Promise((resolve) => finished(response, () => resolve(Buffer.concat(chunks).toString())));
}
