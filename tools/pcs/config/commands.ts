import { type Noun, withoutArguments } from '../cli/command.js';
import { backup } from './backup.js';
import { diffCheckpoints, listCheckpoints, restoreCheckpoint, viewCheckpoint } from './checkpoints.js';
import { restore } from './restore.js';
import { show } from './show.js';

export const CONFIG: Noun = {
  otherwise: 'show',
  commands: {
    show: {
      help: 'Show the full cluster configuration.',
      options: ['f', 'corosync_conf', 'show-secrets'],
      run: withoutArguments(show),
    },
    backup: {
      syntax: '[<file>]',
      help: 'Back up the CIB, corosync.conf and keys to an archive.',
      options: ['force'],
      run: backup,
    },
    restore: {
      actsLive: true,
      syntax: '[--local] [<file>]',
      help:
        'Restore an archive from "pcs config backup" on all its nodes, or only on this one. The cluster must be ' +
        'stopped.',
      options: ['local', 'request-timeout'],
      run: restore,
    },
    checkpoint: {
      otherwise: 'list',
      commands: {
        list: { help: 'List the configuration checkpoints.', hidden: true, run: withoutArguments(listCheckpoints) },
        view: { syntax: '<checkpoint number>', help: 'Show the configuration at a checkpoint.', run: viewCheckpoint },
        diff: {
          syntax: '<checkpoint number> <checkpoint number>',
          help: 'Compare two checkpoints; "live" is the current configuration.',
          options: ['f'],
          run: diffCheckpoints,
        },
        restore: {
          syntax: '<checkpoint number>',
          help: 'Restore the configuration from a checkpoint.',
          options: ['f'],
          run: restoreCheckpoint,
        },
      },
    },
  },
};
