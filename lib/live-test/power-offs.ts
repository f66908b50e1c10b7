/**
 * When a fence device had switched a node off. The cluster confirms that only once Corosync has noticed the loss, which
 * can take most of the downtime.
 */
import { type Fact, pendingFencing } from '../history/incidents/evidence.js';
import { lineTime } from '../history/report/logs.js';
import type { Log } from '../history/timeline/report.js';

export interface PowerOff {
  readonly target: string;
  readonly at: number;
}

/** Only the node that ran the device logs this. */
const DEVICE_RESULT = /Operation '(?:off|reboot)' (?:\[\d+\] )?targeting (\S+) using \S+ returned 0\b/;

/** @param clocks how far each node's clock is ahead, in milliseconds */
export function powerOffsIn(
  logs: readonly Pick<Log, 'node' | 'lines'>[],
  clocks: ReadonlyMap<string, number>,
  now: Date,
): PowerOff[] {
  return logs.flatMap(({ node, lines }) =>
    lines.flatMap((line) => {
      const target = DEVICE_RESULT.exec(line)?.[1];
      const time = target && lineTime(line, now);
      return target && time ? { target, at: Math.round(time - (clocks.get(node) ?? 0)) } : [];
    }),
  );
}

/** Dates each successful fencing by the last of its devices. */
export function datedByDevice(facts: readonly Fact[], powerOffs: readonly PowerOff[]): Fact[] {
  return facts.map((fact) => {
    if (fact.kind !== 'fenced' || !fact.succeeded || fact.action === 'on' || !fact.delegate) return fact;
    const since = pendingFencing(facts, fact.target, fact.at)?.at ?? fact.at;
    const times = powerOffs.flatMap(({ target, at }) =>
      target === fact.target && since < at && at < fact.at ? at : [],
    );
    return times.length > 0 ? { ...fact, at: Math.max(...times) } : fact;
  });
}
