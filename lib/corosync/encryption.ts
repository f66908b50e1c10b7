/** Whether Corosync encrypts and authenticates its traffic. */
import { type Section, valuesAt } from './document.js';

/** The options of the `totem` section that decide it. */
const OPTIONS = ['transport', 'secauth', 'crypto_cipher', 'crypto_hash'] as const;
export type TotemValue = (option: (typeof OPTIONS)[number]) => string | undefined;

export const CIPHERS = ['aes256', 'aes192', 'aes128'];
export const HASHES = ['md5', 'sha1', 'sha256', 'sha384', 'sha512'];

export interface Encryption {
  readonly hasCipher: boolean;
  readonly hasHash: boolean;
}

/**
 * `secauth: on` enables both, and each `crypto_` option overrides its part. Only knet has either.
 *
 * Without any setting, the default build of Corosync 3.2 encrypts, and all other builds do not. A running Corosync does
 * not report its build, so that counts as no encryption.
 */
export function encryptionOf(totem: TotemValue): Encryption {
  const isEnabled = (value: string | undefined, known: readonly string[]): boolean =>
    (totem('transport') ?? 'knet') === 'knet' &&
    value !== 'none' &&
    (known.includes(value ?? '') || totem('secauth') === 'on');
  return { hasCipher: isEnabled(totem('crypto_cipher'), CIPHERS), hasHash: isEnabled(totem('crypto_hash'), HASHES) };
}

/** The values of a corosync.conf. Corosync uses the last value of a repeated option. */
export const totemIn =
  (root: Section): TotemValue =>
  (option) =>
    valuesAt(root, `totem.${option}`).at(-1);

/** The values of a running Corosync. */
export async function runningTotem(value: (key: string) => Promise<string | undefined>): Promise<TotemValue> {
  const values = await Promise.all(OPTIONS.map((option) => value(`totem.${option}`)));
  return (option) => values[OPTIONS.indexOf(option)];
}
