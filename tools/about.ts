import { METRONOME_VERSION } from '../cib/document/product.js';
import { BUILD } from '../daemon/host/build.js';

const USAGE = `Usage: metronome COMMAND [ARGUMENT...]
       metronome --version

Runs a command of the cluster stack, such as crm, pcs, crm_mon or cibadmin.
Each is also installed under its own name. Start with 'crm help'.
`;

/** `metronome` without a command. @returns the exit status */
export function runAbout(option: string): number {
  const version = `metronome ${METRONOME_VERSION} (commit ${BUILD.commit})\nBuild: ${BUILD.id}\n`;
  (option === '' ? process.stderr : process.stdout).write(option === '--version' ? version : USAGE);
  return option === '' ? 64 : 0;
}
