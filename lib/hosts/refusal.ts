import { CibError } from '../../cib/result/error.js';
import type { HostEngine } from './hosts.js';

/**
 * A forced operation only warns.
 * @throws CibError `EBUSY`
 */
export function refuseUnlessForced(
  { isForced, warn }: Pick<HostEngine, 'isForced' | 'warn'>,
  problem: string,
  remedy: string,
): void {
  if (!isForced) throw new CibError('EBUSY', `${problem}: ${remedy}, or put --force before the command`);
  warn(problem);
}
