import { CibError } from '../../../cib/result/error.js';
import { commonVersion, rangeText } from '../../os/versions.js';
import type { NodeBuild, NodeSurvey } from './builds.js';

const names = (nodes: readonly NodeSurvey[]): string[] => nodes.map(({ node }) => node);
const isDown = ({ running, isActive }: NodeSurvey): boolean => running.length === 0 || !isActive;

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
 * The groups of nodes to restart, in order: one node at a time if the builds have a protocol version in common,
 * otherwise all at once. Nodes that an interrupted run has left stopped come first.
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
  const isRolling = commonVersion(builds.map(({ protocol }) => protocol)) !== undefined;
  const together = isRolling ? outdated.filter(isDown) : outdated;
  const omitted = names(together.filter((node) => !due.includes(node))).join(', ');
  if (omitted !== '') {
    const reason = isRolling ? 'stopped' : `incompatible with protocol ${rangeText(target.protocol)}`;
    throw new CibError('EINVAL', `These nodes are ${reason} and must be included: ${omitted}`);
  }
  const singly = due.filter((node) => !together.includes(node)).map(({ node }) => [node]);
  return together.length === 0 ? singly : [names(together), ...singly];
}
