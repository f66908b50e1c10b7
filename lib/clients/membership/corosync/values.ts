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

/** The suffix of a pair of `Buffer` methods. */
type Encoding = `${'' | 'U'}Int${'8' | '16LE' | '32LE'}` | `Big${'' | 'U'}Int64LE` | 'FloatLE' | 'DoubleLE';

const number = (size: number, encoding: Encoding): Codec => ({
  read: (bytes) => String(bytes[`read${encoding}`]()),
  write(text) {
    const bytes = Buffer.alloc(size);
    if (encoding === 'BigInt64LE' || encoding === 'BigUInt64LE') bytes[`write${encoding}`](BigInt(text));
    else bytes[`write${encoding}`](Number(text));
    return bytes;
  },
});

/** The memory representation of each value type. */
export const CODECS: Readonly<Record<MapType, Codec>> = {
  i8: number(1, 'Int8'),
  u8: number(1, 'UInt8'),
  i16: number(2, 'Int16LE'),
  u16: number(2, 'UInt16LE'),
  i32: number(4, 'Int32LE'),
  u32: number(4, 'UInt32LE'),
  i64: number(8, 'BigInt64LE'),
  u64: number(8, 'BigUInt64LE'),
  flt: number(4, 'FloatLE'),
  dbl: number(8, 'DoubleLE'),
  str: { read: (bytes) => textAt(bytes, 0, bytes.length), write: (text) => Buffer.from(text) },
  bin: { read: (bytes) => bytes.toString('hex'), write: (text) => Buffer.from(text, 'hex') },
};

/** @param typeCode a `cmap_value_types_t` */
export function decodeValue(typeCode: number, bytes: Buffer): MapValue {
  const type = MAP_TYPES[typeCode - 1] ?? 'bin';
  return { type, value: CODECS[type].read(bytes) };
}
