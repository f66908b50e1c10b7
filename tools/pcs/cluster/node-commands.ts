import type { Noun, PcsCommand } from '../cli/command.js';
import type { OptionName } from '../cli/options.js';
import { addNode, addOutside, removeNodes } from './members.js';
import { addGuest, addRemote, clearNode, removeGuest, removeRemote } from './remote.js';
import { renameInCib, renameInCorosync } from './rename.js';

const COMMON: readonly OptionName[] = ['force', 'skip-offline', 'request-timeout', 'corosync_conf', 'f'];

const deleteRemote: PcsCommand = {
  syntax: '<node identifier>',
  help: 'Remove a remote node: pacemaker_remote is stopped there, and the connection removed.',
  options: [...COMMON, 'future', 'no-stop'],
  run: removeRemote,
};
const deleteGuest: PcsCommand = {
  syntax: '<node identifier>',
  help: 'Remove a guest node, keeping its resource.',
  options: [...COMMON, 'wait'],
  run: removeGuest,
};

const remove: PcsCommand = {
  syntax: '<node name>...',
  help: 'Remove nodes from the cluster and delete their cluster configuration.',
  options: ['force', 'skip-offline', 'request-timeout', 'dry-run'],
  run: removeNodes,
};

export const NODE: Noun = {
  commands: {
    add: {
      syntax:
        '<node name> [addr=<node address>]... [watchdog=<path>] [device=<path>]... [--start [--wait[=<n>]]] [--enable]',
      help:
        'Add an authenticated host to the cluster, with an address for each link. If the cluster uses SBD, the ' +
        'host gets its settings, with this watchdog (default: /dev/watchdog) and these devices.',
      options: [
        'wait',
        'start',
        'enable',
        'force',
        'skip-offline',
        'no-watchdog-validation',
        'request-timeout',
        'dry-run',
      ],
      run: addNode,
    },
    'add-outside': {
      syntax:
        '<cluster node> <node name> [addr=<node address>]... [watchdog=<path>] [device=<path>]... [--start [--wait[=<n>]]] [--enable]',
      help: 'Add a host to a cluster from outside it, through one of its nodes.',
      hidden: true,
      options: ['wait', 'start', 'enable', 'force', 'skip-offline', 'no-watchdog-validation', 'request-timeout'],
      run: addOutside,
    },
    delete: remove,
    remove,
    'rename-cib': {
      actsLive: false,
      syntax: '<old name> <new name>',
      help: 'Update the node name in constraints, rules and fencing after a rename in Corosync.',
      options: ['f', 'force'],
      run: renameInCib,
    },
    'rename-corosync': {
      syntax: '<old name> <new name>',
      help: 'Rename a node in Corosync. The cluster must be stopped.',
      options: ['force', 'skip-offline', 'dry-run'],
      run: renameInCorosync,
    },
    'add-guest': {
      syntax: '<node name> <resource id> [options]',
      help:
        'Make a resource, such as a virtual machine, a guest node. Its options are remote-addr, remote-port and ' +
        'remote-connect-timeout.',
      options: [...COMMON, 'wait'],
      run: addGuest,
    },
    'add-remote': {
      syntax:
        '<node name> [<node address>] [options] [op <operation> <option>=<value>...]... [meta <option>=<value>...]',
      help: 'Add a Pacemaker Remote node, which runs resources but not Corosync.',
      options: [...COMMON, 'wait', 'no-default-ops'],
      run: addRemote,
    },
    clear: {
      syntax: '<node name>',
      help: 'Purge a removed node from the cluster.',
      options: ['force'],
      run: clearNode,
    },
    'delete-guest': deleteGuest,
    'remove-guest': deleteGuest,
    'delete-remote': deleteRemote,
    'remove-remote': deleteRemote,
  },
};
