/** Mutants of the rules for missing and outdated secrets, which `stack/secrets.ts` has to find. */
import type { Break } from './breaks.js';

const INTERRUPTED = /(?:stop|demote) of healthy/;

export const SECRET_BREAKS: readonly Break[] = [
  {
    name: 'secrets: a failed probe counts as an instance',
    story: 'secrets',
    file: 'cib/cluster/history/missing-secret.js',
    from: '!runsElsewhere(resource)',
    to: 'true',
    violation: INTERRUPTED,
    seed: 5,
  },
  {
    name: 'secrets: a resource that may run unseen is recovered',
    story: 'secrets',
    file: 'cib/cluster/history/missing-secret.js',
    from: '!runsElsewhere(resource)',
    to: 'false',
    violation: /db runs twice/,
    seed: 1,
  },
  {
    name: 'secrets: a history without the secret is unpacked in its turn',
    story: 'secrets',
    file: 'cib/cluster/status.js',
    from: 'historiesWithoutSecret(cluster, entries)',
    to: '[]',
    violation: INTERRUPTED,
    seed: 6,
  },
  {
    name: "secrets: a move does not wait for its target's probe",
    story: 'secrets',
    file: 'lib/scheduler/graph/deferral.js',
    from: 'usesSecret(resource, node)',
    to: 'false',
    violation: INTERRUPTED,
    seed: 21,
  },
  {
    name: 'secrets: the stop after a failed probe does not wait for the other probes',
    story: 'secrets',
    file: 'lib/scheduler/graph/urgency.js',
    from: '!isUnseen(resource)',
    to: 'true',
    violation: INTERRUPTED,
    seed: 21,
  },
  {
    name: 'secrets: a failure with an outdated secret is an ordinary one',
    story: 'secrets',
    file: 'daemon/controller/operations/operations.js',
    from: 'withOutdatedSecret(ended)',
    to: 'ended',
    violation: /healthy \w+ (?:was fenced|on)/,
    seed: 3,
  },
  {
    name: 'secrets: a restart of all nodes forgets an outdated secret',
    story: 'secrets',
    file: 'lib/store/recovery.js',
    from: '...status.elements(OUTDATED_SECRET)',
    to: '...[]',
    violation: /without its secret|was fenced/,
    seed: 43,
  },
  {
    name: 'secrets: only the constraint excludes an outdated node',
    story: 'secrets',
    file: 'lib/scheduler/assignment/criteria.js',
    from: 'of outdatedSecrets(cluster)',
    to: 'of []',
    violation: /without its secret|stop of healthy/,
    seed: 12,
  },
];
