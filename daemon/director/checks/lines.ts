/** Health checks for line-based TCP protocols. */

import { endpoint } from '../../../lib/ipvs/table.js';
import { type Check, payloadOf } from '../configuration/check.js';
import type { Protocol } from '../configuration/directives.js';
import { patternOf } from '../configuration/pattern.js';
import { Conversation, withoutTerminator } from './conversation.js';

type LineCheck = (connection: Conversation, check: Check, signal: AbortSignal) => Promise<unknown>;

const quoted = (word: string): string => `"${word.replace(/["\\]/g, '\\$&')}"`;

const smtp: LineCheck = async (connection) => {
  await connection.expect(/^220/);
  connection.send('QUIT\r\n');
};

const pop: LineCheck = async (connection, { login, password }) => {
  await connection.expect(/^\+OK/);
  if (login !== '') {
    connection.send(`USER ${login}\r\n`);
    await connection.expect(/^\+OK/);
    connection.send(`PASS ${password}\r\n`);
    await connection.expect(/^\+OK/);
  }
  connection.send('QUIT\r\n');
};

const imap: LineCheck = async (connection, { login, password }) => {
  await connection.expect(/^\* (?:OK|PREAUTH)/);
  if (login !== '') {
    connection.send(`1 LOGIN ${quoted(login)} ${quoted(password)}\r\n`);
    let line = await connection.expect(/^/);
    while (line.startsWith('*')) line = await connection.expect(/^/);
    if (!line.startsWith('1 OK')) throw new Error(line);
  }
  connection.send('2 LOGOUT\r\n');
};

const nntp: LineCheck = (connection) => connection.expect(/^2/);

/** Download a file and match its lines. */
const ftp: LineCheck = async (connection, { login, password, request, receive, address }, signal) => {
  const command = async (text: string, answer: RegExp): Promise<string> => {
    connection.send(`${text}\r\n`);
    let line = await connection.expect(/^\d{3}/);
    // Skip the continuation lines of a reply
    while (!/^\d{3}(?: |$)/.test(line)) line = await connection.expect(/^/);
    if (!answer.test(line)) throw new Error(line);
    return line;
  };
  let greeting = await connection.expect(/^220/);
  while (!/^220(?: |$)/.test(greeting)) greeting = await connection.expect(/^/);
  if ((await command(`USER ${login || 'anonymous'}`, /^[23]/)).startsWith('3'))
    await command(`PASS ${password || 'ldirectord@'}`, /^2/);
  if (request === '') return;
  await command('TYPE I', /^2/);
  const extended = await command('EPSV', /^(?:229|5)/);
  const port = passivePort(extended.startsWith('229') ? extended : await command('PASV', /^227/));
  const data = await Conversation.open({ address, port }, signal);
  try {
    await command(`RETR ${request}`, /^1/);
    await find(data, patternOf(receive));
  } finally {
    data.close();
  }
};

/** The data port in a reply to EPSV or PASV. */
function passivePort(reply: string): number {
  const [, port, high, low] = /\|(\d+)\|\)|(?:\d+,){4}(\d+),(\d+)/.exec(reply) ?? [];
  return port === undefined ? Number(high) * 256 + Number(low) : Number(port);
}

/** Send the request, and search the response for a matching line. */
const simpletcp: LineCheck = async (connection, check) => {
  connection.send(payloadOf(check));
  connection.finish();
  await find(connection, patternOf(check.receive));
};

async function find(connection: Conversation, pattern: RegExp): Promise<void> {
  for (let line = await connection.line(); line !== undefined; line = await connection.line())
    if (pattern.test(line) || pattern.test(withoutTerminator(line))) return;
  throw new Error('no line of the response matches');
}

const redis: LineCheck = async (connection, { login, password, request, receive }) => {
  if (password !== '') {
    connection.send(`AUTH ${[login, password].filter(Boolean).map(quoted).join(' ')}\r\n`);
    await connection.expect(/^\+OK/);
  }
  connection.send(`${request || 'PING'}\r\n`);
  const answer = await redisReply(connection);
  if (!patternOf(receive).test(answer)) throw new Error(`Response mismatch: ${answer.slice(0, 80)}`);
};

/**
 * A reply (RESP 2) as `redis-cli --raw` shows it: lists with a line for each item.
 * @throws if it is an error
 */
async function redisReply(connection: Conversation): Promise<string> {
  const line = await connection.expect(/^[+:$*]/);
  const kind = line[0];
  const rest = line.slice(1);
  if (kind === '+' || kind === ':') return rest;
  const length = Number(rest);
  if (kind === '$') return length < 0 ? '' : (await connection.bytes(length + 2)).toString('utf8', 0, length);
  const items: string[] = [];
  while (items.length < length) items.push(await redisReply(connection));
  return items.join('\n');
}

const sip: LineCheck = async (connection, check) => {
  connection.send(sipRequest(check, 'TCP', connection.localAddress));
  await connection.expect(/^SIP\/2\.0 200/);
};

/** A SIP OPTIONS request. */
export function sipRequest(
  { login, address }: Check,
  transport: 'TCP' | 'UDP',
  from: { readonly address: string; readonly port: number },
): string {
  const uri = `sip:${login || `ldirectord@${address}`}`;
  const lines = [
    `OPTIONS ${uri} SIP/2.0`,
    `Via: SIP/2.0/${transport} ${endpoint(from.address, from.port)};branch=z9hG4bK${from.port}`,
    'Max-Forwards: 70',
    `To: <${uri}>`,
    `From: <${uri}>;tag=${from.port}`,
    `Call-ID: ${from.port}@${from.address}`,
    'CSeq: 1 OPTIONS',
    `Contact: <${uri}>`,
    'Accept: application/sdp',
    'Content-Length: 0',
  ];
  return `${lines.join('\r\n')}\r\n\r\n`;
}

const LINE_CHECKS: Readonly<Partial<Record<Protocol, LineCheck>>> = {
  smtp,
  submission: smtp,
  pop,
  pops: pop,
  imap,
  imaps: imap,
  nntp,
  ftp,
  simpletcp,
  tcp: simpletcp,
  redis,
  sip,
};
const SECURE: ReadonlySet<Protocol> = new Set(['pops', 'imaps']);

/** @returns undefined if the protocol is not line-based */
export function lineCheckFor({ service }: Check): ((check: Check, signal: AbortSignal) => Promise<string>) | undefined {
  const run = LINE_CHECKS[service];
  if (run === undefined) return undefined;
  return async (check, signal) => {
    const connection = await Conversation.open(check, signal, SECURE.has(service));
    try {
      await run(connection, check, signal);
      return 'Success';
    } finally {
      connection.close();
    }
  };
}
