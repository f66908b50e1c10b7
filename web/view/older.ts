/** Reads the view of another cluster whose node runs 0.8.0. */
import { RENAMED_SERVICE_STATES } from '../../lib/os/previous-release.js';
import type { ServiceState } from '../../lib/services/states.js';
import type { ClusterView } from './view.js';

const RENAMED_STATES: Readonly<Record<string, ServiceState>> = RENAMED_SERVICE_STATES;

export function withCurrentStates(view: ClusterView): ClusterView {
  if (view.summary[0]?.format !== undefined) return view;
  return {
    ...view,
    resources: view.resources.map((row) => ({ ...row, state: RENAMED_STATES[row.state] ?? row.state })),
  };
}
