import { CibError } from '../../cib/result/error.js';
import { unplannedFirst } from '../../lib/history/incidents/format.js';
import type { Incident } from '../../lib/history/incidents/incident.js';
import type { PcsdHost } from '../../lib/pcsd/host.js';

export interface IncidentList {
  /** Unplanned outages first, then planned changes; each newest first. */
  readonly incidents: readonly Incident[];
  readonly warnings: readonly string[];
}

const MAX_INCIDENTS = 50;

const running = new WeakMap<PcsdHost, Promise<IncidentList>>();

/**
 * Runs `crm history incidents` with pcsd's privileges, in a child process so that the scheduler does not block pcsd.
 * Concurrent requests share one run, because all runs use the same cache directory.
 */
export function incidentsOf(host: PcsdHost): Promise<IncidentList> {
  const list = running.get(host) ?? collect(host).finally(() => running.delete(host));
  running.set(host, list);
  return list;
}

interface CrmOutput {
  readonly result?: Incident[];
  readonly messages?: readonly { readonly level: string; readonly text: string }[];
}

async function collect(host: PcsdHost): Promise<IncidentList> {
  const { stdout = '', output } = await host.run('crm', ['-o', 'json', 'history', 'incidents']);
  const { result, messages = [] } = (stdout.startsWith('{') ? JSON.parse(stdout) : {}) as CrmOutput;
  if (!result) throw new CibError('EIO', `Could not collect the logs: ${output.trim()}`);
  const warnings = messages.filter(({ level }) => level === 'warning').map(({ text }) => text);
  return { incidents: unplannedFirst(result.toReversed()).slice(0, MAX_INCIDENTS), warnings };
}
