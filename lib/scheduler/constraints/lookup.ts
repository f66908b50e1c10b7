import { findResource } from '../../../cib/cluster/find.js';
import { type ClusterLog, configWarning, note } from '../../../cib/cluster/log.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Tag } from '../../../cib/cluster/model/constraint.js';
import { topResource } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { configuredRole } from '../../../cib/cluster/target-role.js';
import type { Element } from '../../../cib/xml/element.js';

/** Resolves an ID in a constraint. An instance's history ID resolves to its clone. */
export function constrained(cluster: Cluster, id: string | undefined): Resource | undefined {
  if (id === undefined) return undefined;
  const found = findResource(cluster, id);
  return found && found.id !== id ? topResource(found) : found;
}

/** Resolves a resource, template or tag. Logs a message and returns undefined if there is none. */
export function constrainedOrTag(cluster: Cluster, id: string | undefined): Resource | Tag | undefined {
  return constrained(cluster, id) ?? tagOf(cluster, id ?? '');
}

export const isTag = (found: Resource | Tag): found is Tag => 'members' in found;

function tagOf(cluster: Cluster, id: string): Tag | undefined {
  const tag = cluster.templates.get(id) ?? cluster.tags.get(id);
  if (!tag) {
    configWarning(cluster, SOURCE, `No resource, template, or tag named '${id}'`, {
      code: 'constraint-ignored',
      word: id,
    });
    return undefined;
  }
  if (tag.members.length > 0) return tag;
  const what = cluster.templates.has(id) ? 'derived from template' : 'tagged with';
  note(cluster, 'notice', SOURCE, `No resource is ${what} '${id}'`);
  return undefined;
}

const SOURCE = 'find_constraint_tag';

/** The role of a colocation or ticket constraint: `Role.unknown` for any role, undefined if invalid. */
export function constraintRole(journal: ClusterLog, text: string | undefined): Role | undefined {
  const role = configuredRole(journal, text);
  if (role === Role.unknown && text !== undefined) return undefined;
  return role === Role.started ? Role.unknown : role;
}

/** The role of a location constraint, or undefined if invalid. Started and Unpromoted mean any role. */
export function locationRole(journal: ClusterLog, text: string | undefined): Role | undefined {
  const role = configuredRole(journal, text);
  if (role === Role.unknown && text !== undefined) return undefined;
  return role === Role.started || role === Role.unpromoted ? Role.unknown : role;
}

/** Ids of the `resource_ref` elements of a set. */
export function membersOf(set: Element): (string | undefined)[] {
  return [...set.elements('resource_ref')].map(({ id }) => id);
}
