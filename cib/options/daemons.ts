/** The options that each daemon lists in its metadata. */
import { CLUSTER_OPTIONS } from './cluster.js';
import { FENCING_PARAMETERS } from './fencing.js';
import type { Option, OptionList } from './option.js';

const BASED_OPTIONS: readonly string[] = ['enable-acl', 'cluster-ipc-limit'];
const CONTROLD_OPTIONS: readonly string[] = [
  'dc-version',
  'cluster-infrastructure',
  'cluster-name',
  'dc-deadtime',
  'cluster-recheck-interval',
  'election-timeout',
  'shutdown-escalation',
  'join-integration-timeout',
  'join-finalization-timeout',
  'transition-delay',
  'fencing-reaction',
  'fencing-watchdog-timeout',
  'fencing-max-attempts',
  'load-threshold',
  'node-action-limit',
];

const clusterOptions = (keep: (name: string) => boolean): readonly Option[] =>
  CLUSTER_OPTIONS.options.filter(({ name }) => keep(name));

export const DAEMON_OPTIONS: Readonly<Record<string, () => OptionList>> = {
  'pacemaker-based': () => ({
    agent: 'pacemaker-based',
    short: 'Options of the CIB manager',
    long: 'Cluster options that apply to the Cluster Information Base (CIB) manager',
    options: clusterOptions((name) => BASED_OPTIONS.includes(name)),
  }),
  'pacemaker-controld': () => ({
    agent: 'pacemaker-controld',
    short: 'Options of the controller',
    long: 'Cluster options that apply to the controller',
    options: clusterOptions((name) => CONTROLD_OPTIONS.includes(name)),
  }),
  'pacemaker-fenced': () => ({ ...FENCING_PARAMETERS, agent: 'pacemaker-fenced' }),
  'pacemaker-schedulerd': () => ({
    agent: 'pacemaker-schedulerd',
    short: 'Options of the scheduler',
    long: 'Cluster options that apply to the scheduler',
    options: clusterOptions((name) => !BASED_OPTIONS.includes(name) && !CONTROLD_OPTIONS.includes(name)),
  }),
};
