import { CibError } from '../../cib/result/error.js';
import { commonVersion, PROTOCOL_VERSIONS, rangeText, type VersionRange } from '../os/versions.js';

/**
 * A client offers its protocol versions in the id of its hello frame, on local sockets and on the link to a remote
 * node alike.
 */
export const helloId = ({ min, max }: VersionRange = PROTOCOL_VERSIONS): number => min * 0x1_0000 + max;

/**
 * @returns the version of the connection
 * @throws CibError `EPROTONOSUPPORT`
 */
export function acceptHello(id: number): number {
  const offered = { min: id >>> 16, max: id & 0xffff };
  const version = commonVersion([offered, PROTOCOL_VERSIONS]);
  if (version !== undefined) return version;
  const problem = `protocol version mismatch: daemon ${rangeText(PROTOCOL_VERSIONS)}, client ${rangeText(offered)}`;
  throw new CibError('EPROTONOSUPPORT', `${problem}; see 'crm cluster upgrade --status'`);
}
