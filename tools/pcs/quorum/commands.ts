import { type Noun, type PcsCommand, withoutArguments } from '../cli/command.js';
import { checkLocalCertificates, setUpLocalCertificates } from './certificates.js';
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
  help: 'Remove the quorum device.',
  options: ['corosync_conf', 'force', 'skip-offline', 'request-timeout', 'dry-run'],
  run: withoutArguments(removeDeviceCommand),
};
const removeHeuristics: PcsCommand = {
  help: 'Remove the heuristics of the quorum device.',
  options: ['corosync_conf', 'force', 'skip-offline', 'request-timeout', 'dry-run'],
  run: withoutArguments(removeHeuristicsCommand),
};

export const QUORUM: Noun = {
  otherwise: 'config',
  commands: {
    config: {
      actsLive: false,
      help: 'Show the quorum configuration.',
      options: ['corosync_conf'],
      run: withoutArguments(showConfiguration),
    },
    status: { actsLive: false, help: 'Show the quorum status, votes and members.', run: withoutArguments(status) },
    device: {
      commands: {
        check_local_qnetd_certs: checkLocalCertificates,
        setup_local_qnetd_certs: setUpLocalCertificates,
        add: {
          syntax: '[<generic options>] model <device model> [<model options>] [heuristics <heuristics options>]',
          help:
            'Add a quorum device (qdevice). Its only model is "net": a qnetd on another host, with the options ' +
            'host and algorithm (ffsplit or lms), connect_timeout, force_ip_version, port, tie_breaker, tls and ' +
            'keep_active_partition_tie_breaker.\n' +
            'Generic options are timeout and sync_timeout (milliseconds). Heuristics are commands, ' +
            'exec_NAME="COMMAND", which succeed where a partition is healthy; mode is on, sync or off.',
          options: ['corosync_conf', 'force', 'skip-offline', 'request-timeout', 'dry-run'],
          run: addDeviceCommand,
        },
        heuristics: { commands: { delete: removeHeuristics, remove: removeHeuristics } },
        delete: remove,
        remove,
        status: {
          actsLive: false,
          help: 'Show the quorum device status; --full adds details.',
          options: ['full'],
          run: withoutArguments(deviceStatus),
        },
        update: {
          syntax: '[<generic options>] [model <model options>] [heuristics <heuristics options>]',
          help: 'Change options of the quorum device; an empty value removes one. The model cannot be changed.',
          options: ['corosync_conf', 'force', 'skip-offline', 'request-timeout', 'dry-run'],
          run: updateDeviceCommand,
        },
      },
    },
    'expected-votes': {
      syntax: '<votes>',
      help: 'Set the expected votes at runtime, without changing corosync.conf.',
      run: expectVotes,
    },
    unblock: {
      syntax: '[--yes]',
      help: 'Stop waiting for missing nodes at startup. Make sure that they are powered off, or data can be lost.',
      options: ['force', 'yes'],
      run: withoutArguments(unblock),
    },
    update: {
      syntax:
        '[auto_tie_breaker=[0|1]] [last_man_standing=[0|1]] [last_man_standing_window=[<ms>]] [wait_for_all=[0|1]]',
      help: 'Set quorum options; an empty value removes one. The cluster must be stopped.',
      options: ['corosync_conf', 'force', 'skip-offline', 'request-timeout', 'dry-run'],
      run: updateOptions,
    },
  },
};
