import { isIP } from 'node:net';
import { endpoint } from '../../../lib/ipvs/table.js';
import type { Check } from '../configuration/check.js';
import { patternOf } from '../configuration/pattern.js';
import { Conversation } from './conversation.js';
import { readBody, readHead } from './http-response.js';

const MAX_REDIRECTS = 7;
const NO_CONTENT = 204;
/** A pattern that starts with `HTTP/` is matched against the status line, as many guides assume. */
const STATUS_LINE_PATTERN = /^\^?HTTP\\?\//;

/** @throws if the request fails or the response does not match */
export async function checkHttp(check: Check, signal: AbortSignal): Promise<string> {
  const scheme = check.service === 'https' ? 'https' : 'http';
  const path = check.request.replace(/^\/+/, '');
  const isAbsolute = /^https?:\/\//.test(path);
  let url = new URL(isAbsolute ? path : `${scheme}://${endpoint(check.address, check.port)}/${path}`);
  for (let step = 0; step <= MAX_REDIRECTS; step++) {
    signal.throwIfAborted();
    const conversation = await sendRequest(url, check, signal);
    try {
      const { status, location } = await checkResponse(conversation, check);
      signal.throwIfAborted();
      if (location === undefined) return status;
      url = new URL(location, url);
    } finally {
      conversation.close();
    }
  }
  throw new Error('too many redirects');
}

/** Each request has its own connection, because a check must prove that the server accepts connections. */
async function sendRequest(url: URL, check: Check, signal: AbortSignal): Promise<Conversation> {
  const isProxy = check.service === 'http_proxy';
  const isSecure = url.protocol === 'https:' && !isProxy;
  const host = isProxy ? url.host : (check.virtualHost ?? url.hostname);
  const address = withoutBrackets(url.hostname);
  const port = Number(url.port) || (isSecure ? 443 : 80);
  const name = withoutBrackets(host.replace(/:\d+$/, ''));
  const server = isProxy ? check : { address, port, name: isIP(name) ? undefined : name };
  const conversation = await Conversation.open(server, signal, isSecure);
  const target = isProxy ? url.href : `${url.pathname}${url.search}`;
  conversation.send(`${check.method} ${target} HTTP/1.1\r\nHost: ${host}\r\nConnection: close\r\n\r\n`);
  return conversation;
}

const withoutBrackets = (host: string): string => host.replace(/^\[(.*)\]$/, '$1');

/**
 * @returns the status line, and the target of a redirect
 * @throws if the response does not match
 */
async function checkResponse(
  conversation: Conversation,
  { receive, method }: Check,
): Promise<{ readonly status: string; readonly location?: string }> {
  const head = await readHead(conversation);
  const { status, code } = head;
  const pattern = patternOf(receive);
  if (STATUS_LINE_PATTERN.test(receive)) {
    if (!pattern.test(status)) throw new Error(status);
    return { status };
  }
  const location = head.headers.get('location');
  if (code >= 300 && code < 400 && location !== undefined) return { status, location };
  if (code < 200 || code >= 300) throw new Error(status);
  const page = method === 'HEAD' || code === NO_CONTENT ? '' : await readBody(conversation, head);
  if (receive !== '' && !pattern.test(page)) throw new Error(`the page does not match: ${page.slice(0, 80)}`);
  return { status };
}
