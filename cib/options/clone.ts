import type { Option } from './option.js';

/** The meta-attributes that only a clone has. */
export const CLONE_OPTIONS: readonly Option[] = [
  { name: 'clone-max', type: 'nonnegative_integer', short: 'Number of instances' },
  { name: 'clone-node-max', type: 'nonnegative_integer', short: 'Most instances on one node' },
  { name: 'clone-min', type: 'nonnegative_integer', short: 'Instances that must run before dependent resources start' },
  { name: 'notify', type: 'boolean', short: 'Whether instances are notified of actions on the others' },
  { name: 'globally-unique', type: 'boolean', short: 'Whether each instance has an identity of its own' },
  { name: 'ordered', type: 'boolean', short: 'Whether instances start one after another' },
  {
    name: 'interleave',
    type: 'boolean',
    short: "Whether an instance waits only for its own node's instance of another clone",
  },
  { name: 'promotable', type: 'boolean', short: 'Whether instances can be promoted' },
  { name: 'promoted-max', type: 'nonnegative_integer', alias: 'master-max', short: 'Number of promoted instances' },
  {
    name: 'promoted-node-max',
    type: 'nonnegative_integer',
    alias: 'master-node-max',
    short: 'Most promoted instances on one node',
  },
];
