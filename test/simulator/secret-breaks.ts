/** Mutants of the replication of secrets, which `stack/secrets.ts` has to find. */
import type { Break } from './breaks.js';

const OLD_VALUE = /old value|files differ/;

export const SECRET_BREAKS: readonly Break[] = [
  {
    name: 'secrets: the winner of a round does not send its set',
    story: 'secrets',
    file: 'daemon/cib/document.js',
    from: 'this.secrets = document.secrets;',
    to: '',
    violation: OLD_VALUE,
  },
  {
    name: 'secrets: the journal does not name the set',
    story: 'secrets',
    file: 'lib/store/recovery.js',
    from: 'state.secretSet = entry.secretSet;',
    to: ';',
    violation: OLD_VALUE,
  },
  {
    name: "secrets: an action reads its node's files",
    story: 'secrets',
    file: 'lib/agents/secret-source.js',
    from: 'current !== undefined',
    to: 'current !== undefined && isRemote',
    violation: OLD_VALUE,
  },
];
