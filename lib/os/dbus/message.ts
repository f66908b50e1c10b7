/**
 * The subset of the D-Bus wire format that a client of system services needs ("D-Bus Specification", Message Protocol
 * and Type System).
 */

/** Arrays and structures are arrays, dictionaries are maps, and variants are unwrapped. */
export type BusValue = number | bigint | boolean | string | readonly BusValue[] | ReadonlyMap<BusValue, BusValue>;

export type MessageKind = 'call' | 'reply' | 'error' | 'signal';

export interface BusMessage {
  readonly kind: MessageKind;
  readonly serial: number;
  readonly path?: string | undefined;
  readonly interface?: string | undefined;
  readonly member?: string | undefined;
  readonly errorName?: string | undefined;
  /** Serial number of the call that this answers. */
  readonly replyTo?: number | undefined;
  readonly destination?: string | undefined;
  readonly sender?: string | undefined;
  /** Types of the body's values. */
  readonly signature?: string | undefined;
  readonly body: readonly BusValue[];
}

const KINDS: readonly (MessageKind | undefined)[] = [undefined, 'call', 'reply', 'error', 'signal'];

/** The names and types of the header fields, indexed by code. */
const FIELDS = [
  undefined,
  ['path', 'o'],
  ['interface', 's'],
  ['member', 's'],
  ['errorName', 's'],
  ['replyTo', 'u'],
  ['destination', 's'],
  ['sender', 's'],
  ['signature', 'g'],
] as const;

const PREFIX_SIZE = 16;
const ALIGNMENTS: Readonly<Record<string, number>> = {
  y: 1,
  g: 1,
  v: 1,
  n: 2,
  q: 2,
  x: 8,
  t: 8,
  d: 8,
  '(': 8,
  '{': 8,
};
const alignmentOf = (type: string): number => ALIGNMENTS[type[0] as string] ?? 4;

/** The first complete type of a signature. */
function firstType(signature: string): string {
  let depth = 0;
  for (let i = 0; i < signature.length; i++) {
    const letter = signature[i] as string;
    if ('({'.includes(letter)) depth++;
    else if (')}'.includes(letter)) depth--;
    if (depth === 0 && letter !== 'a') return signature.slice(0, i + 1);
  }
  throw new Error(`malformed signature '${signature}'`);
}

function typesOf(signature: string): string[] {
  const types: string[] = [];
  for (let rest = signature; rest !== ''; rest = rest.slice((types.at(-1) as string).length))
    types.push(firstType(rest));
  return types;
}

/** Marshals the types that our calls use. */
class Writer {
  private buffer = Buffer.alloc(256);
  size = 0;

  align(to: number): void {
    this.reserve(-this.size & (to - 1));
  }

  write(type: string, value: BusValue): void {
    this.align(alignmentOf(type));
    switch (type[0]) {
      case 'y': {
        const at = this.reserve(1);
        this.buffer[at] = value as number;
        return;
      }
      case 'b':
      case 'u': {
        const at = this.reserve(4);
        this.buffer.writeUInt32LE(Number(value), at);
        return;
      }
      case 's':
      case 'o':
      case 'g': {
        const text = Buffer.from(value as string);
        if (type === 'g') this.write('y', text.length);
        else this.write('u', text.length);
        const at = this.reserve(text.length + 1);
        text.copy(this.buffer, at);
        return;
      }
      case '(':
        for (const [i, member] of typesOf(type.slice(1, -1)).entries())
          this.write(member, (value as readonly BusValue[])[i] as BusValue);
        return;
      case 'v': {
        // A variant is given as its type and its value.
        const [variantType, content] = value as readonly [string, BusValue];
        this.write('g', variantType);
        this.write(variantType, content);
        return;
      }
      case 'a': {
        const length = this.reserve(4);
        this.align(alignmentOf(type.slice(1)));
        const start = this.size;
        for (const item of value as readonly BusValue[]) this.write(type.slice(1), item);
        this.buffer.writeUInt32LE(this.size - start, length);
        return;
      }
      default:
        throw new Error(`cannot write values of type '${type}'`);
    }
  }

  result(): Buffer {
    return this.buffer.subarray(0, this.size);
  }

  /**
   * May replace `buffer`, so call it before reading that.
   * @returns where the new bytes, all zero, begin
   */
  private reserve(bytes: number): number {
    const at = this.size;
    this.size += bytes;
    if (this.size > this.buffer.length) {
      const larger = Buffer.alloc(Math.max(this.size, this.buffer.length * 2));
      this.buffer.copy(larger);
      this.buffer = larger;
    }
    return at;
  }
}

