/** The differences that docs/differences.md lists for fence and alert agents. */
import type { DeviceCase } from './devices.js';

/** Results in `CRM_alert_desc`, in the words of Pacemaker 2.1 and 3. */
const RESULTS: Readonly<Record<string, string>> = { ok: 'OK', error: 'Error occurred' };

const reworded = (fact: string): string => fact.replace(/(?<=_desc=).*/, (text) => RESULTS[text] ?? text);

/** Rewrites what Pacemaker's agents recorded to what ours must record. */
export function asDocumented(facts: readonly string[], device: DeviceCase | undefined): readonly string[] {
  const { plug, port, pcmk_host_argument: argument } = device?.parameters ?? {};
  const hasOnlyPlug = device?.agent === 'fence_both' && plug !== undefined && (port ?? argument) === undefined;
  return facts.map((fact) => (hasOnlyPlug ? fact.replace(/\|port=[^|]*/, '') : reworded(fact)));
}

/** Pacemaker repeats the alerts of unchanged attributes if the node that leaves was their writer. */
export const withoutRepeatedAlerts = (facts: readonly string[]): readonly string[] =>
  facts.filter((fact) => !/^alert \w+ \w+ attribute node1 /.test(fact));
