/**
 * Reads an HTTP response as leniently as the Perl ldirectord. Health endpoints are often shell scripts, whose bare line
 * feeds, malformed headers and wrong lengths `node:http` rejects.
 */
import { type Conversation, withoutTerminator } from './conversation.js';

/** Only this much of a body is read. */
const MAX_BODY_BYTES = 1024 * 1024;
const MAX_HEAD_LENGTH = 256 * 1024;
const STATUS_LINE = /^(HTTP\/\d\.\d) +(\d{3})(?: (.*))?$/;
const SWITCHING_PROTOCOLS = 101;

export interface ResponseHead {
  readonly status: string;
  readonly code: number;
  /** By name in lower case. The last of several counts. */
  readonly headers: ReadonlyMap<string, string>;
}

/**
 * Skips blank lines and interim responses.
 * @throws if the response is not HTTP
 */
export async function readHead(conversation: Conversation): Promise<ResponseHead> {
  for (;;) {
    const line = (await conversation.line())?.trim();
    if (line === undefined) throw new Error('connection closed without a response');
    if (line === '') continue;
    const [, version, digits, reason = ''] = STATUS_LINE.exec(line) ?? [];
    if (version === undefined) throw new Error(line);
    const code = Number(digits);
    const headers = await readHeaders(conversation);
    if (code >= 200 || code === SWITCHING_PROTOCOLS) return { status: `${version} ${code} ${reason}`, code, headers };
  }
}

async function readHeaders(conversation: Conversation): Promise<Map<string, string>> {
  const headers = new Map<string, string>();
  for (let length = 0; length <= MAX_HEAD_LENGTH; ) {
    const line = withoutTerminator((await conversation.line()) ?? '');
    if (line === '') return headers;
    length += line.length;
    const colon = line.indexOf(':');
    if (colon > 0) headers.set(line.slice(0, colon).trim().toLowerCase(), line.slice(colon + 1).trim());
  }
  throw new Error('response headers too long');
}

/** The body, as far as it arrives before the connection ends or fails. */
export async function readBody(conversation: Conversation, { headers }: ResponseHead): Promise<string> {
  const parts: Buffer[] = [];
  let left = MAX_BODY_BYTES;
  const read = async (length: number): Promise<void> => {
    const part = await conversation.bytesUpTo(Math.min(length, left));
    parts.push(part);
    left -= part.length;
  };
  if (/\bchunked$/i.test(headers.get('transfer-encoding') ?? '')) {
    while (left > 0) {
      const size = await readChunkSize(conversation);
      if (!(size > 0)) break;
      await read(size);
    }
  } else await read(Number(/^\d+/.exec(headers.get('content-length') ?? '')?.[0] ?? left));
  return Buffer.concat(parts).toString();
}

/** NaN if there is none. */
async function readChunkSize(conversation: Conversation): Promise<number> {
  const next = (): Promise<string | undefined> => conversation.line().catch(() => undefined);
  let line = await next();
  // The terminator of the previous chunk.
  if (line?.trim() === '') line = await next();
  return Number.parseInt(line ?? '', 16);
}
