/** What engines say to each other in the order of the ring: their own affairs as JSON, messages of groups as they are. */
import type { Process } from './groups.js';
import type { Voter } from './quorum.js';

export type EngineMessage =
  /** At the beginning of a configuration: what the others have to know of a node. */
  | { readonly kind: 'state'; readonly voter: Voter; readonly processes: readonly Process[] }
  | { readonly kind: 'join' | 'leave'; readonly group: string; readonly pid: number }
  /** The node goes in order. */
  | { readonly kind: 'leaving' }
  /** The administrator says how many votes to expect, or cancels `wait_for_all`. */
  | { readonly kind: 'expect'; readonly votes: number; readonly cancelsWait?: boolean }
  /** All nodes are to read their configuration again. */
  | { readonly kind: 'reload' }
  /** The engine of this node is to end. */
  | { readonly kind: 'kill'; readonly node: number }
  /** The quorum device of a node votes for the configuration of this sequence, or no longer. */
  | { readonly kind: 'device'; readonly sequence: number; readonly votes: boolean }
  | { readonly kind: 'message'; readonly group: string; readonly pid: number; readonly data: Buffer };

const JSON_MESSAGE = 0;
const GROUP_MESSAGE = 1;
const HEADER = 6;

export const LONGEST_GROUP = 128;

export function encodeMessage(message: EngineMessage): Buffer {
  if (message.kind !== 'message') return Buffer.from(`${String.fromCharCode(JSON_MESSAGE)}${JSON.stringify(message)}`);
  const length = Buffer.byteLength(message.group);
  const head = Buffer.allocUnsafe(HEADER + length);
  head[0] = GROUP_MESSAGE;
  head.writeUInt32LE(message.pid, 1);
  head[5] = length;
  head.write(message.group, HEADER);
  return Buffer.concat([head, message.data]);
}

export function decodeMessage(bytes: Buffer): EngineMessage {
  if (bytes[0] === JSON_MESSAGE) return JSON.parse(bytes.toString('utf8', 1)) as EngineMessage;
  const end = HEADER + (bytes[5] as number);
  return {
    kind: 'message',
    pid: bytes.readUInt32LE(1),
    group: bytes.toString('utf8', HEADER, end),
    data: bytes.subarray(end),
  };
}
