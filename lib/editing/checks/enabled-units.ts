/** A unit that systemd starts at boot runs beside the cluster's copy on every node that reboots. */
import { isHeld, withoutHolds } from '../../../cib/merge/holds.js';
import { groupBy } from '../../../cib/order/lists.js';
import { configuredPrimitives, type ResourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { liveSource } from '../../clients/cib/client.js';
import { labRestriction } from '../../os/lab.js';
import { asWarning, type CheckFinding, findingOn } from './finding.js';
import type { Scope } from './scope.js';

const TIMEOUT_MS = 3000;

interface Service {
  readonly id: string;
  /** As the resource spells it. */
  readonly name: string;
  readonly isCloned: boolean;
  readonly mayStart: boolean;
}

const isDisabled = ({ meta, parent }: ResourceView): boolean =>
  meta.usual('target-role')?.toLowerCase() === 'stopped' || (parent?.isClone === true && isDisabled(parent));

/** A hold does not disable a resource. Otherwise its release would be refused, and a restart would end stopped. */
const servicesIn = (cib: Element): Service[] =>
  configuredPrimitives(withoutHolds(cib, isHeld)).flatMap((resource) => {
    const { id, agent, top } = resource;
    if (!agent || !/^(?:systemd|service|lsb)$/.test(agent.standard) || top.isBundle) return [];
    return { id, name: agent.type, isCloned: top.isClone, mayStart: !isDisabled(resource) };
  });

/**
 * A script may create a resource disabled, or unclone it, in order to clone it with its next command.
 * @param earlier the resources of the same unit before the change
 */
function levelFor({ isCloned, mayStart }: Service, earlier: readonly Service[]): 'error' | 'warning' | undefined {
  const single = earlier.filter((each) => !each.isCloned);
  if (isCloned || single.some((each) => each.mayStart || !mayStart)) return undefined;
  return mayStart && !earlier.some((each) => each.mayStart) ? 'error' : 'warning';
}

export async function enabledUnits({ workspace, client, settings: { env } }: Scope): Promise<CheckFinding[]> {
  const services = liveSource(client) && !labRestriction(env, 'systemctl') ? servicesIn(workspace.cib) : [];
  if (services.every(({ isCloned }) => isCloned)) return [];
  const [{ unitName }, { unitState }, { runOnNode }] = await Promise.all([
    import('../../agents/list.js'),
    import('../../agents/boot.js'),
    import('../../os/processes/node-program.js'),
  ]);
  const systemctl = async (args: readonly string[]): Promise<string> =>
    (await runOnNode('systemctl', args, { env, timeout: TIMEOUT_MS })).stdout;
  const earlier = groupBy(servicesIn(workspace.base), ({ name }) => unitName(name));
  const findings: CheckFinding[] = [];
  for (const service of services) {
    const { id, name } = service;
    const level = levelFor(service, earlier.get(unitName(name)) ?? []);
    const enabled = level && (await unitState(name, systemctl)).enabled;
    if (!enabled) continue;
    const remedy = enabled.disable ? `run \`systemctl ${enabled.disable.join(' ')}\`` : 'disable it in its generator';
    const problem = `${enabled.unit} is enabled, so every boot would start a second copy: ${remedy} on each node, or clone the resource`;
    const found = { ...findingOn(id, 'unit-enabled', problem), object: id, word: name };
    findings.push(level === 'error' ? found : asWarning(found));
  }
  return findings;
}
