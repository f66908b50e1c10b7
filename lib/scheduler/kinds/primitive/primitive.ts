import type { Primitive, Resource } from '../../../../cib/cluster/model/resource.js';
import type { GraphMethods, Kind } from '../kind.js';
import { actions } from './actions.js';
import { assignment } from './assignment.js';
import { orderings } from './orderings.js';

const graph: GraphMethods<Primitive> = {
  addActions: (primitive, add) => add(primitive),

  addMeta(primitive, set) {
    for (const [name, as] of FORWARDED_META) {
      const value = primitive.meta.get(name);
      if (value !== undefined) set(as, value);
    }
    // The resource or one of its parents may have a container; the outermost one counts
    for (let up: Resource | undefined = primitive; up; up = up.parent) {
      if (up.container) set('CRM_meta_container', up.container.id);
    }
  },

  *listed(primitive) {
    yield primitive;
  },
};

const FORWARDED_META = [
  ['clone', 'CRM_meta_clone'],
  ['remote-node', 'CRM_meta_remote_node'],
  ['external-ip', 'pcmk_external_ip'],
] as const;

export const primitive: Kind<Primitive> = { ...assignment, ...actions, ...orderings, ...graph };
