/** The TLS settings in pcsd's environment file. */
import { constants } from 'node:crypto';
import { createSecureContext, type SecureContextOptions } from 'node:tls';
import type { Environment } from '../../lib/os/environment.js';

export const DEFAULT_TLS: SecureContextOptions = { minVersion: 'TLSv1.2' };

/** The options of `PCSD_SSL_OPTIONS`, by their names in Python's `ssl` module. Those without settings always apply. */
const OPTIONS = new Map<string, SecureContextOptions>([
  ['OP_NO_TLSv1_2', { minVersion: 'TLSv1.3' }],
  ['OP_NO_TLSv1_3', { maxVersion: 'TLSv1.2' }],
  ['OP_CIPHER_SERVER_PREFERENCE', { honorCipherOrder: true }],
  ['OP_NO_RENEGOTIATION', { secureOptions: constants.SSL_OP_NO_RENEGOTIATION }],
  ...['NO_SSLv2', 'NO_SSLv3', 'NO_TLSv1', 'NO_TLSv1_1', 'NO_COMPRESSION', 'SINGLE_DH_USE', 'SINGLE_ECDH_USE'].map(
    (name) => [`OP_${name}`, {}] as const,
  ),
]);

/**
 * Without pcsd the host cannot be managed, so a setting that the TLS library lacks does not stop it. It then serves only
 * TLS 1.3, to which the cipher list and the options of older versions do not apply.
 */
export function tlsSettings(env: Environment, warn: (text: string) => void): SecureContextOptions {
  const settings = { ...DEFAULT_TLS };
  const unsupported: string[] = [];
  for (const name of env['PCSD_SSL_OPTIONS']?.match(/[^,\s]+/g) ?? []) {
    if (!OPTIONS.has(name)) unsupported.push(`option '${name}' in PCSD_SSL_OPTIONS`);
    Object.assign(settings, OPTIONS.get(name));
  }
  const ciphers = env['PCSD_SSL_CIPHERS'];
  if (ciphers && !isCipherList(ciphers))
    unsupported.push(`PCSD_SSL_CIPHERS '${ciphers}' (expected cipher names, separated by colons)`);
  if (unsupported.length === 0) return { ...settings, ...(ciphers && { ciphers }) };
  warn(`Serving only TLS 1.3, because of the unsupported ${unsupported.join(' and ')}`);
  return { minVersion: 'TLSv1.3' };
}

function isCipherList(ciphers: string): boolean {
  try {
    createSecureContext({ ciphers });
    return true;
  } catch {
    return false;
  }
}
