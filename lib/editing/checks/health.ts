import { optionValue } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { ALLOW_UNHEALTHY, exposedAgents } from '../../scheduler/health-agents.js';
import { type CheckFinding, findingOn } from './finding.js';

/** An explicit `allow-unhealthy-nodes=false` is taken as intended. */
export const healthFindings = (cib: Element, now: number): CheckFinding[] =>
  exposedAgents(cib).flatMap(({ resource: { id, top }, attribute, isMisplaced }) => {
    const strategy = optionValue(cib, 'node-health-strategy', now)?.toLowerCase() ?? 'none';
    if (!isMisplaced && (strategy === 'none' || top.meta.definitions(ALLOW_UNHEALTHY).length > 0)) return [];
    const problem = isMisplaced
      ? `${ALLOW_UNHEALTHY} has no effect inside ${top.kind} ${top.id}, so an unhealthy node stops this resource`
      : `an unhealthy node stops this health agent, so nothing resets ${attribute} when the node recovers`;
    const remedy = `set the meta attribute ${ALLOW_UNHEALTHY}=true on ${top.id}`;
    return { ...findingOn(id, 'health-agent-stops', `${problem}: ${remedy}`), object: id };
  });
