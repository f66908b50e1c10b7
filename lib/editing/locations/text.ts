import { banIds } from '../../../cib/references/relocation.js';
import type { Preference } from './constrain.js';

export const lifetimeLines = (constraint: Preference | undefined): string[] =>
  constraint?.until === undefined ? [] : [`Migration will take effect until: ${constraint.until}`];

const CRM_RESOURCE_WORDING = {
  creating: 'WARNING: Creating rsc_location constraint',
  removed: 'removed using the clear option or by editing the CIB with an appropriate tool',
};

/** The warning that goes with a ban. */
export function banLines(ban: Preference | undefined, { creating, removed } = CRM_RESOURCE_WORDING): string[] {
  if (!ban) return [];
  const { resource, node, promoted } = ban;
  return [
    ...lifetimeLines(ban),
    `${creating} '${banIds(resource, node).constraint}' with a score of -INFINITY for resource ${resource} on ${node}.`,
    `\tThis will prevent ${resource} from ${promoted ? 'being promoted' : 'running'} on ${node} until the constraint is ${removed}.`,
    `\tThis will be the case even if ${node} is the last node in the cluster`,
  ];
}
