import type { Bundle } from '../../../../cib/cluster/model/resource.js';
import { type GraphMethods, type Kind, kindOf } from '../kind.js';
import { actions } from './actions.js';
import { assignment } from './assignment.js';
import { orderings } from './orderings.js';

const graph: GraphMethods<Bundle> = {
  addActions({ child, replicas }, add) {
    if (child) kindOf(child).addActions(child, add);
    for (const { ip, container, remote } of replicas) {
      for (const part of [ip, container, remote]) if (part) kindOf(part).addActions(part, add);
    }
  },

  addMeta() {},

  *listed({ replicas }) {
    for (const { ip, container, remote, child } of replicas) {
      for (const part of [ip, container, remote, child]) if (part) yield* kindOf(part).listed(part);
    }
  },
};

export const bundle: Kind<Bundle> = { ...assignment, ...actions, ...orderings, ...graph };
