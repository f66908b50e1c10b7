/** Command lines for findings. Every word is quoted, since names come from the CIB. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { shellLine } from '../os/processes/shell-line.js';

export const crm = (...words: readonly string[]): string => shellLine(['crm', ...words]);

/** The commands of a fix. The prompt of crm does not know `&&`, so a person gets one on each line. */
export const commandsOf = (fix: string): string[] => fix.match(/(?<=^| && )(?:'[^']*'|\\'|(?! && ).)+/g) ?? [];

export const onNode = (node: string, ...argv: readonly string[]): string =>
  crm('cluster', 'run', shellLine(argv), node);

export const setProperty = (name: string, value: string): string => crm('configure', 'property', `${name}=${value}`);

export const setParameter = (resource: string, name: string, value: string): string =>
  crm('resource', 'param', resource, 'set', name, value);

export const setCorosync = (path: string, value: number): string =>
  [crm('corosync', 'set', path, String(value)), crm('corosync', 'push'), crm('corosync', 'reload')].join(' && ');

/** `fencing-SUFFIX` if that is configured, since it overrides `stonith-SUFFIX`, which set-up writes. */
export function fencingProperty({ cib }: Cluster, suffix: string): string {
  const configured = [...(cib.child('configuration')?.child('crm_config')?.walk() ?? [])];
  return configured.some((pair) => pair.get('name') === `fencing-${suffix}`)
    ? `fencing-${suffix}`
    : `stonith-${suffix}`;
}
