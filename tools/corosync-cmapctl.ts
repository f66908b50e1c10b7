import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { CibError, onFile } from '../cib/result/error.js';
import { Element } from '../cib/xml/element.js';
import {
  type Administration,
  MAP_TYPES,
  type MapName,
  type MapType,
  type MapValue,
} from '../lib/clients/membership/administration.js';
import { type CommandResult, command } from '../lib/command/command.js';
import type { Context } from '../lib/command/context.js';
import { withEngine } from '../lib/command/corosync.js';
import { lastWins } from '../lib/command/exclusive.js';
import { flag, value } from '../lib/os/arguments/option.js';
import type { Args } from '../lib/os/arguments/parse.js';
import { readWhole } from '../lib/os/fs/read.js';
import { readPlainText } from '../lib/os/fs/text.js';

type Entry = MapValue & { readonly key: string };

interface Value {
  readonly entries: readonly Entry[];
  readonly binary: boolean;
  readonly quiet: boolean;
}

const OPTIONS = {
  map: value('MAP', 'Map to use: configuration or statistics', { short: 'm', values: ['icmap', 'default', 'stats'] }),
  binary: flag('Show binary values', { short: 'b' }),
  quiet: flag('With --get: values only', { short: 'q' }),
  get: flag('Show these keys', { short: 'g' }),
  set: flag('Set KEY, of TYPE, to VALUE; for type bin, VALUE is a file', { short: 's' }),
  delete: flag('Delete these keys', { short: 'd' }),
  'delete-prefix': flag('Delete all keys with these prefixes', { short: 'D' }),
  load: value('FILE', 'Set and delete what FILE lists: KEY TYPE VALUE, ^KEY, ^^PREFIX', {
    short: 'p',
    complete: 'file',
  }),
  track: flag('Track changes to these keys', { short: 't' }),
  'track-prefix': flag('Track changes to keys with these prefixes', { short: 'T' }),
  clear: value('WHAT', 'Reset statistics counters', {
    short: 'C',
    values: ['knet', 'ipc', 'totem', 'schedmiss', 'all'],
  }),
} as const;

const COMMANDS = ['get', 'set', 'delete', 'delete-prefix', 'load', 'track', 'track-prefix', 'clear'] as const;

export const corosyncCmapctl = command({
  name: 'corosync-cmapctl',
  printsData: true,
  ignored: (args) => lastWins(args, COMMANDS),
  summary: "show and set Corosync's runtime configuration",
  usage: '[KEY…]',
  positional: { title: 'KEY', many: true },
  formats: ['text', 'xml', 'json'],
  options: OPTIONS,
  run(args, context): Promise<CommandResult<Value>> | CommandResult<Value> {
    const keys = args.positional;
    const requested = args.last(...COMMANDS)?.name;
    if (requested && requested !== 'load' && requested !== 'clear' && keys.length === 0)
      return { exit: 1, errors: ['Expected key after options'] };
    const map = args.value('map') === 'stats' ? 'stats' : 'icmap';
    return withEngine(context, (engine) => perform(engine, requested, map, args, context));
  },
  render: {
    text: ({ entries, binary, quiet }) => entries.map((entry) => `${lineOf(entry, binary, quiet)}\n`).join(''),
    xml: ({ entries }) => entries.map(({ key, type, value }) => new Element('entry', { key, type, value })),
  },
});

async function perform(
  engine: Administration,
  requested: keyof typeof OPTIONS | undefined,
  map: MapName,
  args: Args<keyof typeof OPTIONS>,
  context: Context,
): Promise<CommandResult<Value>> {
  const [key = '', type = '', text] = args.positional;
  switch (requested) {
    case 'set':
      if (text === undefined) return { exit: 1, errors: ['At least 3 parameters are expected for set'] };
      await engine.set(key, readValue(type, text), map);
      return {};
    case 'delete':
      for (const one of args.positional) await engine.delete(one, map);
      return {};
    case 'delete-prefix':
      for (const prefix of args.positional) await deleteAll(engine, prefix, map);
      return {};
    case 'load':
      await load(engine, args.value('load') as string, map, context);
      return {};
    case 'clear':
      await engine.set(`stats.clear.${args.value('clear')}`, { type: 'u32', value: '1' }, 'stats');
      return {};
    case 'track':
    case 'track-prefix':
      return track(engine, requested === 'track', map, args, context);
    default:
      return show(engine, requested === 'get', map, args);
  }
}

async function show(
  engine: Administration,
  exactly: boolean,
  map: MapName,
  args: Args<keyof typeof OPTIONS>,
): Promise<CommandResult<Value>> {
  const prefixes = args.positional.length > 0 ? args.positional : [''];
  const entries: Entry[] = [];
  const errors: string[] = [];
  for (const requested of prefixes) {
    for (const key of exactly ? [requested] : await engine.keys(requested, map)) {
      const value = await engine.get(key, map);
      if (value) entries.push({ key, ...value });
      else if (exactly) errors.push(`Can't get key ${key}. Error CS_ERR_NOT_EXIST`);
    }
  }
  const value = { entries, binary: args.has('binary'), quiet: args.has('quiet') };
  return { value, errors, exit: errors.length > 0 || entries.length === 0 ? 1 : 0 };
}

