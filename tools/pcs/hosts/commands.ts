import type { Noun } from '../cli/command.js';
import { reachability } from '../cluster/operate.js';
import { auth, authLocally, deauth } from './auth.js';
import { acceptToken, makeCertificate, revokeTokens, syncCertificates, useCertificate } from './pcsd.js';

export const HOST: Noun = {
  commands: {
    auth: {
      syntax: '(<host name> [addr=<address>[:<port>]])... [-u <username>] [-p <password>]',
      help: 'Log in to pcsd on hosts, so that this one may manage them. The user has to be in the group haclient; most clusters use hacluster. With --token the hosts are known by a token that they have already.',
      options: ['u', 'p', 'request-timeout', 'token'],
      run: auth,
    },
    deauth: {
      syntax: '[<host name>]...',
      help: 'Forget hosts, all of them if none is named.',
      options: ['request-timeout'],
      run: deauth,
    },
  },
};

export const CLIENT: Noun = {
  commands: {
    'local-auth': {
      syntax: '[<pcsd port>] [-u <username>] [-p <password>]',
      help: 'Log in to pcsd on this host, for users other than root.',
      options: ['u', 'p', 'request-timeout'],
      run: authLocally,
    },
    'cert-key-gen': {
      help: 'Give pcsd on this host a new certificate, which it signs itself.',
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
      help: 'Have pcsd show this certificate, from its next start on.',
      options: ['force'],
      run: useCertificate,
    },
    'sync-certificates': {
      help: 'Give the certificate and key of this host to all nodes.',
      options: ['skip-offline'],
      run: syncCertificates,
    },
    deauth: {
      syntax: '[<token>]...',
      help: 'Let who has these tokens log in again; everybody if none is named.',
      run: revokeTokens,
    },
    accept_token: {
      syntax: '<file>',
      help: 'Let in who has the same file, without a password.',
      run: acceptToken,
    },
    status: {
      syntax: '[<node>]...',
      help: 'Show which hosts can be reached, those of this cluster if none is named.',
      options: ['request-timeout'],
      run: reachability,
    },
  },
};