class Reader {
  constructor(
    private readonly data: Buffer,
    private readonly little: boolean,
    private at: number,
  ) {}

  align(to: number): void {
    this.at += -this.at & (to - 1);
  }

  read(type: string): BusValue {
    this.align(alignmentOf(type));
    switch (type[0]) {
      case 'y':
        return this.data.readUInt8(this.advance(1));
      case 'b':
        return this.readNumber(4) !== 0;
      case 'n':
      case 'q':
        return this.readNumber(2);
      case 'i':
        return this.readNumber(4) | 0;
      case 'u':
      case 'h':
        return this.readNumber(4);
      case 'x':
      case 't': {
        const at = this.advance(8);
        return this.little ? this.data.readBigUInt64LE(at) : this.data.readBigUInt64BE(at);
      }
      case 'd': {
        const at = this.advance(8);
        return this.little ? this.data.readDoubleLE(at) : this.data.readDoubleBE(at);
      }
      case 's':
      case 'o':
        return this.readText(this.readNumber(4));
      case 'g':
        return this.readText(this.data.readUInt8(this.advance(1)));
      case 'v':
        return this.read(this.read('g') as string);
      case '(':
        return this.readAll(type.slice(1, -1));
      case 'a':
        return this.readArray(type.slice(1));
      default:
        throw new Error(`unknown type '${type}'`);
    }
  }

  readAll = (signature: string): BusValue[] => typesOf(signature).map((type) => this.read(type));

  private readArray(type: string): BusValue {
    const length = this.readNumber(4);
    this.align(alignmentOf(type));
    const end = this.at + length;
    const items: BusValue[] = [];
    while (this.at < end) items.push(type[0] === '{' ? this.readEntry(type) : this.read(type));
    return type[0] === '{' ? new Map(items as unknown as [BusValue, BusValue][]) : items;
  }

  private readEntry(type: string): BusValue[] {
    this.align(8);
    return this.readAll(type.slice(1, -1));
  }

  private readNumber(bytes: 2 | 4): number {
    this.align(bytes);
    const at = this.advance(bytes);
    return this.little ? this.data.readUIntLE(at, bytes) : this.data.readUIntBE(at, bytes);
  }

  private readText(length: number): string {
    const at = this.advance(length + 1);
    return this.data.toString('utf8', at, at + length);
  }

  private advance(bytes: number): number {
    const at = this.at;
    this.at += bytes;
    if (this.at > this.data.length) throw new Error('truncated message');
    return at;
  }
}

export function writeMessage(message: BusMessage): Buffer {
  const body = new Writer();
  for (const [i, type] of typesOf(message.signature ?? '').entries()) body.write(type, message.body[i] as BusValue);
  const fields = FIELDS.flatMap((field, code) => {
    const value = field && message[field[0]];
    return value === undefined ? [] : [[code, [field?.[1] as string, value]]];
  });
  const header = new Writer();
  for (const byte of ['l'.charCodeAt(0), KINDS.indexOf(message.kind), 0, 1]) header.write('y', byte);
  header.write('u', body.size);
  header.write('u', message.serial);
  header.write('a(yv)', fields);
  header.align(8);
  return Buffer.concat([header.result(), body.result()]);
}

/**
 * Take the first message off a stream.
 * @returns undefined if it is not complete.
 * @throws Error if it is malformed
 */
export function readMessage(data: Buffer): { readonly message: BusMessage; readonly size: number } | undefined {
  if (data.length < PREFIX_SIZE) return undefined;
  const little = data[0] === 'l'.charCodeAt(0);
  const prefix = new Reader(data, little, 4);
  const [bodySize, serial, fieldSize] = prefix.readAll('uuu') as [number, number, number];
  const start = (PREFIX_SIZE + fieldSize + 7) & ~7;
  if (data.length < start + bodySize) return undefined;
  const kind = KINDS[data[1] as number];
  if (!kind) throw new Error('unknown message type');
  const fields = new Reader(data, little, 12).read('a(yv)') as [number, BusValue][];
  const named = Object.fromEntries(fields.flatMap(([code, value]) => (FIELDS[code] ? [[FIELDS[code][0], value]] : [])));
  const body = new Reader(data.subarray(start, start + bodySize), little, 0).readAll(
    (named['signature'] as string) ?? '',
  );
  return { message: { kind, serial, ...named, body }, size: start + bodySize };
}