const POLL_INTERVAL_MS = 200;

/** Polls the keys and prints their changes, until `q` or the end of standard input. */
async function track(
  engine: Administration,
  exactly: boolean,
  map: MapName,
  args: Args<keyof typeof OPTIONS>,
  context: Context,
): Promise<CommandResult<Value>> {
  const snapshot = async (): Promise<ReadonlyMap<string, Entry>> =>
    new Map((await show(engine, exactly, map, args)).value?.entries.map((entry) => [entry.key, entry]));
  const print = (kind: string, entry: Entry) => context.write(`${kind}> ${lineOf(entry, args.has('binary'), false)}\n`);
  let previous = await snapshot();
  // `context.stdin` would block until the end of the input.
  const input = createInterface({ input: process.stdin });
  let isFinished = false;
  input.on('line', (line) => line.startsWith('q') && input.close());
  input.on('close', () => {
    isFinished = true;
  });
  context.write('Type "q" to finish\n');
  try {
    while (!isFinished) {
      await pause(POLL_INTERVAL_MS);
      const current = await snapshot();
      for (const [key, entry] of previous) if (!current.has(key)) print('delete', entry);
      for (const [key, entry] of current) {
        const old = previous.get(key);
        if (old?.type !== entry.type || old.value !== entry.value) print(old ? 'modify' : 'create', entry);
      }
      previous = current;
    }
  } finally {
    process.stdin.destroy();
  }
  return {};
}

async function deleteAll(engine: Administration, prefix: string, map: MapName): Promise<void> {
  for (const key of await engine.keys(prefix, map)) await engine.delete(key, map);
}

async function load(engine: Administration, file: string, map: MapName, context: Context): Promise<void> {
  const lines = onFile(file, () => readPlainText(file)).split('\n');
  for (const [index, line] of lines.entries()) {
    const [name = '', type = '', value] = line.trim().split(/\s+/);
    if (name === '' || name.startsWith('#')) continue;
    if (name.startsWith('^^')) await deleteAll(engine, name.slice(2), map);
    else if (name.startsWith('^')) {
      if (await engine.get(name.slice(1), map)) await engine.delete(name.slice(1), map);
      else context.warn(`Can't delete key ${name.slice(1)}. Error CS_ERR_NOT_EXIST\n`);
    } else if (value === undefined)
      throw new CibError('EINVAL', `${file}:${index + 1}: Both type and value for key ${name} are required`);
    else await engine.set(name, readValue(type, value), map);
  }
}

/** The bit width of each integer type. */
const WIDTHS: Readonly<Partial<Record<MapType, number>>> = {
  i8: 8,
  i16: 16,
  i32: 32,
  i64: 64,
  u8: 8,
  u16: 16,
  u32: 32,
  u64: 64,
};

/** @throws CibError `EINVAL` */
function readValue(type: string, text: string): MapValue {
  if (!(MAP_TYPES as readonly string[]).includes(type)) throw new CibError('EINVAL', `Unknown type ${type}`);
  const kind = type as MapType;
  if (kind === 'bin')
    return { type: kind, value: (text === '-' ? readWhole(0) : onFile(text, () => readWhole(text))).toString('hex') };
  const width = WIDTHS[kind];
  const isNumber = width === undefined ? /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i : /^[+-]?\d+$/;
  if (kind !== 'str' && !isNumber.test(text)) throw new CibError('EINVAL', `${text} is not valid ${type} type value`);
  if (width !== undefined) {
    const fits = kind.startsWith('u') ? BigInt.asUintN : BigInt.asIntN;
    if (fits(width, BigInt(text)) !== BigInt(text))
      throw new CibError('EINVAL', `${text} is not valid ${type} integer`);
  }
  return { type: kind, value: text };
}

function lineOf({ key, type, value }: Entry, binary: boolean, quiet: boolean): string {
  if (type === 'bin') {
    const shown = binary ? ` = ${value === '' ? '*empty*' : printable(Buffer.from(value, 'hex'))}` : '';
    return `${key} (bin)${shown}`;
  }
  const text = type === 'flt' || type === 'dbl' ? Number(value).toFixed(6) : value;
  return quiet ? text : `${key} (${type}) = ${text}`;
}

const printable = (bytes: Buffer): string =>
  [...bytes]
    .map((byte) => {
      const character = String.fromCharCode(byte);
      if (character === '\\') return '\\\\';
      return byte >= 32 && byte < 127 ? character : `\\x${byte.toString(16).toUpperCase().padStart(2, '0')}`;
    })
    .join('');
