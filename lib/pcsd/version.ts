import { METRONOME_VERSION } from '../../cib/document/product.js';

/** The version of pcs and pcsd whose interface metronome implements. */
export const PCS_VERSION = '0.12.3';

/** The output of `--version`. With `--full`, clients read the capability ids from the second line. */
export function versionText(isFull: boolean, capabilities: Readonly<Record<string, readonly string[]>>): string {
  if (!isFull) return `${PCS_VERSION}\n`;
  const ids = Object.values(capabilities).flat().sort();
  return `${PCS_VERSION}\n${ids.join(' ')}\nCompatible interface by metronome ${METRONOME_VERSION}\n`;
}
