/** A minimal DNS client (RFC 1035). The runtime's resolver cannot be forced to use TCP. */
import { randomBytes } from 'node:crypto';
import { isIPv4, isIPv6 } from 'node:net';
import type { Check } from '../configuration/check.js';
import { patternOf } from '../configuration/pattern.js';
import { Conversation } from './conversation.js';
import { exchange } from './datagrams.js';

const TYPE = { address: 1, pointer: 12 } as const;
const INTERNET = 1;
const HEADER_LENGTH = 12;
/** The header after its id: recursion is desired, and there is one question. */
const ONE_QUESTION = [1, 0, 0, 1, 0, 0, 0, 0, 0, 0];
/** A length byte of at least this value starts a compression pointer. */
const COMPRESSED = 0xc0;

/**
 * Query the A records of a name, or the PTR records of an address.
 * @throws unless one of them matches
 */
export async function checkDns(check: Check, signal: AbortSignal): Promise<string> {
  const query = writeQuery(check.request.replace(/^\//, ''));
  const answer = await (check.transport === 'udp'
    ? exchange(check, () => query, signal)
    : overTcp(check, query, signal));
  const pattern = patternOf(check.receive);
  if (!readAnswers(answer).some((one) => pattern.test(one))) throw new Error('Response mismatch');
  return 'Success';
}

async function overTcp(check: Check, query: Buffer, signal: AbortSignal): Promise<Buffer> {
  const connection = await Conversation.open(check, signal);
  try {
    connection.send(Buffer.from([query.length >> 8, query.length & 255, ...query]));
    return await connection.bytes((await connection.bytes(2)).readUInt16BE());
  } finally {
    connection.close();
  }
}

function writeQuery(name: string): Buffer {
  const reverse = reverseLabels(name);
  const labels = (reverse ?? name.split('.')).filter(Boolean).flatMap((label) => [label.length, ...Buffer.from(label)]);
  const type = reverse ? TYPE.pointer : TYPE.address;
  return Buffer.from([...randomBytes(2), ...ONE_QUESTION, ...labels, 0, 0, type, 0, INTERNET]);
}

/** The labels for a reverse lookup; undefined unless the argument is an IP address. */
function reverseLabels(address: string): string[] | undefined {
  if (isIPv4(address)) return [...address.split('.').reverse(), 'in-addr', 'arpa'];
  if (!isIPv6(address)) return undefined;
  const [head = '', tail = ''] = address
    .split('::')
    .map((half) => half.replace(/(\w+):?/g, (_, group) => group.padStart(4, '0')));
  return [...[...head, ...tail.padStart(32 - head.length, '0')].reverse(), 'ip6', 'arpa'];
}

/**
 * The data of the A and PTR records.
 * @throws RangeError if the message is truncated
 */
function readAnswers(message: Buffer): string[] {
  const found: string[] = [];
  // Skip the question's type and class. Each record has a type, class, TTL and length before its data.
  let at = readName(message, HEADER_LENGTH).end + 4;
  for (let left = message.readUInt16BE(6); left > 0; left--) {
    const { end } = readName(message, at);
    const type = message.readUInt16BE(end);
    const data = end + 10;
    at = data + message.readUInt16BE(data - 2);
    if (type === TYPE.address) found.push(message.subarray(data, at).join('.'));
    if (type === TYPE.pointer) found.push(readName(message, data).labels.join('.'));
  }
  return found;
}

function readName(message: Buffer, start: number): { labels: string[]; end: number } {
  const labels: string[] = [];
  for (let at = start; ; ) {
    const length = message.readUInt8(at);
    if (length === 0) return { labels, end: at + 1 };
    if (length >= COMPRESSED) {
      // A pointer may only refer backwards, which rules out loops
      const rest = readName(message.subarray(0, start), message.readUInt16BE(at) - (COMPRESSED << 8));
      return { labels: [...labels, ...rest.labels], end: at + 2 };
    }
    labels.push(message.toString('latin1', at + 1, at + 1 + length));
    at += 1 + length;
  }
}
