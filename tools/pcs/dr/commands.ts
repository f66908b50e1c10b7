import { type Noun, withoutArguments } from '../cli/command.js';
import { destroy, setRecoverySite, showSites, siteStatus } from './sites.js';

export const DR: Noun = {
  commands: {
    config: { help: 'Show the disaster recovery configuration.', run: withoutArguments(showSites) },
    'set-recovery-site': {
      syntax: '<recovery site node>',
      help: "Make this cluster the primary site, and the given node's cluster the recovery site.",
      options: ['request-timeout'],
      run: setRecoverySite,
    },
    status: {
      syntax: '[--full] [--hide-inactive]',
      help: 'Show the status of both clusters.',
      options: ['full', 'hide-inactive', 'request-timeout'],
      run: withoutArguments(siteStatus),
    },
    destroy: {
      help: 'Remove the disaster recovery configuration from both sites.',
      options: ['skip-offline', 'request-timeout'],
      run: withoutArguments(destroy),
    },
  },
};
