/** MySQL's protocol: log in, and see whether a query has rows. */
import { constants, createHash, publicEncrypt } from 'node:crypto';
import type { Check } from '../configuration/check.js';
import type { Conversation } from './conversation.js';

/** `CLIENT_…` flags: long passwords, a database, protocol 4.1, its secure login, plug-ins. */
const CAPABILITIES = 0x1 | 0x8 | 0x200 | 0x8000 | 0x80000;
const UTF8 = 33;
const LONGEST = 0x100_0000;

const [OK, MORE, EOF, ERROR] = [0x00, 0x01, 0xfe, 0xff];

/** @throws if it does not let us in, or has no rows */
export async function queryMysql(talk: Conversation, check: Check): Promise<void> {
  await logIn(talk, check);
  send(talk, 0, Buffer.from(`\x03${check.request}`));
  const head = await next(talk);
  if (head.content[0] === OK) throw new Error('query returned no rows');
  // Columns, a mark, rows, a mark
  await countToMark(talk);
  const rows = await countToMark(talk);
  send(talk, 0, Buffer.from('\x01'));
  if (rows === 0) throw new Error('query returned no rows');
}

function send(talk: Conversation, sequence: number, content: Buffer): void {
  const head = Buffer.alloc(4);
  head.writeUIntLE(content.length, 0, 3);
  head[3] = sequence;
  talk.send(Buffer.concat([head, content]));
}

async function next(talk: Conversation): Promise<{ sequence: number; content: Buffer }> {
  const head = await talk.bytes(4);
  const content = await talk.bytes(head.readUIntLE(0, 3));
  if (content[0] === ERROR)
    throw new Error(
      content
        .subarray(3)
        .toString()
        .replace(/^#.{5}/, ''),
    );
  return { sequence: head[3] as number, content };
}

async function countToMark(talk: Conversation): Promise<number> {
  let count = 0;
  for (;;) {
    const { content } = await next(talk);
    if (content[0] === EOF && content.length < 9) return count;
    count++;
  }
}

const text = (from: Buffer): string => from.subarray(0, from.indexOf(0)).toString();

async function logIn(talk: Conversation, { login, password, database }: Check): Promise<void> {
  const greeting = await next(talk);
  // Version, number of the connection, then the first part of the challenge
  const at = greeting.content.indexOf(0, 1) + 5;
  const rest = greeting.content.subarray(at + 27);
  let challenge: Buffer = Buffer.concat([greeting.content.subarray(at, at + 8), rest.subarray(0, 12)]);
  let plugin = text(rest.subarray(13));
  const answer = proof(plugin, password, challenge);
  const head = Buffer.alloc(32);
  head.writeUInt32LE(CAPABILITIES, 0);
  head.writeUInt32LE(LONGEST, 4);
  head[8] = UTF8;
  const parts = [head, `${login}\0`, Buffer.from([answer.length]), answer, `${database}\0`, `${plugin}\0`];
  send(talk, greeting.sequence + 1, Buffer.concat(parts.map((part) => Buffer.from(part as string))));
  for (;;) {
    const { sequence, content } = await next(talk);
    if (content[0] === OK) return;
    if (content[0] === EOF) {
      // Of this user it wants another proof
      plugin = text(content.subarray(1));
      challenge = content.subarray(plugin.length + 2, plugin.length + 22);
      send(talk, sequence + 1, proof(plugin, password, challenge));
    } else if (content[0] === MORE && content[1] === 4) {
      // It does not know the password's digest, and takes the password itself by its public key
      send(talk, sequence + 1, Buffer.from([2]));
      const key = await next(talk);
      const hidden = Buffer.from(`${password}\0`).map((byte, index) => byte ^ (challenge[index % 20] as number));
      const padding = constants.RSA_PKCS1_OAEP_PADDING;
      send(talk, key.sequence + 1, publicEncrypt({ key: key.content.subarray(1).toString(), padding }, hidden));
    }
  }
}

/** That we know the password, without telling it. */
function proof(plugin: string, password: string, challenge: Buffer): Buffer {
  if (password === '') return Buffer.alloc(0);
  const hash = (algorithm: string, ...parts: (string | Buffer)[]): Buffer =>
    parts.reduce((sum, part) => sum.update(part), createHash(algorithm)).digest();
  const mix = (a: Buffer, b: Buffer): Buffer => Buffer.from(a.map((byte, index) => byte ^ (b[index] as number)));
  if (plugin === 'caching_sha2_password') {
    const once = hash('sha256', password);
    return mix(once, hash('sha256', hash('sha256', once), challenge));
  }
  if (plugin !== 'mysql_native_password') throw new Error(`unsupported authentication plugin ${plugin}`);
  const once = hash('sha1', password);
  return mix(once, hash('sha1', challenge, hash('sha1', once)));
}
