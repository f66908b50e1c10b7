import {
  isUnassigned,
  lacksTarget,
  missingTargetFix,
  missingTargetText,
  type TargetTraits,
} from '../../cib/cluster/fence-targets.js';
import { configuredPrimitives, type ResourceView } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { AgentCatalog } from '../agents/catalog.js';
import type { AgentMetadata } from '../agents/metadata.js';

const traitsIn = ({ parameters, actions }: AgentMetadata): TargetTraits => ({
  isAddressed: parameters.some(({ name }) => name === 'port_as_ip'),
  hasList: actions.some(({ name }) => name === 'list'),
});

/**
 * The fence devices that cannot select a target and have none, by their agents' metadata.
 * @param agents without it, or without an agent's metadata, only the well-known agents are recognised
 */
export async function untargetedDevices(
  cib: Element,
  agents?: Pick<AgentCatalog, 'metadata'>,
): Promise<ResourceView[]> {
  const found: ResourceView[] = [];
  for (const device of configuredPrimitives(cib).filter((each) => each.isFenceDevice && isUnassigned(cib, each))) {
    const metadata = device.agent && (await agents?.metadata(device.agent));
    if (lacksTarget(cib, device, metadata && traitsIn(metadata))) found.push(device);
  }
  return found;
}

/** One line for each such device, with its fix. */
export const untargetedLines = async (cib: Element, agents?: Pick<AgentCatalog, 'metadata'>): Promise<string[]> =>
  (await untargetedDevices(cib, agents)).map(({ id }) => `${missingTargetText(id)}. Run: ${missingTargetFix(id)}`);
