/** The differences that docs/differences.md lists under "Fencing". */
import type { DeviceCase } from './devices.js';

/** Rewrites what Pacemaker's agents recorded to what ours must record. */
export function asDocumented(facts: readonly string[], device: DeviceCase | undefined): readonly string[] {
  const { plug, port, pcmk_host_argument: argument } = device?.parameters ?? {};
  const hasOnlyPlug = device?.agent === 'fence_both' && plug !== undefined && (port ?? argument) === undefined;
  return hasOnlyPlug ? facts.map((fact) => fact.replace(/\|port=[^|]*/, '')) : facts;
}
