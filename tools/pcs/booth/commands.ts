import type { Noun, PcsCommand } from '../cli/command.js';
import type { OptionName } from '../cli/options.js';
import { createResource, destroy, removeResource } from './cluster.js';
import { addTicket, removeTicket, setup, switchAuthfile } from './configure.js';
import { cleanup, hand, restart, service, stand, status } from './operate.js';
import { pull, show, sync } from './transfer.js';

const FILES: readonly OptionName[] = ['booth-conf', 'booth-key', 'name'];

const remove: PcsCommand = {
  syntax: '<ticket>',
  help: 'Remove a ticket from the configuration.',
  options: FILES,
  run: removeTicket,
};

const run = (verb: 'start' | 'stop' | 'enable' | 'disable', help: string): PcsCommand => ({
  help,
  options: ['name'],
  run: service(verb),
});

const removeBooth: PcsCommand = {
  help: 'Remove the resource that runs booth, and its address.',
  options: ['f', 'force', 'future', 'name', 'no-stop'],
  run: removeResource,
};

export const BOOTH: Noun = {
  commands: {
    setup: {
      syntax: 'sites <address> <address> [<address>...] [arbitrators <address>...] [--force]',
      help: 'Write a configuration with these sites and arbitrators, an odd number together, and a new key.',
      options: ['force', ...FILES],
      run: setup,
    },
    create: {
      syntax: 'ip <address>',
      help: 'Have this cluster run booth, as the site that others reach by the address.',
      options: ['f', 'force', 'name'],
      run: createResource,
    },
    delete: removeBooth,
    remove: removeBooth,
    destroy: {
      help: 'Remove the configuration and the key from this host, if nothing uses them.',
      options: ['force', 'name'],
      run: destroy,
    },
    config: {
      syntax: '[<node>]',
      help: 'Show the configuration of this host, or of another.',
      options: ['name', 'request-timeout'],
      run: show,
    },
    ticket: {
      commands: {
        add: {
          syntax: '<ticket> [<name>=<value>...]',
          help: 'Add a ticket to the configuration. booth(8) lists its options.',
          options: ['force', ...FILES],
          run: addTicket,
        },
        cleanup: {
          syntax: '[ticket]',
          help: 'Forget the state of a ticket here; without one, of those that were removed from the configuration.',
          options: ['name'],
          run: cleanup,
        },
        delete: remove,
        remove,
        grant: {
          syntax: '<ticket> [<site address>]',
          help: 'Grant a ticket to this site, or to another.',
          options: ['name'],
          run: hand('grant'),
        },
        revoke: {
          syntax: '<ticket> [<site address>]',
          help: 'Take a ticket from this site, or from another.',
          options: ['name'],
          run: hand('revoke'),
        },
        standby: { syntax: '<ticket>', help: 'Have this site do without a ticket for a time.', run: stand('standby') },
        unstandby: { syntax: '<ticket>', help: 'Have this site use a ticket again.', run: stand('unstandby') },
      },
    },
    start: run('start', 'Start booth on this host.'),
    stop: run('stop', 'Stop booth on this host.'),
    enable: run('enable', 'Start booth when the host starts.'),
    disable: run('disable', 'Do not start booth when the host starts.'),
    restart: { help: 'Restart the resource that runs booth.', options: ['force', 'name'], run: restart },
    sync: {
      help: 'Give the configuration and the key of this host to all nodes.',
      options: ['skip-offline', 'request-timeout', ...FILES],
      run: sync,
    },
    pull: {
      syntax: '<node>',
      help: 'Take over the configuration and the key of another host.',
      options: ['name', 'request-timeout'],
      run: pull,
    },
    status: { help: 'Show the daemon, its peers and the tickets.', options: ['name'], run: status },
    'enable-authfile': { help: 'Have booth use its key.', options: FILES, run: switchAuthfile('yes') },
    'clean-enable-authfile': {
      help: 'Remove the option enable-authfile, which some versions of booth do not know.',
      options: FILES,
      run: switchAuthfile(''),
    },
  },
};
