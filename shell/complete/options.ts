import { CLUSTER_OPTIONS } from '../../cib/options/cluster.js';
import { FENCING_PARAMETERS } from '../../cib/options/fencing.js';
import type { Option } from '../../cib/options/option.js';
import { PRIMITIVE_META } from '../../cib/options/primitive.js';
import type { Word } from '../grammar/words.js';

const own = (name: string, short: string, values?: readonly string[]): Option => ({
  name,
  short,
  type: values ? 'select' : 'string',
  ...(values ? { values } : {}),
});

const OPERATION: readonly Option[] = [
  own('interval', 'interval of a recurring operation; 0 runs it once'),
  own('timeout', 'operation timeout'),
  own('start-delay', 'delay before the first run'),
  own('on-fail', 'recovery action on failure', [
    'ignore',
    'block',
    'demote',
    'stop',
    'restart',
    'fence',
    'standby',
    'restart-container',
  ]),
  own('role', 'role to which the operation applies', ['Started', 'Stopped', 'Promoted', 'Unpromoted']),
  own('enabled', 'whether the operation is enabled', ['true', 'false']),
  own('record-pending', 'record the operation while it is pending', ['true', 'false']),
];
const NODE: readonly Option[] = [
  own('standby', 'standby mode', ['on', 'off']),
  own('maintenance', 'maintenance mode', ['true', 'false']),
];
const CLONE_KINDS: readonly (string | undefined)[] = ['clone', 'ms', 'master'];
const CLONE: readonly Option[] = [
  own('clone-max', 'maximum number of instances'),
  own('clone-node-max', 'maximum instances per node'),
  own('clone-min', 'minimum running instances before dependent resources start'),
  own('notify', 'send notifications to the instances', ['true', 'false']),
  own('globally-unique', 'instances are unique instead of anonymous', ['true', 'false']),
  own('ordered', 'start instances sequentially', ['true', 'false']),
  own('interleave', 'order only against instances on the same node', ['true', 'false']),
  own('promotable', 'instances can be promoted', ['true', 'false']),
  own('promoted-max', 'maximum number of promoted instances'),
  own('promoted-node-max', 'maximum promoted instances per node'),
];
const ALERT: readonly Option[] = [
  own('enabled', 'whether the alert is sent', ['true', 'false']),
  own('timeout', 'timeout of the alert agent'),
  own('timestamp-format', 'format of the time that the agent gets'),
];

const CONTAINER: readonly Option[] = [
  own('image', 'container image'),
  own('replicas', 'number of replicas'),
  own('replicas-per-host', 'maximum replicas per node'),
  own('promoted-max', 'maximum number of promoted instances'),
  own('network', 'network option for the container engine'),
  own('options', 'extra options for the container engine'),
  own('run-command', 'command to run in the container'),
];
const NETWORK: readonly Option[] = [
  own('ip-range-start', 'first IP address of the range assigned to replicas'),
  own('host-netmask', 'CIDR prefix length of the replica addresses'),
  own('host-interface', 'host interface for the replica addresses'),
  own('control-port', 'Pacemaker Remote port in the container'),
  own('add-host', 'add the replica addresses to /etc/hosts in each container', ['true', 'false']),
];
const PORT_MAPPING: readonly Option[] = [
  own('id', 'name of the mapping'),
  own('port', 'port on the node'),
  own('internal-port', 'port in the container'),
  own('range', 'port range, first-last'),
];
const STORAGE_MAPPING: readonly Option[] = [
  own('id', 'name of the mapping'),
  own('source-dir', 'directory on the node'),
  own('source-dir-root', 'host directory with one subdirectory per replica'),
  own('target-dir', 'mount point in the container'),
  own('options', 'mount options'),
];

/**
 * Options that a set of attributes may hold, as far as they are known.
 * @param words of the command, which say what the set belongs to
 * @param kind of the object that has the set
 */
export function optionsFor(set: string, words: readonly Word[], kind: string | undefined): readonly Option[] {
  switch (set) {
    case 'property':
      return CLUSTER_OPTIONS.options.filter(({ generated }) => !generated);
    case 'op':
    case 'op_defaults':
      return OPERATION;
    case 'rsc_defaults':
      return PRIMITIVE_META.options;
    case 'meta_attributes':
      if (words.findLast(({ text }) => text === 'meta' || text === 'op_meta')?.text === 'op_meta') return OPERATION;
      if (kind === 'alert') return ALERT;
      return CLONE_KINDS.includes(kind) ? [...PRIMITIVE_META.options, ...CLONE] : PRIMITIVE_META.options;
    case 'instance_attributes':
      if (words[0]?.text === 'node') return NODE;
      return words.some(({ text }) => /^(stonith:|fence_)/.test(text)) ? FENCING_PARAMETERS.options : [];
    case 'docker':
    case 'podman':
    case 'rkt':
      return CONTAINER;
    case 'network':
      return [...NETWORK, ...PORT_MAPPING];
    case 'storage':
      return STORAGE_MAPPING;
    default:
      return [];
  }
}
