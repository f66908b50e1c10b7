import { randomBytes } from 'node:crypto';
import { closeSync, openSync, readSync } from 'node:fs';
import { onFile } from '../cib/result/error.js';
import { type CommandResult, command } from '../lib/command/command.js';
import { flag, value } from '../lib/os/arguments/option.js';
import { writeDurably } from '../lib/os/fs/write.js';
import { nodeFile } from '../lib/os/lab.js';

/** In bytes: `TOTEM_PRIVATE_KEY_LEN_MIN`, `_MAX`, and the default. */
const SIZES = { min: 128, max: 4096, default: 256 } as const;
const KEY_FILE = '/etc/corosync/authkey';

const checkSize = (text: string): string | undefined =>
  /^\d+$/.test(text) && Number(text) >= SIZES.min && Number(text) <= SIZES.max
    ? undefined
    : `Unsupported key size (supported <${SIZES.min},${SIZES.max}>)`;

export const corosyncKeygen = command({
  name: 'corosync-keygen',
  summary: 'generate the Corosync authentication key',
  options: {
    'key-file': value('FILE', `Write the key to FILE instead of ${KEY_FILE}`, { short: 'k', complete: 'file' }),
    'random-file': value('FILE', 'Read random bytes from FILE instead of the system', { short: 'r', complete: 'file' }),
    size: value('BYTES', 'Length of the key', { short: 's', check: checkSize }),
    'less-secure': flag('Has no effect', { short: 'l', hidden: true, deprecated: true }),
  },
  run(args, { env }): CommandResult<undefined> {
    const size = Number(args.value('size') ?? SIZES.default);
    const file = args.value('key-file') ?? nodeFile(env, KEY_FILE);
    const source = args.value('random-file');
    const key = source === undefined ? randomBytes(size) : onFile(source, () => readFrom(source, size));
    onFile(file, () => writeDurably(file, key, 0o400));
    const printed = [
      'Corosync Cluster Engine Authentication key generator.',
      `Gathering ${size * 8} bits for key from ${source ?? '/dev/urandom'}.`,
      `Writing corosync key to ${file}.`,
    ];
    return { printed: `${printed.join('\n')}\n` };
  },
  render: { text: () => '', xml: () => [] },
});

/** Read exactly `size` bytes, since the file may be an endless device. */
function readFrom(path: string, size: number): Buffer {
  const bytes = Buffer.alloc(size);
  const file = openSync(path, 'r');
  try {
    for (let at = 0; at < size; ) {
      const read = readSync(file, bytes, at, size - at, null);
      if (read === 0) throw Object.assign(new Error('too short'), { code: 'ENODATA', path });
      at += read;
    }
  } finally {
    closeSync(file);
  }
  return bytes;
}
