import { type Noun, type PcsCommand, withoutArguments } from '../cli/command.js';
import type { OptionName } from '../cli/options.js';
import { createResource, destroy, removeResource } from './cluster.js';
import { addTicket, removeTicket, setup, switchAuthfile } from './configure.js';
import { cleanup, grantOrRevoke, restart, service, setStandby, status } from './operate.js';
import { pull, show, sync } from './transfer.js';

const FILE_OPTIONS: readonly OptionName[] = ['booth-conf', 'booth-key', 'name'];

const remove: PcsCommand = {
  syntax: '<ticket>',
  help: 'Remove a ticket from the configuration.',
  options: FILE_OPTIONS,
  run: removeTicket,
};

const serviceCommand = (verb: 'start' | 'stop' | 'enable' | 'disable', help: string): PcsCommand => ({
  help,
  options: ['name'],
  run: withoutArguments(service(verb)),
});

const removeBooth: PcsCommand = {
  actsLive: false,
  help: 'Remove the booth resource and its IP address resource.',
  options: ['f', 'force', 'future', 'name', 'no-stop'],
  run: withoutArguments(removeResource),
};

export const BOOTH: Noun = {
  commands: {
    setup: {
      syntax: 'sites <address> <address> [<address>...] [arbitrators <address>...] [--force]',
      help: 'Create a booth configuration and key. The total number of sites and arbitrators must be odd.',
      options: ['force', ...FILE_OPTIONS],
      run: setup,
    },
    create: {
      actsLive: false,
      syntax: 'ip <address>',
      help: 'Create the resources that run this booth site on the given IP address.',
      options: ['f', 'force', 'name'],
      run: createResource,
    },
    delete: removeBooth,
    remove: removeBooth,
    destroy: {
      help: 'Remove the configuration and the key from this host, if nothing uses them.',
      options: ['force', 'name'],
      run: withoutArguments(destroy),
    },
    config: {
      actsLive: false,
      syntax: '[<node>]',
      help: 'Show the configuration of this host, or of another.',
      options: ['name', 'request-timeout'],
      run: show,
    },
    ticket: {
      commands: {
        add: {
          syntax: '<ticket> [<name>=<value>...]',
          help: 'Add a ticket to the configuration. booth(8) lists its options. Without --booth-conf, acquire-after defaults to the time that the resources of this cluster may need to stop.',
          options: ['force', ...FILE_OPTIONS],
          run: addTicket,
        },
        cleanup: {
          syntax: '[ticket]',
          help: "Clear a ticket's state from the local CIB. Defaults to all tickets that are no longer configured.",
          options: ['name'],
          run: cleanup,
        },
        delete: remove,
        remove,
        grant: {
          syntax: '<ticket> [<site address>]',
          help: 'Grant a ticket to this site, or to another.',
          options: ['name'],
          run: grantOrRevoke('grant'),
        },
        revoke: {
          syntax: '<ticket> [<site address>]',
          help: 'Revoke a ticket from this site, or from another.',
          options: ['name'],
          run: grantOrRevoke('revoke'),
        },
        standby: { syntax: '<ticket>', help: 'Put a ticket in standby at this site.', run: setStandby('standby') },
        unstandby: {
          syntax: '<ticket>',
          help: 'Take a ticket out of standby at this site.',
          run: setStandby('unstandby'),
        },
      },
    },
    start: serviceCommand('start', 'Start booth on this host.'),
    stop: serviceCommand('stop', 'Stop booth on this host.'),
    enable: serviceCommand('enable', 'Enable booth at boot.'),
    disable: serviceCommand('disable', 'Disable booth at boot.'),
    restart: {
      actsLive: false,
      help: 'Restart the resource that runs booth.',
      options: ['force', 'name'],
      run: withoutArguments(restart),
    },
    sync: {
      help: 'Copy the local booth configuration and key to all nodes.',
      options: ['skip-offline', 'request-timeout', ...FILE_OPTIONS],
      run: withoutArguments(sync),
    },
    pull: {
      syntax: '<node>',
      help: 'Fetch the booth configuration and key from another host.',
      options: ['name', 'request-timeout'],
      run: pull,
    },
    status: {
      actsLive: false,
      help: 'Show the status of booth, its peers and tickets.',
      options: ['name'],
      run: withoutArguments(status),
    },
    'enable-authfile': {
      help: 'Enable authentication with the booth key.',
      options: FILE_OPTIONS,
      run: withoutArguments(switchAuthfile('yes')),
    },
    'clean-enable-authfile': {
      help: 'Remove the option enable-authfile, which some versions of booth do not support.',
      options: FILE_OPTIONS,
      run: withoutArguments(switchAuthfile('')),
    },
  },
};
