import { MAP_TYPES, type MapType, type MapValue } from '../administration.js';

/** `AF_INET` and `AF_INET6`. */
const IPV4 = 2;
const IPV6 = 10;

/** Read a NUL-terminated string from a fixed-size field. */
export function textAt(bytes: Buffer, from: number, maxBytes: number): string {
  const end = bytes.indexOf(0, from);
  return bytes.toString('utf8', from, end < 0 ? from + maxBytes : Math.min(end, from + maxBytes));
}

/** A `sockaddr`, as text; empty if it holds none. */
export function addressAt(bytes: Buffer, at: number): string {
  const family = bytes.readUInt16LE(at);
  if (family === IPV4) return [...bytes.subarray(at + 4, at + 8)].join('.');
  if (family !== IPV6) return '';
  const words = Array.from({ length: 8 }, (_, i) => bytes.readUInt16BE(at + 8 + i * 2).toString(16));
  return new URL(`http://[${words.join(':')}]/`).hostname.slice(1, -1);
}

interface Codec {
  read(bytes: Buffer): string;
  write(text: string): Buffer;
}

const number = (
  size: number,
  read: (bytes: Buffer) => number | bigint,
  write: (into: Buffer, text: string) => void,
): Codec => ({
  read: (bytes) => String(read(bytes)),
  write(text) {
    const bytes = Buffer.alloc(size);
    write(bytes, text);
    return bytes;
  },
});

/** The memory representation of each value type. */
export const CODECS: Readonly<Record<MapType, Codec>> = {
  i8: number(
    1,
    (bytes) => bytes.readInt8(),
    (into, text) => into.writeInt8(Number(text)),
  ),
  u8: number(
    1,
    (bytes) => bytes.readUInt8(),
    (into, text) => into.writeUInt8(Number(text)),
  ),
  i16: number(
    2,
    (bytes) => bytes.readInt16LE(),
    (into, text) => into.writeInt16LE(Number(text)),
  ),
  u16: number(
    2,
    (bytes) => bytes.readUInt16LE(),
    (into, text) => into.writeUInt16LE(Number(text)),
  ),
  i32: number(
    4,
    (bytes) => bytes.readInt32LE(),
    (into, text) => into.writeInt32LE(Number(text)),
  ),
  u32: number(
    4,
    (bytes) => bytes.readUInt32LE(),
    (into, text) => into.writeUInt32LE(Number(text)),
  ),
  i64: number(
    8,
    (bytes) => bytes.readBigInt64LE(),
    (into, text) => into.writeBigInt64LE(BigInt(text)),
  ),
  u64: number(
    8,
    (bytes) => bytes.readBigUInt64LE(),
    (into, text) => into.writeBigUInt64LE(BigInt(text)),
  ),
  flt: number(
    4,
    (bytes) => bytes.readFloatLE(),
    (into, text) => into.writeFloatLE(Number(text)),
  ),
  dbl: number(
    8,
    (bytes) => bytes.readDoubleLE(),
    (into, text) => into.writeDoubleLE(Number(text)),
  ),
  str: { read: (bytes) => textAt(bytes, 0, bytes.length), write: (text) => Buffer.from(text) },
  bin: { read: (bytes) => bytes.toString('hex'), write: (text) => Buffer.from(text, 'hex') },
};

/** @param typeCode a `cmap_value_types_t` */
export function decodeValue(typeCode: number, bytes: Buffer): MapValue {
  const type = MAP_TYPES[typeCode - 1] ?? 'bin';
  return { type, value: CODECS[type].read(bytes) };
}
