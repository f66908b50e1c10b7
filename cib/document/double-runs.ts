/** The DC's record that a resource has run on several nodes at once. Only a cleanup removes it. */
import type { Element } from '../xml/element.js';

/** A child of the status section, and of a transition graph that has found one. */
export const DOUBLE_RUN = 'double_run';
export const DOUBLE_RUNS = `/cib/status/${DOUBLE_RUN}`;

export interface DoubleRun {
  /** The primitive's id in the configuration. */
  readonly resource: string;
  /** Node names, separated by spaces. */
  readonly nodes: string;
  readonly role: 'active' | 'promoted';
}

export const readDoubleRun = (element: Element): DoubleRun => ({
  resource: element.get('resource') ?? '',
  nodes: element.get('nodes') ?? '',
  role: element.get('role') === 'promoted' ? 'promoted' : 'active',
});

export const doubleRunText = ({ resource, nodes, role }: DoubleRun): string => {
  const names = nodes.split(' ');
  return `${resource} was ${role} on ${names.length} nodes at once: ${names.join(', ')}`;
};

/** @param records of the status section */
export const doubleRunWarnings = (records: readonly Element[]): string[] =>
  records.flatMap((record) => [
    `${doubleRunText(readDoubleRun(record))} (found at ${record.get('time')})`,
    `Check its data, and then run: crm_resource --cleanup --resource ${record.get('resource')}`,
  ]);
