import { type ClusterLog, configError, warnDeprecated, warnOnce } from './log.js';
import { topResource } from './model/relations.js';
import type { Resource } from './model/resource.js';
import { parseRole, Role, roleName } from './model/role.js';

const SOURCE = 'get_target_role';

/**
 * `parseRole`, with a deprecation warning for a legacy name.
 * @param id of the element that has it
 */
export function configuredRole(logger: ClusterLog, text: string | undefined, id?: string): Role {
  const role = parseRole(text);
  const oldName = { master: 'Master', slave: 'Slave' }[text?.toLowerCase() ?? ''];
  if (oldName !== undefined) {
    const advice = `Support for the ${oldName} role is deprecated and will be removed in a future release. Use ${roleName(role)} instead.`;
    warnOnce(logger, 'pcmk_parse_role', oldName, advice, { id, word: text });
  }
  return role;
}

/** The role that target-role limits a resource to; undefined if it does not. */
export function targetRole(resource: Resource): Role | undefined {
  const { meta, cluster, id } = resource;
  const value = meta.get('target-role');
  if (value === undefined || value.toLowerCase() === 'started') return undefined;
  if (value.toLowerCase() === 'default') {
    const text =
      "Support for setting target-role to the explicit value 'default' is deprecated and will be removed in a future release (just leave it unset)";
    warnDeprecated(cluster, SOURCE, text, { id: resource.xml.id, word: value, option: 'target-role' });
    return undefined;
  }
  const role = configuredRole(cluster, value, resource.xml.id);
  if (role === Role.unknown) {
    configError(cluster, SOURCE, `Ignoring 'target-role' for ${id} because '${value}' is not valid`, {
      code: 'setting-ignored',
      id: resource.xml.id,
      word: value,
      option: 'target-role',
    });
    return undefined;
  }
  if (role <= Role.started) return role;
  if (topResource(resource).promotable) return role > Role.unpromoted ? undefined : role;
  const text = `Ignoring 'target-role' for ${id} because '${value}' only makes sense for promotable clones`;
  configError(cluster, SOURCE, text, {
    code: 'setting-ignored',
    id: resource.xml.id,
    word: value,
    option: 'target-role',
  });
  return undefined;
}

/** Whether target-role prevents a start or promotion. */
export function isDisabled(resource: Resource): boolean {
  const wanted = resource.meta.get('target-role');
  if (wanted === undefined) return false;
  const role = parseRole(wanted);
  return role === Role.stopped || (role === Role.unpromoted && topResource(resource).promotable);
}
