import type { Clone } from '../../../../cib/cluster/model/resource.js';
import { createNotifications } from '../../actions/notify/create.js';
import { type GraphMethods, type Kind, kindOf } from '../kind.js';
import { actions } from './actions.js';
import { assignment } from './assignment.js';
import { orderings } from './orderings.js';

const graph: GraphMethods<Clone> = {
  addActions(clone, add) {
    createNotifications(clone);
    for (const instance of clone.children) kindOf(instance).addActions(instance, add);
    add(clone);
  },

  addMeta(clone, set) {
    const { unique, notify, cloneMax, cloneNodeMax, promotedMax, promotedNodeMax } = clone;
    set('CRM_meta_globally_unique', String(unique));
    set('CRM_meta_notify', String(notify));
    set('CRM_meta_clone_max', String(cloneMax));
    set('CRM_meta_clone_node_max', String(cloneNodeMax));
    if (!clone.promotable) return;
    // Older agents use the legacy `master` names.
    for (const name of ['promoted', 'master']) {
      set(`CRM_meta_${name}_max`, String(promotedMax));
      set(`CRM_meta_${name}_node_max`, String(promotedNodeMax));
    }
  },

  *listed(clone) {
    for (const instance of clone.children) yield* kindOf(instance).listed(instance);
  },
};

export const clone: Kind<Clone> = { ...assignment, ...actions, ...orderings, ...graph };
