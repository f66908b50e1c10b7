import { CibError } from '../../cib/result/error.js';
import { unplannedFirst } from '../../lib/history/incidents/format.js';
import type { Incident } from '../../lib/history/incidents/incident.js';
import type { PcsdHost } from '../../lib/pcsd/host.js';

export interface IncidentList {
  /** Unplanned outages first, then planned changes; each newest first. */
  readonly incidents: readonly Incident[];
  readonly warnings: readonly string[];
}

const DEFAULT_COUNT = 20;
const MAX_COUNT = 1000;

interface Queue {
  last: Promise<unknown>;
  /** The runs that have not begun, by their count. */
  readonly waiting: Map<number, Promise<IncidentList>>;
}

const queues = new WeakMap<PcsdHost, Queue>();

/**
 * Runs `crm history incidents` with pcsd's privileges, in a child process so that the scheduler does not block pcsd.
 * Runs take turns, because they use the same cache directory. Requests share a run only until it begins, since it would
 * miss what has happened later.
 * @param wanted how many of the newest
 */
export function incidentsOf(host: PcsdHost, wanted: number): Promise<IncidentList> {
  const count = Number.isInteger(wanted) && wanted > 0 ? Math.min(wanted, MAX_COUNT) : DEFAULT_COUNT;
  const queue: Queue = queues.get(host) ?? { last: Promise.resolve(), waiting: new Map() };
  queues.set(host, queue);
  const shared = queue.waiting.get(count);
  if (shared) return shared;
  const list = queue.last.then(() => {
    queue.waiting.delete(count);
    return collect(host, count);
  });
  queue.waiting.set(count, list);
  queue.last = Promise.allSettled([list]);
  return list;
}

interface CrmOutput {
  readonly result?: Incident[];
  readonly messages?: readonly { readonly level: string; readonly text: string }[];
}

async function collect(host: PcsdHost, count: number): Promise<IncidentList> {
  const { stdout = '', output } = await host.run('crm', [
    '-o',
    'json',
    'history',
    'incidents',
    '--count',
    String(count),
  ]);
  const { result, messages = [] } = (stdout.startsWith('{') ? JSON.parse(stdout) : {}) as CrmOutput;
  if (!result) throw new CibError('EIO', `Could not collect the logs: ${output.trim()}`);
  const warnings = messages.filter(({ level }) => level === 'warning').map(({ text }) => text);
  return { incidents: unplannedFirst(result.toReversed()), warnings };
}
