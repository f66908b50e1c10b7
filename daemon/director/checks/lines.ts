/** Checks of services that hold a conversation; here are those that do it in lines of text. */

import { endpoint } from '../../../lib/ipvs/table.js';
import { type Check, payloadOf } from '../configuration/check.js';
import type { Protocol } from '../configuration/directives.js';
import { patternOf } from '../configuration/pattern.js';
import { Conversation } from './conversation.js';

type Talk = (talk: Conversation, check: Check, signal: AbortSignal) => Promise<unknown>;

const quoted = (word: string): string => `"${word.replace(/["\\]/g, '\\$&')}"`;

const smtp: Talk = async (talk) => {
  await talk.expect(/^220/);
  talk.send('QUIT\r\n');
};

const pop: Talk = async (talk, { login, password }) => {
  await talk.expect(/^\+OK/);
  if (login !== '') {
    talk.send(`USER ${login}\r\n`);
    await talk.expect(/^\+OK/);
    talk.send(`PASS ${password}\r\n`);
    await talk.expect(/^\+OK/);
  }
  talk.send('QUIT\r\n');
};

const imap: Talk = async (talk, { login, password }) => {
  await talk.expect(/^\* (?:OK|PREAUTH)/);
  if (login !== '') {
    talk.send(`1 LOGIN ${quoted(login)} ${quoted(password)}\r\n`);
    let line = await talk.expect(/^/);
    while (line.startsWith('*')) line = await talk.expect(/^/);
    if (!line.startsWith('1 OK')) throw new Error(line);
  }
  talk.send('2 LOGOUT\r\n');
};

const nntp: Talk = (talk) => talk.expect(/^2/);

/** Fetch a file, and look into it. */
const ftp: Talk = async (talk, { login, password, request, receive, address }, signal) => {
  const order = async (text: string, answer: RegExp): Promise<string> => {
    talk.send(`${text}\r\n`);
    let line = await talk.expect(/^\d{3}/);
    // Further lines of an answer
    while (!/^\d{3}(?: |$)/.test(line)) line = await talk.expect(/^/);
    if (!answer.test(line)) throw new Error(line);
    return line;
  };
  let greeting = await talk.expect(/^220/);
  while (!/^220(?: |$)/.test(greeting)) greeting = await talk.expect(/^/);
  if ((await order(`USER ${login || 'anonymous'}`, /^[23]/)).startsWith('3'))
    await order(`PASS ${password || 'ldirectord@'}`, /^2/);
  if (request === '') return;
  await order('TYPE I', /^2/);
  const extended = await order('EPSV', /^(?:229|5)/);
  const port = passivePort(extended.startsWith('229') ? extended : await order('PASV', /^227/));
  const data = await Conversation.open({ address, port }, signal);
  try {
    await order(`RETR ${request}`, /^1/);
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

/** Send what is to be sent, and look for a line. */
const simpletcp: Talk = async (talk, check) => {
  talk.send(payloadOf(check));
  talk.finish();
  await find(talk, patternOf(check.receive));
};

async function find(talk: Conversation, pattern: RegExp): Promise<void> {
  for (let line = await talk.line(); line !== undefined; line = await talk.line()) if (pattern.test(line)) return;
  throw new Error('no line of the response matches');
}

const redis: Talk = async (talk, { login, password, request, receive }) => {
  if (password !== '') {
    talk.send(`AUTH ${[login, password].filter(Boolean).map(quoted).join(' ')}\r\n`);
    await talk.expect(/^\+OK/);
  }
  talk.send(`${request || 'PING'}\r\n`);
  const answer = await redisReply(talk);
  if (!patternOf(receive).test(answer)) throw new Error(`Response mismatch: ${answer.slice(0, 80)}`);
};

/** A reply (RESP 2) as `redis-cli --raw` shows it: lists with a line for each item. @throws if it is an error */
async function redisReply(talk: Conversation): Promise<string> {
  const line = await talk.expect(/^[+:$*]/);
  const [kind, rest] = [line[0], line.slice(1)];
  if (kind === '+' || kind === ':') return rest;
  const length = Number(rest);
  if (kind === '$') return length < 0 ? '' : (await talk.bytes(length + 2)).toString('utf8', 0, length);
  const items: string[] = [];
  while (items.length < length) items.push(await redisReply(talk));
  return items.join('\n');
}

const sip: Talk = async (talk, check) => {
  talk.send(sipRequest(check, 'TCP', talk.localAddress));
  await talk.expect(/^SIP\/2\.0 200/);
};

/** Ask a telephone server what it can do. */
export function sipRequest(
  { login, address }: Check,
  transport: 'TCP' | 'UDP',
  from: { readonly address: string; readonly port: number },
): string {
  const who = `sip:${login || `ldirectord@${address}`}`;
  const lines = [
    `OPTIONS ${who} SIP/2.0`,
    `Via: SIP/2.0/${transport} ${endpoint(from.address, from.port)};branch=z9hG4bK${from.port}`,
    'Max-Forwards: 70',
    `To: <${who}>`,
    `From: <${who}>;tag=${from.port}`,
    `Call-ID: ${from.port}@${from.address}`,
    'CSeq: 1 OPTIONS',
    `Contact: <${who}>`,
    'Accept: application/sdp',
    'Content-Length: 0',
  ];
  return `${lines.join('\r\n')}\r\n\r\n`;
}

const TALKS: Readonly<Partial<Record<Protocol, Talk>>> = {
  ...{ smtp, submission: smtp, pop, pops: pop, imap, imaps: imap },
  ...{ nntp, ftp, simpletcp, tcp: simpletcp, redis, sip },
};
const SECURE: ReadonlySet<Protocol> = new Set(['pops', 'imaps']);

/** @returns undefined if the service speaks otherwise */
export function talkOf({ service }: Check): ((check: Check, signal: AbortSignal) => Promise<string>) | undefined {
  const hold = TALKS[service];
  if (hold === undefined) return undefined;
  return async (check, signal) => {
    const talk = await Conversation.open(check, signal, SECURE.has(service));
    try {
      await hold(talk, check, signal);
      return 'Success';
    } finally {
      talk.close();
    }
  };
}
