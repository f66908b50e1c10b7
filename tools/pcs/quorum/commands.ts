import type { Noun, PcsCommand } from '../cli/command.js';
import { checkHere, setUpHere } from './certificates.js';
import {
  addDeviceCommand,
  deviceStatus,
  removeDeviceCommand,
  removeHeuristicsCommand,
  updateDeviceCommand,
} from './device.js';
import { expectVotes, showConfiguration, status, updateOptions } from './quorum.js';
import { unblock } from './unblock.js';

const remove: PcsCommand = {
  help: 'Go on without a quorum device.',
  options: ['corosync_conf', 'skip-offline', 'request-timeout'],
  run: removeDeviceCommand,
};
const removeHeuristics: PcsCommand = {
  help: 'Let the quorum device go by the network alone.',
  options: ['corosync_conf', 'skip-offline', 'request-timeout'],
  run: removeHeuristicsCommand,
};

export const QUORUM: Noun = {
  otherwise: 'config',
  commands: {
    config: { help: 'Show how quorum is configured.', options: ['corosync_conf'], run: showConfiguration },
    status: { help: 'Show votes, members and whether they have quorum.', run: status },
    device: {
      commands: {
        check_local_qnetd_certs: checkHere,
        setup_local_qnetd_certs: setUpHere,
        add: {
          syntax: '[<generic options>] model <device model> [<model options>] [heuristics <heuristics options>]',
          help:
            'Let a device outside the cluster vote. Its only model is "net": a qnetd on another host, with the options ' +
            'host and algorithm (ffsplit or lms), connect_timeout, force_ip_version, port, tie_breaker, tls and ' +
            'keep_active_partition_tie_breaker.\nGeneric options are timeout and sync_timeout (milliseconds). Heuristics ' +
            'are commands, exec_NAME="COMMAND", which succeed where a partition is healthy; mode is on, sync or off.',
          options: ['corosync_conf', 'force', 'skip-offline', 'request-timeout'],
          run: addDeviceCommand,
        },
        heuristics: { commands: { delete: removeHeuristics, remove: removeHeuristics } },
        delete: remove,
        remove,
        status: {
          help: 'Show what the quorum device says of itself, with --full in detail.',
          options: ['full'],
          run: deviceStatus,
        },
        update: {
          syntax: '[<generic options>] [model <model options>] [heuristics <heuristics options>]',
          help: 'Change options of the quorum device; an empty value removes one. The model stays as it is.',
          options: ['corosync_conf', 'force', 'skip-offline', 'request-timeout'],
          run: updateDeviceCommand,
        },
      },
    },
    'expected-votes': {
      syntax: '<votes>',
      help: 'Tell the running cluster how many votes there are. corosync.conf stays as it is.',
      run: expectVotes,
    },
    unblock: {
      syntax: '[--yes]',
      help: 'Go on without the nodes that the cluster waits for when it starts. If they are not off, data can be lost: make sure that they are.',
      options: ['force', 'yes'],
      run: unblock,
    },
    update: {
      syntax:
        '[auto_tie_breaker=[0|1]] [last_man_standing=[0|1]] [last_man_standing_window=[<ms>]] [wait_for_all=[0|1]]',
      help: 'Set options of quorum; an empty value removes one. The cluster has to be stopped.',
      options: ['corosync_conf', 'force', 'skip-offline', 'request-timeout'],
      run: updateOptions,
    },
  },
};
