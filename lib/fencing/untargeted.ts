import {
  type TargetProblem,
  type TargetTraits,
  targetFix,
  targetProblem,
  targetProblemText,
} from '../../cib/cluster/fence-targets.js';
import { configuredPrimitives } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { AgentCatalog } from '../agents/catalog.js';
import type { AgentMetadata } from '../agents/metadata.js';

const traitsIn = ({ parameters, actions }: AgentMetadata): TargetTraits => ({
  isAddressed: parameters.some(({ name }) => name === 'port_as_ip'),
  hasList: actions.some(({ name }) => name === 'list'),
});

/**
 * The fence devices that cannot select a target and do not have exactly one, by their agents' metadata.
 * @param agents without it, or without an agent's metadata, only the well-known agents are recognised
 */
export async function untargetedDevices(
  cib: Element,
  agents?: Pick<AgentCatalog, 'metadata'>,
): Promise<TargetProblem[]> {
  const found: TargetProblem[] = [];
  const worstCase: TargetTraits = { isAddressed: true, hasList: false };
  for (const device of configuredPrimitives(cib).filter(({ isFenceDevice }) => isFenceDevice)) {
    // Reading metadata runs the agent.
    if (!targetProblem(cib, device, worstCase)) continue;
    const metadata = device.agent && (await agents?.metadata(device.agent));
    const problem = targetProblem(cib, device, metadata && traitsIn(metadata));
    if (problem) found.push(problem);
  }
  return found;
}

/** The problem with its fix. */
export const untargetedLine = (problem: TargetProblem): string =>
  `${targetProblemText(problem)}. Run: ${targetFix(problem.id)}`;
