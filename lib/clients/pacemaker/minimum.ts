import { isOlder } from '../../../cib/document/release.js';
import { CibError } from '../../../cib/result/error.js';

/** The first release with XML output from `crm_simulate`, and with the role names Promoted and Unpromoted. */
const MINIMUM_RELEASE = '2.1.0';

/** @throws CibError `ENOTSUP` if the version is known, and too old */
export function requireSupported(version: string | undefined, task: string): void {
  if (version === undefined || !isOlder(version, MINIMUM_RELEASE)) return;
  throw new CibError('ENOTSUP', `cannot ${task} with Pacemaker ${version}: ${MINIMUM_RELEASE} or later is required`);
}
