import { CibError } from '../../../cib/result/error.js';
import { commonVersion } from '../../os/versions.js';
import { fullStopAdvice, isUpgradable, type NodeBuild, type NodeSurvey, notUpgradable } from './builds.js';

const names = (nodes: readonly NodeSurvey[]): string[] => nodes.map(({ node }) => node);
const isDown = ({ running, isActive }: NodeSurvey): boolean => running.length === 0 || !isActive;

/** @throws CibError `ENOTSUP` if any node runs a build, or is to run one, that is too old to share a cluster with ours */
export function checkUpgradable(nodes: readonly NodeSurvey[], target: NodeBuild): void {
  for (const { node, running } of nodes) {
    const old = running.find((build) => !isUpgradable(build));
    if (old) throw notUpgradable(`${node} runs ${old.id}`, old);
  }
  if (!isUpgradable(target)) throw notUpgradable(`The target is ${target.id}`);
}

/** @throws CibError `EINVAL` unless the nodes have the same build installed */
export function installedBuild(nodes: readonly NodeSurvey[]): NodeBuild {
  const [first] = nodes;
  if (first && nodes.every(({ installed }) => installed.id === first.installed.id)) return first.installed;
  const details = nodes.map(({ node, installed }) => `${node}: ${installed.id}`);
  throw new CibError(
    'EINVAL',
    'The nodes have different builds installed; install the same package on each',
    {},
    details,
  );
}

/**
 * The groups of nodes to restart, in order: the nodes that an interrupted run has left stopped, then one at a time.
 * @throws CibError if the restart would not be safe
 */
export function planRestarts(nodes: readonly NodeSurvey[], selected: readonly string[], target: NodeBuild): string[][] {
  const outdated = nodes.filter((node) => isDown(node) || node.running.some(({ id }) => id !== target.id));
  const due = outdated.filter(({ node }) => selected.includes(node));
  const newer = due.find(({ running }) => running.some(({ format }) => format > target.format));
  if (newer)
    throw new CibError(
      'ENOTSUP',
      `${newer.node} stores its CIB in a format that ${target.id} cannot read; restore a backup instead`,
    );
  const builds = [target, ...nodes.flatMap(({ running }) => running)];
  if (commonVersion(builds.map(({ protocol }) => protocol)) === undefined)
    throw new CibError('ENOTSUP', `The running builds have no protocol version in common with ${target.id}`, {}, [
      fullStopAdvice(builds[1]),
    ]);
  const together = outdated.filter(isDown);
  const omitted = names(together.filter((node) => !due.includes(node))).join(', ');
  if (omitted !== '') throw new CibError('EINVAL', `These nodes are stopped and must be included: ${omitted}`);
  const singly = due.filter((node) => !together.includes(node)).map(({ node }) => [node]);
  return together.length === 0 ? singly : [names(together), ...singly];
}
