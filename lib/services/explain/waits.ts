import { withoutInstance } from '../../../cib/cluster/find.js';
import type { Action } from '../../../cib/cluster/model/action.js';
import type { Wait } from '../../../cib/cluster/waits/wait.js';
import { type WaitOptions, waitsOf } from '../../../cib/cluster/waits/waits.js';
import type { Subject } from './subject.js';

/** The cluster's waits that hold up a resource. */
export function waitsFor({ resource, primitives }: Subject, options: WaitOptions): Wait[] {
  const all = waitsOf(resource.cluster, options);
  const ids = new Set<string | undefined>(primitives.map(({ id }) => withoutInstance(id)));
  const own = all.filter((wait) => ids.has(wait.resource));
  const wanted = primitives.flatMap(({ actions, activeNodes }) =>
    // An unrunnable start stays optional.
    actions.filter(({ task, optional, runnable, node }) =>
      optional ? task === 'start' && !runnable && node && !activeNodes.includes(node) : task !== 'monitor',
    ),
  );
  if (wanted.length === 0) return [...all.filter(({ kind }) => kind === 'election'), ...own];
  const inputs = withInputs(wanted);
  const isQueued = own.length === 0 && wanted.some(({ runnable }) => runnable);
  const isInput = ({ resource: id, node }: Wait): boolean =>
    inputs.some(
      (action) => action.node?.name === node && (id === undefined || id === withoutInstance(action.resource?.id ?? '')),
    );
  // Without an ordering, an action still waits for a free slot or a tied operation, and on Pacemaker for any.
  const waitsForAny = isQueued && !all.some((wait) => wait.node !== undefined && isInput(wait));
  return all.filter((wait) => {
    switch (wait.kind) {
      // An obstacle describes it.
      case 'peer':
        return false;
      case 'provisional':
        return false;
      case 'election':
      case 'quorum':
        return true;
      case 'hold':
        return own.includes(wait);
      case 'operation':
        return own.length > 0 ? own.includes(wait) : waitsForAny || isInput(wait);
      case 'fencing':
      case 'unfencing':
        return waitsForAny || isInput(wait);
      case 'join':
      case 'corosync-only':
        return wanted.some(({ runnable }) => !runnable) && isInput(wait);
      default:
        return isQueued;
    }
  });
}

function withInputs(actions: readonly Action[]): Action[] {
  const found = new Set(actions);
  for (const { before } of found)
    for (const { action } of before) if (!action.optional || !action.runnable) found.add(action);
  return [...found];
}
