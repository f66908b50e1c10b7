import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { clusterOptions } from '../../cib/view/view.js';
import { PREVIOUS_DC_BUILD } from '../os/previous-release.js';

/** Whether the DC has this release, and so makes reprobes and spares the dependants of a deletion. */
export const hasCurrentDc = ({ safeguards, run, cib }: Cluster): boolean =>
  (safeguards || run.recordsDestinations === true) &&
  !clusterOptions(cib).usual('dc-version')?.endsWith(PREVIOUS_DC_BUILD);
