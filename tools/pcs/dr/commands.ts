import type { Noun } from '../cli/command.js';
import { destroy, setRecoverySite, showSites, siteStatus } from './sites.js';

export const DR: Noun = {
  commands: {
    config: { help: 'Show which cluster is which site.', run: showSites },
    'set-recovery-site': {
      syntax: '<recovery site node>',
      help: 'Make this cluster the primary site, and that of the node the one that takes over.',
      options: ['request-timeout'],
      run: setRecoverySite,
    },
    status: {
      syntax: '[--full] [--hide-inactive]',
      help: 'Show the status of both clusters.',
      options: ['full', 'hide-inactive', 'request-timeout'],
      run: siteStatus,
    },
    destroy: {
      help: 'Have both clusters forget each other.',
      options: ['skip-offline', 'request-timeout'],
      run: destroy,
    },
  },
};
