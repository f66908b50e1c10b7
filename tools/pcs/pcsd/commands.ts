import type { Noun } from '../cli/command.js';
import { reachability } from '../cluster/operate.js';
import { auth, authLocally, deauth } from './auth.js';
import { acceptToken, makeCertificate, revokeTokens, syncCertificates, useCertificate } from './pcsd.js';

export const HOST: Noun = {
  commands: {
    auth: {
      syntax: '(<host name> [addr=<address>[:<port>]])... [-u <username>] [-p <password>]',
      help:
        'Authenticate to pcsd on hosts, so that this host can manage them. The user must be in the haclient group ' +
        '(usually hacluster). --token uses a token that the hosts already accept.',
      options: ['u', 'p', 'request-timeout', 'token'],
      run: auth,
    },
    deauth: {
      syntax: '[<host name>]...',
      help: 'Delete the stored tokens for hosts (default: all). Run as root, this also deletes them on the authenticated nodes of this cluster.',
      options: ['request-timeout'],
      run: deauth,
    },
  },
};

export const CLIENT: Noun = {
  commands: {
    'local-auth': {
      syntax: '[<pcsd port>] [-u <username>] [-p <password>]',
      help: 'Authenticate a non-root user to the local pcsd.',
      options: ['u', 'p', 'request-timeout'],
      run: authLocally,
    },
    'cert-key-gen': {
      help: 'Generate a new self-signed certificate for the local pcsd.',
      options: ['force'],
      hidden: true,
      run: makeCertificate,
    },
  },
};

export const PCSD: Noun = {
  commands: {
    certkey: {
      syntax: '<certificate file> <key file> [--force]',
      help: 'Set the pcsd certificate and key. Takes effect when pcsd restarts.',
      options: ['force'],
      run: useCertificate,
    },
    'sync-certificates': {
      help: 'Copy the local pcsd certificate and key to all nodes.',
      options: ['skip-offline'],
      run: syncCertificates,
    },
    deauth: {
      syntax: '[<token>]...',
      help: 'Revoke these tokens (default: all). Their holders must authenticate again.',
      run: revokeTokens,
    },
    accept_token: {
      syntax: '<file>',
      help: 'Accept the token in this file for authentication without a password.',
      run: acceptToken,
    },
    status: {
      syntax: '[<node>]...',
      help: 'Show the pcsd status of hosts (default: the nodes of this cluster).',
      options: ['request-timeout'],
      run: reachability,
    },
  },
};
