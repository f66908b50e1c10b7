import { CibError } from '../../cib/result/error.js';
import type { HealthFinding } from '../../lib/health/codes.js';
import type { PcsdHost } from '../../lib/pcsd/host.js';

/**
 * The findings of `crm cluster health`. Runs in a child process, so that the scheduler does not block pcsd.
 * @param user whose ACLs apply; undefined for this process's own rights
 */
export async function healthOf(
  host: PcsdHost,
  user: string | undefined,
  scope: 'cib' | 'nodes',
): Promise<HealthFinding[]> {
  const args = ['-o', 'json', 'cluster', 'health', ...(scope === 'cib' ? ['--cib-only'] : [])];
  const { stdout = '', output } = await host.run('crm', args, user === undefined ? {} : { user });
  const { result } = (stdout.startsWith('{') ? JSON.parse(stdout) : {}) as { result?: HealthFinding[] };
  if (!result) throw new CibError('EIO', `The health check failed: ${output.trim()}`);
  return result;
}
