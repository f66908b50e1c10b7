import { CLUSTER_OPTIONS } from '../../cib/options/cluster.js';
import { FENCING_PARAMETERS } from '../../cib/options/fencing.js';
import type { Option } from '../../cib/options/option.js';
import { PRIMITIVE_META } from '../../cib/options/primitive.js';
import { ON_FAIL } from '../../lib/command/option-values.js';
import type { Word } from '../grammar/words.js';

const option = (name: string, short: string, values?: readonly string[]): Option => ({
  name,
  short,
  type: values ? 'select' : 'string',
  ...(values ? { values } : {}),
});

const OPERATION: readonly Option[] = [
  option('interval', 'interval of a recurring operation; 0 runs it once'),
  option('timeout', 'operation timeout'),
  option('start-delay', 'delay before the first run'),
  option('on-fail', 'recovery action on failure', ON_FAIL),
  option('role', 'role to which the operation applies', ['Started', 'Stopped', 'Promoted', 'Unpromoted']),
  option('enabled', 'whether the operation is enabled', ['true', 'false']),
  option('record-pending', 'record the operation while it is pending', ['true', 'false']),
];
const NODE: readonly Option[] = [
  option('standby', 'standby mode', ['on', 'off']),
  option('maintenance', 'maintenance mode', ['true', 'false']),
];
const CLONE_KINDS: readonly (string | undefined)[] = ['clone', 'ms', 'master'];
const CLONE: readonly Option[] = [
  option('clone-max', 'maximum number of instances'),
  option('clone-node-max', 'maximum instances per node'),
  option('clone-min', 'minimum running instances before dependent resources start'),
  option('notify', 'send notifications to the instances', ['true', 'false']),
  option('globally-unique', 'instances are unique instead of anonymous', ['true', 'false']),
  option('ordered', 'start instances sequentially', ['true', 'false']),
  option('interleave', 'order only against instances on the same node', ['true', 'false']),
  option('promotable', 'instances can be promoted', ['true', 'false']),
  option('promoted-max', 'maximum number of promoted instances'),
  option('promoted-node-max', 'maximum promoted instances per node'),
];
/** The meta attributes of resources and fence devices, and the options of operations. */
export const RESOURCE_OPTIONS = [...PRIMITIVE_META.options, ...CLONE, ...OPERATION, ...FENCING_PARAMETERS.options];

const ALERT: readonly Option[] = [
  option('enabled', 'whether the alert is sent', ['true', 'false']),
  option('timeout', 'timeout of the alert agent'),
  option('timestamp-format', 'format of the time that the agent gets'),
];

const CONTAINER: readonly Option[] = [
  option('image', 'container image'),
  option('replicas', 'number of replicas'),
  option('replicas-per-host', 'maximum replicas per node'),
  option('promoted-max', 'maximum number of promoted instances'),
  option('network', 'network option for the container engine'),
  option('options', 'extra options for the container engine'),
  option('run-command', 'command to run in the container'),
];
const NETWORK: readonly Option[] = [
  option('ip-range-start', 'first IP address of the range assigned to replicas'),
  option('host-netmask', 'CIDR prefix length of the replica addresses'),
  option('host-interface', 'host interface for the replica addresses'),
  option('control-port', 'Pacemaker Remote port in the container'),
  option('add-host', 'add the replica addresses to /etc/hosts in each container', ['true', 'false']),
];
const PORT_MAPPING: readonly Option[] = [
  option('id', 'name of the mapping'),
  option('port', 'port on the node'),
  option('internal-port', 'port in the container'),
  option('range', 'port range, first-last'),
];
const STORAGE_MAPPING: readonly Option[] = [
  option('id', 'name of the mapping'),
  option('source-dir', 'directory on the node'),
  option('source-dir-root', 'host directory with one subdirectory per replica'),
  option('target-dir', 'mount point in the container'),
  option('options', 'mount options'),
];

/**
 * The known options for a kind of attribute set.
 * @param words the command so far, which determines the set's owner
 * @param kind the owner's object type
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
