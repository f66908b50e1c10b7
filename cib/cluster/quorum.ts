import type { Cluster } from './model/cluster.js';

/** With `no-quorum-policy=ignore`, a partition acts as if it had quorum. */
export const lacksQuorum = ({ quorate, options }: Cluster): boolean => !quorate && options.noQuorumPolicy !== 'ignore';
