/**
 * Why a resource is where it is. In: a cluster that was decided with a trace of scores. Out: plain data,
 * of what scores are made, what stands in the way, and the smallest change that would alter it.
 */

import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { CibError } from '../../../cib/result/error.js';
import { accountsOf } from './account.js';
import { chainOf } from './chain.js';
import { type Correction, crmCommand } from './correction.js';
import type { Explanation } from './explanation.js';
import { nodesAsked, obstaclesOf } from './obstacles.js';
import { findRemedy } from './remedy.js';
import { isUp, standingOf, subjectNamed } from './subject.js';
import { tieOf } from './tie.js';

export interface ExplainOptions {
  /** Look for the smallest change that would make it otherwise (the default): it costs some runs of the scheduler. */
  readonly remedy?: boolean;
  /** The front end's command for a correction; that of `crm` by default. */
  readonly commandOf?: (correction: Correction) => string;
  /** The same without the program name. If given, the remedy has `arguments`. */
  readonly argumentsOf?: (correction: Correction) => string;
}

/**
 * Why a resource is, or is not, on a node, or anywhere.
 * @param cluster decided with `RunOptions.explain`, which keeps where scores come from
 * @param node name of a node; undefined: wherever it is
 * @throws CibError `ENXIO` if there is no such resource or node
 */
export function explain(cluster: Cluster, resource: string, node?: string, options: ExplainOptions = {}): Explanation {
  const subject = subjectNamed(cluster, resource);
  if (!subject) throw new CibError('ENXIO', `resource ${resource} not found`);
  const nodes = nodesAsked(cluster, node);
  if (node !== undefined && nodes.length === 0) throw new CibError('ENXIO', `node ${node} not found`);
  const runs = isUp(subject, node);
  const all = accountsOf(subject, cluster.nodes);
  // Of a clone that is up, instances to spare have no node: nothing to be told
  const obstacles = obstaclesOf(subject).filter(({ kind }) => !runs || kind !== 'no-node');
  const findings = { subject, node, runs, accounts: relevant(all, node), obstacles };
  const isHealthy = runs && node === undefined && !obstacles.some(({ kind }) => kind === 'held');
  const isWanted = options.remedy !== false && !isHealthy && !passes(obstacles);
  const remedy = isWanted
    ? findRemedy(cluster, findings, options.commandOf ?? crmCommand, options.argumentsOf)
    : undefined;
  const tie = tieOf(subject, all);
  return {
    resource,
    kind: subject.resource.kind,
    ...(node !== undefined && { node }),
    runs,
    standings: subject.primitives.map(standingOf),
    nodes: all,
    ...(tie !== undefined && { tie }),
    obstacles,
    chain: chainOf(subject),
    ...(remedy && { remedy }),
  };
}

/** Whether all that stands in the way goes by itself. */
export const passes = (obstacles: Explanation['obstacles']): boolean =>
  obstacles.length > 0 && obstacles.every(({ kind }) => kind === 'joining');

/** The node asked about first: what speaks for others matters less. */
const relevant = <T extends { readonly node: string }>(accounts: readonly T[], node: string | undefined): T[] => [
  ...accounts.filter((each) => each.node === node),
  ...accounts.filter((each) => each.node !== node),
];
