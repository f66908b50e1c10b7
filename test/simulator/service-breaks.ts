/** Mutants of the views of a service and of verdicts, which `stack/views.ts` and `stack/deploy-verdicts.ts` have to find. */
import type { Break } from './breaks.js';

const TOO_GOOD = /^status 0, but/;

export const SERVICE_BREAKS: readonly Break[] = [
  {
    name: 'views: a node without quorum knows what runs elsewhere',
    story: 'views',
    file: 'lib/services/account.js',
    from: 'if (unseen.length > 0)',
    to: 'if (false)',
    violation: /^wrong state: \w+ is called (?:down|stopped), but runs/,
    seed: 5,
    isQuick: true,
  },
  {
    name: 'views: a cause is not traced through an order',
    story: 'views',
    file: 'lib/services/causes.js',
    from: '...blockersOf(subject)',
    to: '...[]',
    violation: /^no cause/,
    seed: 32,
  },
  {
    name: 'views: the rows omit a reached threshold',
    story: 'views',
    file: 'lib/services/holds.js',
    from: '...thresholdNodes(primitives)',
    to: '...[]',
    violation: /^views differ on the cause/,
    seed: 3,
  },
  {
    name: 'deploy: an overwritten change counts as in effect',
    story: 'deploy',
    file: 'lib/outcome/follower.js',
    from: 'failures.length + overwritten.length > 0',
    to: 'failures.length > 0',
    violation: TOO_GOOD,
    seed: 7,
    isQuick: true,
  },
  {
    name: 'deploy: a soak goes on in maintenance mode',
    story: 'deploy',
    file: 'lib/outcome/soak.js',
    from: 'hasPassed && !isPaused && !unwatched',
    to: 'hasPassed',
    violation: TOO_GOOD,
    seed: 4,
  },
  {
    name: 'deploy: a node in standby excuses a lack of capacity',
    story: 'deploy',
    file: 'lib/services/shortfalls.js',
    from: 'const helped = open.filter((demand) => isEligible(demand) && willRun(lifted, demand));',
    to: 'const helped = open;',
    violation: TOO_GOOD,
    seed: 3,
  },
  {
    name: 'deploy: a fencing is not noted',
    story: 'deploy',
    file: 'lib/outcome/follower.js',
    from: 'this.fenced.add(node);',
    to: ';',
    violation: /^the answer omits a fencing/,
    seed: 5,
  },
];
