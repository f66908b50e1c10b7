import type { OptionList } from './option.js';

/** Meta-attributes of a primitive resource, in the order in which they are listed. */
export const PRIMITIVE_META: OptionList = {
  agent: 'primitive-meta',
  short: 'Primitive meta-attributes',
  long: 'Meta-attributes that a primitive resource can have',
  options: [
    {
      name: 'priority',
      type: 'score',
      default: '0',
      short: 'Resource priority',
      long: 'When capacity is short, resources with a higher priority displace those with a lower one.',
    },
    {
      name: 'critical',
      type: 'boolean',
      default: 'true',
      short: 'Default of "influence" in colocation constraints',
      long: 'Applies to the colocations of this resource, including those implied by its group.',
    },
    {
      name: 'target-role',
      type: 'select',
      default: 'Started',
      values: ['Stopped', 'Started', 'Unpromoted', 'Promoted'],
      short: 'Desired role of the resource',
      long:
        '"Stopped" keeps it stopped. "Started" lets it start, and be promoted if it can be; "Promoted" means the ' +
        'same. "Unpromoted" lets it start, but keeps a promotable one from being promoted.',
    },
    {
      name: 'is-managed',
      type: 'boolean',
      default: 'true',
      short: 'Whether the cluster may start, stop, promote and demote the resource',
      long:
        'Recurring actions continue either way. Maintenance mode of the cluster (maintenance-mode), of the node or ' +
        'of the resource takes precedence over a value of true.',
    },
    {
      name: 'maintenance',
      type: 'boolean',
      default: 'false',
      short: 'Maintenance mode for the resource',
      long:
        'If true, nothing is started, stopped, promoted or demoted, and monitors pause, except those for the role ' +
        '"Stopped". Maintenance of the cluster (maintenance-mode) or of the node takes precedence over false.',
    },
    {
      name: 'resource-stickiness',
      type: 'score',
      short: 'Preference of the resource for its current node',
      long:
        'Added to the score of that node, so that the resource stays there even if it would be started elsewhere. ' +
        'Defaults to 1 for instances of a clone and 0 for all others.',
    },
    {
      name: 'requires',
      type: 'select',
      values: ['nothing', 'quorum', 'fencing', 'unfencing'],
      short: 'Prerequisite for starting the resource',
      long:
        '"nothing": it may always start. "quorum": the partition has quorum. "fencing": in addition, failed and ' +
        'unknown nodes have been fenced. "unfencing": in addition, the node it starts on has been unfenced. ' +
        'Defaults to "quorum" for fencing resources, otherwise "unfencing" if a device provides unfencing, ' +
        'otherwise "fencing" if fencing-enabled is true, otherwise "quorum".',
    },
    {
      name: 'migration-threshold',
      type: 'score',
      default: 'INFINITY',
      short: 'Fail count at which the resource is banned from a node',
      long:
        '0 disables the limit; INFINITY is only a very large number. It counts failures of operations whose ' +
        'on-fail is "restart", and failed starts only if start-failure-is-fatal is false.',
    },
    {
      name: 'failure-timeout',
      type: 'duration',
      default: '0',
      short: 'Time in seconds after which failures expire',
      long: 'The resource may then return to the node where it failed; 0 disables expiry.',
    },
    {
      name: 'multiple-active',
      type: 'select',
      default: 'stop_start',
      values: ['block', 'stop_only', 'stop_start', 'stop_unexpected'],
      short: 'Recovery policy for a resource that is unexpectedly active on multiple nodes',
      long:
        '"block" stops managing it. "stop_only" stops it everywhere. "stop_start" stops it everywhere, then starts ' +
        'it on one node. "stop_unexpected" stops it where it should not be; use this only if an extra instance ' +
        'cannot harm the expected one and its monitor would notice if it did. Resources ordered after it restart.',
    },
    {
      name: 'allow-migrate',
      type: 'boolean',
      short: 'Move the resource by live migration if possible',
      long: 'Defaults to true for ocf:pacemaker:remote and false for all others.',
    },
    {
      name: 'allow-unhealthy-nodes',
      type: 'boolean',
      default: 'false',
      short: 'Exempt the resource from node health bans',
    },
    {
      name: 'container-attribute-target',
      type: 'string',
      short: 'Node whose attributes apply to a containerized resource',
      long:
        `"host" selects the container's host; any other value selects the node itself (in a bundle, the bundle ` +
        'node). Usually set on a bundle, from which its primitive inherits it.',
    },
    {
      name: 'remote-node',
      type: 'string',
      short: 'Name of the guest node that this resource provides',
      long:
        'Makes the resource a guest node of this name. The guest has to start the Pacemaker Remote daemon when it ' +
        'boots. The name must differ from those of all resources and nodes.',
    },
    {
      name: 'remote-addr',
      type: 'string',
      short: 'With remote-node: address or host name of the guest',
      long: 'Its Pacemaker Remote daemon must accept connections there. Defaults to remote-node.',
    },
    {
      name: 'remote-port',
      type: 'port',
      default: '3121',
      short: 'With remote-node: port of the guest',
      long: 'Its Pacemaker Remote daemon has to listen on it.',
    },
    {
      name: 'remote-connect-timeout',
      type: 'timeout',
      default: '60s',
      short: 'With remote-node: timeout for connecting to the guest',
    },
    {
      name: 'remote-allow-migrate',
      type: 'boolean',
      default: 'true',
      short: "With remote-node: allow-migrate of the guest's implied connection resource",
    },
  ],
};
