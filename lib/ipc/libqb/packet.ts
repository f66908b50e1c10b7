/**
 * Messages of Pacemaker's client libraries, as libqb carries them: a header of 40 bytes, XML, a zero byte. Only
 * small ones, which are neither compressed nor sent in parts.
 */
import { endianness } from 'node:os';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';

/** Offsets in `pcmk__ipc_header_t`, which begins with libqb's `qb_ipc_response_header`. */
const OFFSETS = { id: 0, size: 8, textSize: 24, text: 40 } as const;
/** Pacemaker 3.0.1 removed a field before these two without changing the version. */
const LAYOUTS = {
  compressing: { flags: 32, version: 36 },
  multipart: { flags: 28, version: 32 },
} as const;
const VERSION = 1;
/** `crm_ipc_client_response` */
const EXPECTS_RESPONSE = 0x200;
const IS_LITTLE_ENDIAN = endianness() === 'LE';

export interface Packet {
  /** A response repeats the id of its request. */
  readonly id: number;
  readonly layout: keyof typeof LAYOUTS;
  /** The client waits for a response. Other messages are sent as events. */
  readonly waits: boolean;
  readonly message: Element;
}

const viewOf = (bytes: Buffer): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** @throws CibError `EPROTO`, or as `parseXml` */
export function readPacket(bytes: Buffer): Packet {
  const field = (at: number): number => viewOf(bytes).getInt32(at, IS_LITTLE_ENDIAN);
  if (bytes.length <= OFFSETS.text || field(OFFSETS.textSize) !== bytes.length - OFFSETS.text)
    throw new CibError('EPROTO', 'message length does not match its header');
  // The newer layout has zero padding at the older layout's version offset.
  const layout = bytes[LAYOUTS.compressing.version] === 0 ? 'multipart' : 'compressing';
  const { flags, version } = LAYOUTS[layout];
  if (bytes[version] !== VERSION) throw new CibError('EPROTO', `unsupported message version ${bytes[version]}`);
  const message = parseXml(bytes.toString('utf8', OFFSETS.text, bytes.length - 1));
  return { id: field(OFFSETS.id), layout, waits: (field(flags) & EXPECTS_RESPONSE) !== 0, message };
}

/** Encodes a message with the id and header layout of the client's request. */
export function writePacket({ id, layout }: Packet, message: Element): Buffer {
  const bytes = Buffer.concat([Buffer.alloc(OFFSETS.text), Buffer.from(`${serialize(message)}\0`)]);
  const view = viewOf(bytes);
  view.setInt32(OFFSETS.id, id, IS_LITTLE_ENDIAN);
  view.setInt32(OFFSETS.size, bytes.length, IS_LITTLE_ENDIAN);
  view.setInt32(OFFSETS.textSize, bytes.length - OFFSETS.text, IS_LITTLE_ENDIAN);
  bytes[LAYOUTS[layout].version] = VERSION;
  return bytes;
}
