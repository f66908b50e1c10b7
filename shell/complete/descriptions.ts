/** Default descriptions for the completion menu. */

import { agentText } from '../../cib/view/agent.js';
import { resourceView } from '../../cib/view/view.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import type { Candidate } from '../grammar/expectation.js';

export const OPERATIONS: readonly Candidate[] = [
  { text: 'monitor', about: 'check the resource at an interval' },
  { text: 'start', about: 'start the resource' },
  { text: 'stop', about: 'stop the resource' },
  { text: 'promote', about: 'promote an instance' },
  { text: 'demote', about: 'demote an instance' },
  { text: 'notify', about: 'notify an instance of actions on its clone' },
  { text: 'reload', about: 'apply changed parameters without a restart' },
  { text: 'migrate_to', about: 'live migration, on the source node' },
  { text: 'migrate_from', about: 'live migration, on the target node' },
];

const WORDS: ReadonlyMap<string, string> = new Map([
  ['params', 'parameters for the agent'],
  ['meta', 'options for the cluster'],
  ['op', 'an operation'],
  ['operations', 'name the operations, or share those of another resource'],
  ['op_params', 'parameters for this operation only'],
  ['op_meta', 'options of this operation'],
  ['utilization', 'capacity that is provided or needed'],
  ['attributes', 'attributes as name=value'],
  ['rule', 'a condition on node attributes or the time'],
  ['inf:', 'mandatory'],
  ['-inf:', 'never'],
  ['advisory:', 'a score of 0'],
  ['Mandatory:', 'the second waits for the first, and restarts with it'],
  ['Optional:', 'ordered only if both act in one transition'],
  ['Serialize:', 'in any order, but never at the same time'],
  ['role=', 'only for instances in this role'],
  ['resource-discovery=', 'whether the resource is probed on the node'],
  ['symmetrical=', 'whether stops happen in reverse order'],
  ['loss-policy=', 'what happens when the ticket is revoked'],
  ['changed', 'only what was edited'],
  ['xml', 'as XML'],
  ['type:', 'objects of one kind'],
  ['tag:', 'objects with a tag'],
  ['related:', 'an object and its constraints, containers and tags'],
  ['force', 'proceed despite errors'],
  ['mine', 'keep my side of each conflict'],
  ['theirs', 'keep the other side of each conflict'],
  ['confirm', 'roll back unless confirmed in time'],
]);

/** An object is described by its kind or agent, a word of the syntax by its meaning. */
export function described(candidate: Candidate, workspace: Workspace | undefined): Candidate {
  if (candidate.about !== undefined) return candidate;
  const object = candidate.rank === 'keyword' ? undefined : workspace?.find(candidate.text);
  if (!object) {
    const about = WORDS.get(candidate.text);
    return about === undefined ? candidate : { ...candidate, about, rank: 'keyword' };
  }
  const { kind, element } = object;
  const { agent } = resourceView(element);
  const detail = element.get('description');
  const about = agent?.standard ? agentText(agent) : kind.name;
  return { ...candidate, about, ...(detail !== undefined && { detail }) };
}
