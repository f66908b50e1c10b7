/** What excuses the violation of a sequence. Each name is a part of its row in docs/limits-reference.md. */
import { DB_TO_NODE2, restart, sequence, unmanage } from './kept.js';
import type { Violation } from './law.js';
import type { Sequence } from './sequence.js';
import { type Copy, textOf } from './services.js';

export interface Entry {
  readonly name: string;
  /** It reads what has really happened, and nothing that the product has said. */
  holds(violation: Omit<Violation, 'transcript'>): boolean;
  /** A sequence that shows it. The test fails once it no longer does. */
  readonly witness: Sequence;
}

type Facts = Parameters<Entry['holds']>[0];

const doubled = ({ kind, detail, copies }: Facts): Copy[] =>
  copies.filter(({ service }) => kind === 'second copy' && detail.startsWith(`${service} on `));

const strays = ({ kind, detail, copies }: Facts): Copy[] =>
  copies.filter((each) => kind === 'left running' && detail.split('; ').includes(textOf(each)));

const each = (copies: readonly Copy[], holds: (copy: Copy) => boolean): boolean =>
  copies.length > 0 && copies.every(holds);

function wasDeletedBeforeRestart({ done }: Facts, { name, node }: Copy): boolean {
  const deletion = done.findIndex(
    (step) => (step.kind === 'delete both' && name !== 'extra') || (step.kind === 'delete' && step.target === name),
  );
  const restart = done.findLastIndex(
    (step) => step.kind === 'cluster restarts' || (step.kind === 'node restarts' && step.node === node),
  );
  return done.slice(0, Math.max(0, deletion)).some(({ kind }) => kind === 'unmanage') && deletion < restart;
}

/** Documented limits, which follow from what a cluster can know. */
export const LIMITS: readonly Entry[] = [
  {
    name: 'So it can miss a service that was started by hand',
    holds: (facts) => doubled(facts).some(({ byHand }) => byHand === 'missed'),
    witness: sequence([
      unmanage(),
      { kind: 'move by hand', ...DB_TO_NODE2 },
      { kind: 'program removed', ...DB_TO_NODE2 },
    ]),
  },
  {
    name: 'A second start by hand is not refused',
    holds: (facts) => facts.done.at(-1)?.kind === 'debug-start' && each(doubled(facts), ({ byHand }) => !!byHand),
    witness: sequence([
      { kind: 'stop', target: 'db' },
      { kind: 'debug-start', ...DB_TO_NODE2 },
      { kind: 'debug-start', target: 'db', node: 'node3' },
    ]),
  },
  {
    name: 'keeps running if you delete its resource, or change a parameter that identifies it',
    holds: (facts) => each(strays(facts), ({ byHand }) => !!byHand),
    witness: sequence([unmanage(), { kind: 'move by hand', ...DB_TO_NODE2 }, { kind: 'delete', target: 'db' }]),
  },
];

/** test/integration/known-failures.test.ts checks that they are open faults. */
export const KNOWN_FAULTS: readonly Entry[] = [
  {
    name: 'does not stop a copy that `debug-start` has left running',
    holds: ({ kind, detail, done, given }) =>
      kind === 'healthy node fenced' &&
      given.habits.db.isHeldByDependant &&
      done.some((step) => step.kind === 'debug-start' && step.target === 'app' && step.node === detail),
    witness: sequence(
      [
        { kind: 'stop', target: 'app' },
        { kind: 'debug-start', target: 'app', node: 'node1' },
        { kind: 'restart', target: 'db' },
      ],
      { link: 'group', db: { isHeldByDependant: true } },
    ),
  },
  {
    name: 'is forgotten if you then restart the cluster on its node',
    holds: (facts) => each(strays(facts), (copy) => wasDeletedBeforeRestart(facts, copy)),
    witness: sequence([unmanage(), { kind: 'delete', target: 'db' }, restart('node1')]),
  },
];

export const explanationOf = (violation: Violation): string | undefined =>
  [...LIMITS, ...KNOWN_FAULTS].find(({ holds }) => holds(violation))?.name;
