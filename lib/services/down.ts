/** Which services are down. The prompt, `get services`, receipts, health and the web UI all take that from here. */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { type Account, accountOf } from './account.js';

export interface DownService {
  /** The top-level resource. */
  readonly id: string;
  /** Its primitives that should run, or should have a promoted instance, and do not. */
  readonly missing: readonly string[];
}

/** A clone that only has fewer instances lacks nothing, and a partition without quorum cannot know what is missing. */
export const missingIn = ({ state, down, unpromoted }: Account): string[] =>
  state === 'unknown' ? [] : [...down, ...unpromoted];

/** @param cluster present or predicted, with its constraints unpacked */
export const downServices = (cluster: Cluster): DownService[] =>
  cluster.resources.flatMap((top) => {
    const missing = missingIn(accountOf([top]));
    return missing.length > 0 ? { id: top.id, missing } : [];
  });
