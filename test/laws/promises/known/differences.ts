/** The designed exceptions to the promises. docs/design/promises.md has a row for each, under the same name. */

import { serialize } from '../../../../cib/xml/serialize.js';
import { LOCAL_NODE, primitivesOf, REMOTE_NODE, serviceOf } from '../cases/case.js';
import { constraintsIn, elementsNamed, pairsOf, referencesOf, resourceIn } from '../cases/edits.js';
import { formsOf } from '../cases/forms.js';
import { groupOf } from '../cases/names.js';
import { factsOf, subjectOf, without } from '../oracles/facts.js';
import { colleaguesIntents } from '../play/interferences.js';
import { EDIT_DB, type Entry, earlier, FAILED_START, FAILURES, type Observed, REFUSALS, witness } from './entry.js';
import {
  constraintsOf,
  dependantsOf,
  does,
  goesBy,
  goesByFile,
  intendedBy,
  intentsOf,
  isDisplaced,
  isDown,
  isHandled,
  isInMaintenance,
  isTrial,
  isUnmanaged,
  mayRun,
  nodesOf,
  ruledBy,
  targetsOf,
} from './state.js';

const REMOVALS = ['delete', 'rename'] as const;

/** Whether a constraint or tag names what the change deletes, as a resource or as a node. */
function isReferenced(run: Observed): boolean {
  const ids = intentsOf(run, 'delete').flatMap(({ target }) => [target, groupOf(target), ...primitivesOf(target)]);
  return [...constraintsIn(run.before.cib), ...elementsNamed(run.before.cib, 'tag')].some((each) =>
    [...referencesOf(each), each.get('node') ?? ''].some((id) => ids.includes(id)),
  );
}

const emptiesGroup = (run: Observed): boolean =>
  intentsOf(run, 'delete').some(({ target }) => resourceIn(run.before.cib, groupOf(target)) !== undefined);

/** Whether a move is stored, and has not brought all of its resource to the node. */
const hasNotArrived = (run: Observed): boolean =>
  intentsOf(run, 'move').some(
    ({ target, node }) =>
      [...factsOf(run.after.cib)].some((fact) => fact.startsWith('constraint cli-prefer') && fact.endsWith(node)) &&
      primitivesOf(target).some((name) => isDown(run.after, name) || !nodesOf(run.after, name).includes(node)),
  );

/** Whether a resource, a node or the cluster is unmanaged or in maintenance mode, before the change or by it. */
const isSuspended = (run: Observed): boolean =>
  [run.before.cib, intendedBy(run)].some((cib) => [...factsOf(cib)].some((fact) => /unmanaged|maintenance/.test(fact)));

