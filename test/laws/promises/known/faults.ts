/** The faults that the law has found, and that are not yet fixed. test/integration/known-failures.test.ts checks them. */

import { primitivesOf, serviceOf, type Target } from '../cases/case.js';
import { LOADED } from '../cases/configuration.js';
import { elementsNamed, pairsOf } from '../cases/edits.js';
import { subjectOf } from '../oracles/facts.js';
import { colleaguesIntents } from '../play/interferences.js';
import { isRequest } from '../play/waits.js';
import { EDIT_DB, type Entry, type Observed, witness } from './entry.js';
import { constraintsOf, isDisplaced, isDown, ruledBy } from './state.js';

/** Whether the nodes lack room for all resources, and two that need some are down, one ordered after the other. */
function isStarved(run: Observed): boolean {
  const cpuOf = (name: string): number =>
    elementsNamed(run.after.cib, name)
      .flatMap((owner) => pairsOf(owner, 'utilization', 'cpu'))
      .reduce((sum, pair) => sum + Number(pair.get('value')), 0);
  const lacksRoom = (target: Target): boolean =>
    primitivesOf(serviceOf(target)).some((name) => LOADED.includes(name) && isDown(run.after, name));
  return (
    run.given.configuration.capacities !== undefined &&
    cpuOf('primitive') > cpuOf('node') &&
    constraintsOf(run).some((each) => each.type === 'order' && lacksRoom(each.target) && lacksRoom(each.other))
  );
}

/** Each name is a part of its row under "Open faults" in docs/limits-reference.md. */
export const KNOWN_FAULTS: readonly Entry[] = [
  {
    name: 'its start will also wait for a fencing that keeps failing',
    kinds: ['outage confirmed'],
    holds: (run, { detail }) =>
      run.given.circumstances.some((each) => each.kind === 'lost node' && !each.isFenced) &&
      detail.split('; ').every((part) => ruledBy(run, 'until soon').includes(subjectOf(part))),
    witness: witness(
      { kind: 'constrain', constraint: { type: 'rule', target: 'app', condition: 'until soon', score: '-INFINITY' } },
      'crm command',
      { follow: 'follow', services: ['app'], circumstances: [{ kind: 'lost node', node: 'node1', isFenced: false }] },
    ),
  },
  {
    name: 'can take the capacity of one that it is ordered after',
    kinds: ['untrue report', 'outage confirmed'],
    holds: (run, { detail }) =>
      /^(?:\w+(?: is down, but the verdict does not name its wait)?(?:; |$))+$/.test(detail) && isStarved(run),
    witness: {
      ...witness({ kind: 'meta', target: 'db', name: 'priority', value: '10' }, 'crm command', {
        stickiness: '1000',
        capacities: [0, 0, 2],
        constraints: [
          { type: 'order', target: 'fs', other: 'db', spelling: 'id' },
          { type: 'colocation', target: 'db', other: 'app', score: 'INFINITY', spelling: 'set' },
        ],
      }),
      way: { route: 'crm command', spelling: 'group', follow: 'wait' },
    },
  },
  {
    name: "a colleague's ban moves a restarting group to a node without room for all its members",
    kinds: ['false failure'],
    error: /not running: (\w+).*the configuration was changed again meanwhile/s,
    holds: ({ given, happened, atExit }, { named }) =>
      given.configuration.capacities !== undefined &&
      colleaguesIntents(happened).some(({ kind }) => kind === 'ban') &&
      isDown(atExit, named),
    witness: witness({ kind: 'parameter', target: 'fs', value: 'edited' }, 'crm command', {
      follow: 'follow',
      services: ['app'],
      capacities: [2, 0, 1],
      interferences: [
        {
          kind: 'colleague writes',
          at: { step: 'sleep', nth: 0 },
          intent: { kind: 'ban', target: 'ip', node: 'node1' },
        },
      ],
    }),
  },
  {
    name: 'can take that of a resource that fails in a trial',
    kinds: ['bad rollback'],
    holds: (run, { detail }) =>
      detail.split('; ').every((part) => part.endsWith(' has not recovered') && isDisplaced(run, subjectOf(part))),
    witness: witness(EDIT_DB, 'crm command', {
      follow: 'rollback',
      services: ['app'],
      capacities: [0, 1, 0],
      interferences: [
        { kind: 'agent fails', target: 'db', action: 'start', isLasting: true },
        { kind: 'SIGKILL', write: 0 },
      ],
    }),
  },
  {
    name: 'its resource needs capacity that a postponed move would free',
    kinds: ['false failure'],
    error: /not running: (\w+)/,
    holds: (run, { named, other }) =>
      run.given.configuration.capacities !== undefined &&
      !run.given.change.every(isRequest) &&
      isDown(other.after, named),
    witness: witness({ kind: 'ban', target: 'shop', node: 'node2' }, 'shadow copy', {
      also: {
        kind: 'constrain',
        constraint: { type: 'rule', target: 'fs', condition: 'rack ne 1', score: '-INFINITY' },
      },
      follow: 'rollback',
      services: ['workers', 'pings'],
      constraints: [
        { type: 'rule', target: 'workers', condition: 'defined pingd', score: '-INFINITY', spelling: 'id' },
      ],
      capacities: [1, 0, 2],
    }),
  },
];
