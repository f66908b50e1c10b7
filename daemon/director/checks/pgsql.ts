/** PostgreSQL's protocol, version 3: log in, and see whether a query has rows. */
import { createHash, createHmac, pbkdf2, randomBytes } from 'node:crypto';
import { promisify } from 'node:util';
import type { Check } from '../configuration/check.js';
import type { Conversation } from './conversation.js';

const VERSION = 3 << 16;

/** @throws if it does not let us in, or has no rows */
export async function queryPostgres(talk: Conversation, check: Check): Promise<void> {
  const { login, database, request } = check;
  const words = ['user', login, 'database', database || login, ''].map((word) => `${word}\0`).join('');
  talk.send(framed('', Buffer.concat([number(VERSION), Buffer.from(words)])));
  await authenticate(talk, check);
  await until(talk, 'Z');
  talk.send(framed('Q', Buffer.from(`${request}\0`)));
  const rows = await until(talk, 'Z', 'D');
  talk.send(framed('X', Buffer.alloc(0)));
  if (rows === 0) throw new Error('query returned no rows');
}

const number = (value: number): Buffer => {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
};

const framed = (type: string, content: Buffer): Buffer =>
  Buffer.concat([Buffer.from(type), number(content.length + 4), content]);

async function next(talk: Conversation): Promise<{ type: string; content: Buffer }> {
  const head = await talk.bytes(5);
  const content = await talk.bytes(head.readInt32BE(1) - 4);
  const type = String.fromCharCode(head[0] as number);
  if (type !== 'E') return { type, content };
  const message = content
    .toString()
    .split('\0')
    .find((field) => field.startsWith('M'));
  throw new Error(message?.slice(1) ?? 'refused');
}

/** Read on to a message of a type. @returns how many there were of another */
async function until(talk: Conversation, last: string, counted = ''): Promise<number> {
  let count = 0;
  for (let { type } = await next(talk); type !== last; { type } = await next(talk)) if (type === counted) count++;
  return count;
}

/** Numbers of `AuthenticationRequest` messages. */
const ASKED = { nothing: 0, password: 3, md5: 5, sasl: 10, saslContinue: 11 } as const;

async function authenticate(talk: Conversation, { login, password }: Check): Promise<void> {
  const { content } = await next(talk);
  const answer = (text: string) => talk.send(framed('p', Buffer.from(`${text}\0`)));
  switch (content.readInt32BE(0)) {
    case ASKED.nothing:
      return;
    case ASKED.password:
      answer(password);
      return;
    case ASKED.md5: {
      const md5 = (...parts: (string | Buffer)[]) =>
        parts.reduce((hash, part) => hash.update(part), createHash('md5')).digest('hex');
      answer(`md5${md5(md5(password, login), content.subarray(4, 8))}`);
      return;
    }
    case ASKED.sasl:
      return scram(talk, password);
    default:
      throw new Error('unsupported authentication method');
  }
}

/** SCRAM-SHA-256 (RFC 5802, RFC 7677). */
async function scram(talk: Conversation, password: string): Promise<void> {
  const first = `n=,r=${randomBytes(18).toString('base64')}`;
  const begin = Buffer.from(`n,,${first}`);
  talk.send(framed('p', Buffer.concat([Buffer.from('SCRAM-SHA-256\0'), number(begin.length), begin])));
  const challenge = (await next(talk)).content.subarray(4).toString();
  const [, nonce = '', salt = '', rounds = '1'] = /^r=([^,]+),s=([^,]+),i=(\d+)/.exec(challenge) ?? [];
  const hmac = (key: Buffer, text: string) => createHmac('sha256', key).update(text).digest();
  const salted = await promisify(pbkdf2)(password, Buffer.from(salt, 'base64'), Number(rounds), 32, 'sha256');
  const clientKey = hmac(salted, 'Client Key');
  const last = `c=biws,r=${nonce}`;
  const signature = hmac(createHash('sha256').update(clientKey).digest(), `${first},${challenge},${last}`);
  const proof = clientKey.map((byte, at) => byte ^ (signature[at] as number));
  talk.send(framed('p', Buffer.from(`${last},p=${Buffer.from(proof).toString('base64')}`)));
}
