/** The ordered messages between engines: control messages as JSON, group messages as raw bytes. */
import type { Process } from './groups.js';
import type { Voter } from './quorum.js';

export type EngineMessage =
  /** A node's state, sent at the start of each configuration. */
  | { readonly kind: 'state'; readonly voter: Voter; readonly processes: readonly Process[] }
  | { readonly kind: 'join' | 'leave'; readonly group: string; readonly pid: number }
  /** The sender is shutting down cleanly. */
  | { readonly kind: 'leaving' }
  /** Set the expected votes, or cancel `wait_for_all`. */
  | { readonly kind: 'expect'; readonly votes: number; readonly cancelsWait?: boolean }
  /** Reload the configuration on all nodes. */
  | { readonly kind: 'reload' }
  /** Stop the engine of the given node. */
  | { readonly kind: 'kill'; readonly node: number }
  /** The sender's quorum device casts or withdraws its votes for the given configuration. */
  | { readonly kind: 'device'; readonly sequence: number; readonly votes: boolean }
  | { readonly kind: 'message'; readonly group: string; readonly pid: number; readonly data: Buffer };

const JSON_MESSAGE = 0;
const GROUP_MESSAGE = 1;
const HEADER = 6;

export const MAX_GROUP_NAME_BYTES = 128;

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
