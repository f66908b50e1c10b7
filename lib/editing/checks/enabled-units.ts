/** A unit that systemd starts at boot runs beside the cluster's copy on every node that reboots. */
import { configuredPrimitives } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { liveSource } from '../../clients/cib/client.js';
import type { Environment } from '../../os/environment.js';
import { labRestriction } from '../../os/lab.js';
import { type CheckFinding, findingOn } from './finding.js';
import type { Scope } from './scope.js';

const TIMEOUT_MS = 3000;

/** The resources that are not cloned, by the name of their service. */
const servicesIn = (cib: Element): Map<string, string> =>
  new Map(
    configuredPrimitives(cib).flatMap(({ id, agent, top }) =>
      agent && /^(?:systemd|service|lsb)$/.test(agent.standard) && !top.isClone && !top.isBundle
        ? [[agent.type, id] as const]
        : [],
    ),
  );

async function isEnabled(unit: string, env: Environment): Promise<boolean> {
  const { startProgram } = await import('../../os/processes/program.js');
  const options = { env, timeout: TIMEOUT_MS, stdout: 'data' } as const;
  return (await startProgram('systemctl', ['is-enabled', '--', unit], options).ended).stdout.trim() === 'enabled';
}

export async function enabledUnits({ workspace, client, settings: { env } }: Scope): Promise<CheckFinding[]> {
  const services = liveSource(client) && !labRestriction(env, 'systemctl') ? servicesIn(workspace.cib) : undefined;
  if (!services?.size) return [];
  const { unitName } = await import('../../agents/list.js');
  const earlier = new Set([...servicesIn(workspace.base).keys()].map(unitName));
  const findings: CheckFinding[] = [];
  for (const [name, id] of services) {
    const unit = unitName(name);
    if (earlier.has(unit) || !(await isEnabled(unit, env))) continue;
    const problem = `${unit} is enabled, so every boot would start a second copy: run \`systemctl disable ${unit}\` on each node first`;
    findings.push({ ...findingOn(id, 'unit-enabled', problem), object: id, word: name });
  }
  return findings;
}
