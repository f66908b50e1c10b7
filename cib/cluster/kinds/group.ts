import { booleanValue } from '../../options/boolean.js';
import { configError, warnOnce } from '../log.js';
import type { Group } from '../model/resource.js';
import { BlankResource } from '../resource-base.js';
import type { KindReader } from './kind.js';

class GroupResource extends BlankResource implements Group {
  readonly kind = 'group';
  ordered = true;
  colocated = true;
  detached: Group['detached'] = [];
}

export const groupReader: KindReader<Group> = {
  create: (fields) => new GroupResource(fields),

  unpack(group, build) {
    group.ordered = legacyFlag(group, 'ordered');
    group.colocated = legacyFlag(group, 'collocated');
    const instance = group.meta.get('clone');
    for (const element of group.xml.elements('primitive')) {
      const member = build(element, group, instance);
      if (member) group.children.push(member);
    }
    if (group.children.length > 0) return true;
    configError(group.cluster, 'group_unpack', `Group ${group.id} has no members`, { code: 'resource-ignored' });
    return false;
  },
};

/** Reads a deprecated group option, which defaults to true. */
function legacyFlag({ meta, cluster }: Group, name: string): boolean {
  if (booleanValue(meta.get(name)) !== false) return true;
  const text = `Support for the '${name}' group meta-attribute is deprecated and will be removed in a future release (use a resource set instead)`;
  warnOnce(cluster, 'set_group_flag', `group ${name}`, text, { word: name });
  return false;
}
