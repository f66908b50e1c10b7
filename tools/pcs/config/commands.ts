import type { Noun } from '../cli/command.js';
import { backup } from './backup.js';
import { diffCheckpoints, listCheckpoints, restoreCheckpoint, viewCheckpoint } from './checkpoints.js';
import { restore } from './restore.js';
import { show } from './show.js';

export const CONFIG: Noun = {
  otherwise: 'show',
  commands: {
    show: {
      help: 'Show all that is configured.',
      options: ['f', 'corosync_conf', 'show-secrets'],
      run: show,
    },
    backup: {
      syntax: '[<file>]',
      help: 'Save what makes this host a node in an archive: the configurations of the cluster and of Corosync, and keys.',
      options: ['force'],
      run: backup,
    },
    restore: {
      syntax: '[--local] [<file>]',
      help: 'Make hosts the nodes that they were when "pcs config backup" saved them: all that it tells of, or this one alone. The cluster has to be stopped.',
      options: ['local', 'request-timeout'],
      run: restore,
    },
    checkpoint: {
      otherwise: 'list',
      commands: {
        list: { help: 'Show which former configurations are kept.', hidden: true, run: listCheckpoints },
        view: { syntax: '<checkpoint number>', help: 'Show a former configuration.', run: viewCheckpoint },
        diff: {
          syntax: '<checkpoint number> <checkpoint number>',
          help: 'Show what differs between two configurations; "live" stands for that of now.',
          options: ['f'],
          run: diffCheckpoints,
        },
        restore: {
          syntax: '<checkpoint number>',
          help: 'Configure the cluster as it was.',
          options: ['f'],
          run: restoreCheckpoint,
        },
      },
    },
  },
};