export const DIFFERENCES: readonly Entry[] = [
  {
    name: 'A trial must be able to test and revert its change',
    kinds: REFUSALS,
    error: /--rollback-on-failure cannot cover/,
    holds: (run) =>
      isTrial(run) &&
      (isSuspended(run) ||
        run.given.change.some((each) => each.kind === 'remove node' || !(formsOf(each).edit ?? formsOf(each).staged))),
    witness: witness({ kind: 'maintain cluster', isOn: false }, 'crm command', {
      follow: 'rollback',
      circumstances: [earlier({ kind: 'maintain cluster', isOn: true })],
    }),
  },
  {
    name: "A trial is refused by the agents' present attributes",
    kinds: REFUSALS,
    error: /refuses a change that would leave.*\(defined pingd; here pingd=/s,
    holds: (run, { other }) =>
      isTrial(run) &&
      ruledBy(run, 'defined pingd').length > 0 &&
      nodesOf(run.before, 'ping').some((node) => !nodesOf(other.after, 'ping').includes(node)),
    witness: witness(
      { kind: 'constrain', constraint: { type: 'rule', target: 'db', condition: 'defined pingd', score: '-INFINITY' } },
      'saved file',
      { follow: 'rollback', also: { kind: 'ban', target: 'pings', node: 'node1' } },
    ),
  },
  {
    name: 'A followed `apply` answers for all resources of its files',
    kinds: FAILURES,
    error: /still (?:not running|blocked on \S+ and may still run): ([a-z]+)/,
    holds: (run, { named }) =>
      goesBy(run, 'applied file', 'library transaction') &&
      [run.before, run.atExit].every((state) => isDown(state, named) || state.blocked.includes(named)),
    witness: witness({ kind: 'describe', target: 'db' }, 'applied file', {
      follow: 'follow',
      constraints: [{ type: 'rule', target: 'app', condition: 'rak ne 1', score: '-INFINITY', spelling: 'id' }],
    }),
  },
  {
    name: "A loaded file leaves an operator's state that it only lacks",
    kinds: ['answers differ'],
    notice: /left in place: /,
    holds(run) {
      const ended = without(factsOf(run.before.cib), factsOf(intendedBy(run)), factsOf(run.pristine));
      const isLacking = (name: string): boolean =>
        (resourceIn(intendedBy(run), name)?.elements('meta_attributes') ?? []).every((set) => !set.child('nvpair'));
      return goesByFile(run) && ended.some((fact) => factsOf(run.after.cib).has(fact) && isLacking(subjectOf(fact)));
    },
    witness: {
      ...witness({ kind: 'start', target: 'db' }, 'shown file', {
        otherRoute: 'crm command',
        circumstances: [earlier({ kind: 'stop', target: 'db' })],
      }),
      way: { route: 'shown file', spelling: 'group', follow: 'no' },
    },
  },
  {
    name: 'A file that renames a resource adds a new one',
    kinds: [...FAILURES, 'false refusal'],
    error: /(?:not running: |would leave |is unknown\.\s+)([a-z]+)-new/,
    holds: (run, { named }) =>
      goesByFile(run) &&
      targetsOf(run, 'rename').includes(named) &&
      (isDown(run.before, named) || isDisplaced(run, named) || isUnmanaged(run, named)),
    witness: witness({ kind: 'rename', target: 'db' }, 'saved file', {
      follow: 'follow',
      constraints: [{ type: 'rule', target: 'db', condition: 'rak ne 1', score: '-INFINITY', spelling: 'id' }],
    }),
  },
  {
    name: 'A change of a blocked resource takes effect after its cleanup',
    kinds: ['change not in effect'],
    notice: /still blocked on/,
    holds(run, { detail }) {
      const [, name = ''] = /^(\w+) runs with its old parameter$/.exec(detail) ?? [];
      return [name, ...dependantsOf(run, [name])].some((each) => run.atExit.blocked.includes(each));
    },
    witness: witness(EDIT_DB, 'crm command', { follow: 'follow', circumstances: [{ kind: 'blocked', target: 'db' }] }),
  },
  {
    name: 'The low-level tools delete no references',
    kinds: REFUSALS,
    holds: (run, { other }) =>
      goesBy(run, 'tool', 'cibadmin') &&
      (isReferenced(run) || emptiesGroup(run)) &&
      (run.status !== 0 ||
        (other.status === 0 && constraintsIn(run.after.cib).some((each) => each.get('node') === REMOTE_NODE))),
    witness: witness({ kind: 'delete', target: 'db' }, 'tool', {
      constraints: [{ type: 'order', target: 'app', other: 'db', spelling: 'id' }],
    }),
  },
  {
    name: 'A move to the node on which the resource runs may be refused',
    kinds: REFUSALS,
    error: /Already in requested state|Requested item already exists/,
    holds: (run) =>
      intentsOf(run, 'move', 'move and clear').some(({ target, node }) =>
        primitivesOf(target).some((name) => nodesOf(run.before, name).includes(node) || isHandled(run, name)),
      ),
    witness: witness({ kind: 'move', target: 'db', node: 'node1' }, 'tool'),
  },
  {
    name: 'The web UI refuses a move that would not arrive',
    kinds: REFUSALS,
    error: /would not move to/,
    holds: (run, { other }) => goesBy(run, 'page') && hasNotArrived(other),
    witness: witness({ kind: 'move', target: 'db', node: 'node3' }, 'page', {
      otherRoute: 'crm command',
      capacities: [1, 1, 0],
    }),
  },
  {
    name: "A move ends its resource's ban from that node",
    kinds: ["operator's state ended"],
    holds: (run, { detail }) =>
      intentsOf(run, 'move and clear').some(
        ({ target, node }) =>
          detail === `constraint cli-ban-${target}-on-${node}` &&
          primitivesOf(target).some((name) => nodesOf(run.after, name).includes(node)),
      ),
    witness: witness({ kind: 'move and clear', target: 'db', node: 'node3' }, 'crm command', {
      circumstances: [earlier({ kind: 'ban', target: 'db', node: 'node3' })],
    }),
  },
  {
    name: 'crm runs an agent by hand only in maintenance mode',
    kinds: ['answers differ'],
    error: /Not in maintenance mode|must be running on this node/,
    holds: (run) =>
      targetsOf(run, 'start by hand', 'stop by hand').some((name) => !isInMaintenance(run, name)) ||
      targetsOf(run, 'stop by hand').some(
        (name) => !nodesOf(run.before, name).includes(LOCAL_NODE) || isHandled(run, name),
      ),
    witness: witness({ kind: 'stop by hand', target: 'db' }, 'pcs', { otherRoute: 'crm command' }),
  },
  {
    name: 'A restart, move or relocation judges only its end state',
    kinds: ['failure confirmed'],
    holds: (run) =>
      does(run, 'restart', 'move and clear', 'relocate') &&
      run.way.follow === 'no' &&
      run.agentRuns.every(({ resource, hasFailed }) => !hasFailed || !isDown(run.after, resource)),
    witness: witness({ kind: 'restart', target: 'db' }, 'crm command', FAILED_START),
  },
  {
    name: 'pcs and crm relocate different resources',
    kinds: ['answers differ'],
    error: /the relocation would not get/,
    holds: (run, { other }) =>
      goesBy(run, 'pcs') !== goesBy(other, 'pcs') &&
      other.status === 0 &&
      run.agentRuns.every(({ action }) => action === 'monitor') &&
      // A temporary constraint ties with an infinite stickiness, and gives way to a ban or a lack of capacity.
      /"-?INFINITY"|name="placement-strategy"/.test(serialize(run.before.cib.child('configuration') ?? run.before.cib)),
    witness: witness({ kind: 'relocate' }, 'pcs', {
      otherRoute: 'crm command',
      stickiness: 'INFINITY',
      circumstances: [{ kind: 'returned node', node: 'node1' }],
    }),
  },
  {
    name: 'Colocations that contradict each other are refused',
    kinds: REFUSALS,
    error: /colocations-contradict/,
    holds: (run) => {
      const pairsWith = (score: string): string[] =>
        constraintsOf(run).flatMap((each) =>
          each.type === 'colocation' && each.score === score
            ? [serviceOf(each.target), serviceOf(each.other)].sort().join()
            : [],
        );
      return pairsWith('INFINITY').some((pair) => pairsWith('-INFINITY').includes(pair));
    },
    witness: witness(
      { kind: 'constrain', constraint: { type: 'colocation', target: 'shop', other: 'db', score: '-INFINITY' } },
      'crm command',
      { constraints: [{ type: 'colocation', target: 'db', other: 'fs', score: 'INFINITY', spelling: 'id' }] },
    ),
  },
  {
    name: 'A ban by pcs that waits needs its resource to run',
    kinds: FAILURES,
    error: /is not running on any node/,
    holds: (run) =>
      goesBy(run, 'pcs') &&
      colleaguesIntents(run.happened).some(({ kind }) => kind === 'stop') &&
      targetsOf(run, 'ban').some((name) => isDown(run.atExit, name)),
    witness: witness({ kind: 'ban', target: 'db', node: 'node1' }, 'pcs', {
      follow: 'wait',
      interferences: [
        { kind: 'colleague writes', at: { step: 'sleep', nth: 0 }, intent: { kind: 'stop', target: 'db' } },
      ],
    }),
  },
  {
    name: 'An ordering cycle is refused even if its resources are down',
    kinds: ['false refusal'],
    error: /ordering cycle/,
    holds: (run) =>
      intentsOf(run, 'constrain')
        .flatMap(({ constraint }) => (constraint.type === 'order' ? primitivesOf(constraint.target) : []))
        .some((name) => dependantsOf(run, [name]).includes(name)),
    witness: witness({ kind: 'constrain', constraint: { type: 'order', target: 'db', other: 'app' } }, 'crm command', {
      constraints: [{ type: 'order', target: 'app', other: 'db', spelling: 'id' }],
      circumstances: [earlier({ kind: 'stop', target: 'db' })],
    }),
  },
  {
    name: 'Only crm restarts a resource that is down',
    kinds: ['answers differ'],
    error: /is not running anywhere and so cannot be restarted/,
    holds: (run) =>
      targetsOf(run, 'restart').every((name) => isDown(run.before, name) || run.before.blocked.includes(name)),
    witness: witness({ kind: 'restart', target: 'db' }, 'pcs', {
      otherRoute: 'crm command',
      circumstances: [earlier({ kind: 'stop', target: 'db' })],
    }),
  },
  {
    name: "crm's restart ends the stop of the resource that it names",
    kinds: ["operator's state ended"],
    holds(run, { detail }) {
      const started = targetsOf(run, 'restart').flatMap((name) =>
        isDown(run.before, name) ? `${name} is disabled` : [],
      );
      return (
        run.way.spelling !== 'tag' &&
        !goesBy(run, 'pcs', 'tool', 'page') &&
        detail.split('; ').every((fact) => started.includes(fact))
      );
    },
    witness: witness({ kind: 'restart', target: 'db' }, 'crm command', {
      circumstances: [earlier({ kind: 'stop', target: 'db' })],
    }),
  },
  {
    name: 'The record of what may run on an absent node is not erased',
    kinds: ['false refusal'],
    error: /would erase the record that (\w+)/,
    holds(run, { named }) {
      const leaving = [run.before.absentNode, ...targetsOf(run, 'delete')];
      const isThere = nodesOf(run.before, named).some((node) => leaving.includes(node));
      return isThere || run.before.isUnfenced || (isHandled(run, named) && leaving.some(Boolean));
    },
    witness: witness({ kind: 'remove node', node: 'node1' }, 'crm command', {
      circumstances: [{ kind: 'stopped node', node: 'node1', after: { kind: 'manage', target: 'db', isOn: false } }],
    }),
  },
  {
    name: 'A running node cannot be removed',
    kinds: REFUSALS,
    error: /is (?:still )?active|is UNCLEAN/,
    holds: (run) =>
      intentsOf(run, 'remove node').some(({ node }) => node !== run.before.absentNode || run.before.isUnfenced),
    witness: witness({ kind: 'remove node', node: 'node3' }, 'crm command'),
  },
  {
    name: 'Removing a resource whose dependant cannot stop needs force',
    kinds: ['false refusal'],
    error: /cannot stop, because a dependant is blocked/,
    holds: (run) =>
      dependantsOf(run, targetsOf(run, ...REMOVALS)).some(
        (name) => run.before.blocked.includes(name) || (mayRun(run, name) && isUnmanaged(run, name)),
      ),
    witness: witness({ kind: 'delete', target: 'shop' }, 'page', {
      circumstances: [earlier({ kind: 'manage', target: 'ip', isOn: false })],
    }),
  },
  {
    name: 'Removing an unmanaged resource that runs needs force',
    kinds: REFUSALS,
    error:
      /will be stopped although it is unmanaged or in maintenance|is unmanaged\n.* not stopped, removing|Unmanaged resources would keep running/,
    holds(run) {
      const removed = targetsOf(run, ...REMOVALS);
      const hosted = [...run.before.places].flatMap(([name, nodes]) =>
        nodes.some((node) => removed.includes(node)) ? name : [],
      );
      return [...removed, ...hosted].some(
        (name) => mayRun(run, name) && (isUnmanaged(run, name) || isUnmanaged(run, name, intendedBy(run))),
      );
    },
    witness: witness({ kind: 'delete', target: 'db' }, 'crm command', {
      circumstances: [earlier({ kind: 'manage', target: 'db', isOn: false })],
    }),
  },
  {
    name: 'Removing or renaming a blocked resource needs force',
    kinds: REFUSALS,
    error: /is blocked on \S+, and removing it|is blocked\n.* not stopped, removing/s,
    holds: (run) => targetsOf(run, ...REMOVALS).some((name) => run.before.blocked.includes(name)),
    witness: witness({ kind: 'rename', target: 'db' }, 'crm command', {
      hasFencing: false,
      circumstances: [{ kind: 'blocked', target: 'db' }],
    }),
  },
  {
    name: 'pcs keeps a constraint that has one set left',
    kinds: ['answers differ'],
    holds(run, { other }) {
      const ids = constraintsIn(other.after.cib).map(({ id }) => id);
      const kept = constraintsIn(run.after.cib).filter(({ id }) => !ids.includes(id));
      const isLone = kept.length > 0 && kept.every((each) => each.elements('resource_set').length === 1);
      return does(run, 'delete') && goesBy(run, 'pcs', 'page') && run.status === other.status && isLone;
    },
    witness: witness({ kind: 'delete', target: 'db' }, 'pcs', {
      otherRoute: 'crm command',
      constraints: [{ type: 'colocation', target: 'app', other: 'db', score: 'INFINITY', spelling: 'set' }],
    }),
  },
  {
    name: "The library overrides no member's own setting",
    kinds: ['answers differ'],
    notice: /Do you want to override '(\S+)' for child/,
    holds: (run, { named }) =>
      goesBy(run, 'library') &&
      targetsOf(run, 'stop', 'start', 'manage', 'maintain', 'demote').some(
        (name) => pairsOf(resourceIn(run.before.cib, name), 'meta_attributes', named).length > 0,
      ),
    witness: {
      ...witness({ kind: 'manage', target: 'db', isOn: true }, 'library', {
        otherRoute: 'crm command',
        circumstances: [{ kind: 'by hand', target: 'db', after: { kind: 'manage', target: 'db', isOn: false } }],
      }),
      way: { route: 'library', spelling: 'group', follow: 'no' },
    },
  },
  {
    name: 'What a plan starts has to run',
    kinds: ['false failure'],
    error: /not running: ([a-z]+)/,
    holds(run, { named }) {
      const { before, atExit } = run;
      const isBanned =
        ruledBy(run, 'defined pingd').includes(named) &&
        nodesOf(atExit, 'ping').some((node) => !nodesOf(before, 'ping').includes(node));
      return isDown(before, named) && isDown(atExit, named) && (isBanned || atExit.isUnfenced);
    },
    witness: witness({ kind: 'standby', node: 'node1', isOn: false }, 'crm command', {
      follow: 'follow',
      capacities: [4, 0, 0],
      constraints: [{ type: 'rule', target: 'db', condition: 'defined pingd', score: '-INFINITY', spelling: 'id' }],
      circumstances: [earlier({ kind: 'standby', node: 'node1', isOn: true })],
    }),
  },
  {
    name: "An outage through an agent's attribute fails the change",
    kinds: ['false failure'],
    error: /(?:running|promoted): ([a-z]+)/,
    holds(run, { named, other }) {
      const hasLost = (name: string): boolean => nodesOf(other.after, name).length < nodesOf(run.before, name).length;
      return (
        ruledBy(run, 'not_defined pingd').includes(named) &&
        hasLost('ping') &&
        [named, `${named} promoted`].some(hasLost)
      );
    },
    witness: witness({ kind: 'ban', target: 'pings', node: 'node1' }, 'crm command', {
      follow: 'follow',
      constraints: [
        { type: 'rule', target: 'workers', condition: 'not_defined pingd', score: '-INFINITY', spelling: 'id' },
      ],
    }),
  },
  {
    name: 'Only a command has the goal of a move',
    kinds: ['answers differ'],
    error: /is running on node\d.*crm resource why/,
    holds: (run, { other }) => goesByFile(other) && other.status === 0 && hasNotArrived(run) && hasNotArrived(other),
    witness: witness({ kind: 'move', target: 'db', node: 'node3' }, 'saved file', {
      follow: 'follow',
      otherRoute: 'crm command',
      capacities: [1, 0, 0],
    }),
  },
  {
    name: 'A file may name a node that does not exist',
    kinds: ['answers differ'],
    error: /Not our node|[Nn]ode '\w+' (?:not found|does not)/,
    holds(run, { other }) {
      const known = [REMOTE_NODE, ...elementsNamed(run.before.cib, 'node').map((node) => node.get('uname'))];
      return constraintsIn(other.after.cib).some((each) => each.has('node') && !known.includes(each.get('node')));
    },
    witness: witness({ kind: 'move', target: 'db', node: 'nod2' }, 'crm command', { otherRoute: 'applied file' }),
  },
  {
    name: "`apply` reverts a colleague's parameter",
    kinds: ["colleague's change reverted"],
    notice: /- .*params state=theirs/,
    holds: (run, { detail }) =>
      goesBy(run, 'applied file') &&
      /^\w+ has the state theirs$/.test(detail) &&
      without(factsOf(run.after.cib), factsOf(intendedBy(run))).every(
        (fact) => !fact.startsWith(`${subjectOf(detail)} has the state`),
      ),
    witness: witness({ kind: 'describe', target: 'db' }, 'applied file', {
      interferences: [
        {
          kind: 'colleague writes',
          at: { step: 'pause', nth: 0 },
          intent: { kind: 'parameter', target: 'db', value: 'theirs' },
        },
      ],
    }),
  },
  {
    name: "`apply` does not delete or rename what has an operator's state",
    kinds: REFUSALS,
    error: /this change cannot keep the /,
    holds(run) {
      const ids = [...targetsOf(run, ...REMOVALS), ...intentsOf(run, ...REMOVALS).map(({ target }) => target)];
      const states = without(factsOf(run.before.cib), factsOf(run.pristine));
      return states.some((fact) => fact.split(/[ -]/).some((word) => ids.includes(word)));
    },
    witness: witness({ kind: 'rename', target: 'db' }, 'applied file', {
      circumstances: [earlier({ kind: 'stop', target: 'db' })],
    }),
  },
  {
    name: 'Fencing is not disabled while an unfenced node may run a service',
    kinds: ['false refusal'],
    error: /this would end the protection of/,
    holds: (run) =>
      does(run, 'property') &&
      run.before.isUnfenced &&
      [...run.before.places.values()].flat().includes(run.before.absentNode ?? ''),
    witness: witness({ kind: 'property', name: 'fencing-enabled', value: 'false' }, 'crm command', {
      services: ['replicas'],
      circumstances: [{ kind: 'lost node', node: 'node2', isFenced: false }],
    }),
  },
  {
    name: 'A copy that was started outside the cluster is unknown',
    kinds: ['second copy'],
    holds: (run, { detail }) =>
      targetsOf(run, 'start by hand').some(
        (name) =>
          isHandled(run, name) &&
          detail === `${name} on ${[...nodesOf(run.before, name), LOCAL_NODE].sort().join(', ')}`,
      ),
    witness: witness({ kind: 'start by hand', target: 'db' }, 'tool', {
      stickiness: '0',
      circumstances: [
        { kind: 'by hand', target: 'db', after: { kind: 'manage', target: 'db', isOn: false }, node: 'node3' },
      ],
    }),
  },
  {
    name: "A new parameter clears its resource's failures",
    kinds: ['bad rollback'],
    holds: (run, { detail }) =>
      run.writes.length > 0 &&
      targetsOf(run, 'parameter').some((name) => RegExp(`^fail-count-${name}#\\S+ was cleaned up$`).test(detail)),
    witness: witness(EDIT_DB, 'crm command', {
      follow: 'rollback',
      circumstances: [{ kind: 'failed', target: 'db' }],
      interferences: [{ kind: 'SIGKILL', write: 0 }],
    }),
  },
];
