/** Sequences that once broke a promise, and that the fixed seeds may not draw. */
import { type Habits, INVALID, type Name, PLAIN_HABITS, type Scope, type Sequence, type Step } from './sequence.js';

type Extras = Partial<Record<Name, Partial<Habits>> & Pick<Sequence, 'link' | 'stackSeed'>>;

export function sequence(steps: readonly Step[], { link = 'none', stackSeed = 1, ...habits }: Extras = {}): Sequence {
  const of = (name: Name): Habits => ({ ...PLAIN_HABITS, ...habits[name] });
  return { link, habits: { db: of('db'), app: of('app'), extra: of('extra') }, steps, stackSeed };
}

export const unmanage = (scope: Scope = 'cluster', node = 'node1'): Step => ({
  kind: 'unmanage',
  scope,
  target: 'db',
  node,
});

export const restart = (node: string, staysAway = false): Step => ({
  kind: 'node restarts',
  how: 'daemons',
  node,
  staysAway,
});

export const DB_TO_NODE2 = { target: 'db', node: 'node2' } as const;

const ON_NODE1 = { target: 'db', node: 'node1' } as const;
const CHANGE_DB: Step = { kind: 'parameter', target: 'db', value: 'b' };
const unmanageApp: Step = { kind: 'unmanage', scope: 'resource', target: 'app', node: 'node1' };
const HELD_BY_APP: Extras = { link: 'constraints', db: { isHeldByDependant: true } };

export const FIXED: Readonly<Record<string, Sequence>> = {
  'an invalid parameter of a new resource': sequence([{ kind: 'create', value: INVALID }], {
    extra: { validatesAlways: true },
  }),
  'a move to a node that lacks the program': sequence([
    { kind: 'upgrade', ...DB_TO_NODE2 },
    { kind: 'move', ...DB_TO_NODE2 },
  ]),
  'a stop during an upgrade, with the status 127': sequence(
    [
      { kind: 'upgrade', ...ON_NODE1 },
      { kind: 'restart', target: 'db' },
    ],
    { db: { missing: 127 } },
  ),
  'maintenance mode with an agent that denies probes': sequence([unmanage()], {
    link: 'group',
    db: { deniesProbes: true },
  }),
  'a broken agent on a passive node after maintenance mode': sequence([
    unmanage('node', 'node2'),
    { kind: 'agent broken', ...DB_TO_NODE2 },
  ]),
  'a service that has left its program behind': sequence([
    unmanage(),
    { kind: 'move by hand', ...DB_TO_NODE2 },
    { kind: 'program removed', ...ON_NODE1 },
  ]),
  'the confirmation of an unclean node that is online': sequence([
    { kind: 'fencing fails' },
    { kind: 'stuck', target: 'db' },
    { kind: 'move', ...DB_TO_NODE2 },
    { kind: 'confirm', node: 'node1' },
  ]),
  'a manual start of a stopped resource': sequence([
    { kind: 'stop', target: 'db' },
    { kind: 'debug-start', ...DB_TO_NODE2 },
  ]),
  'a move by hand to a node that then stops': sequence([
    unmanage(),
    { kind: 'move by hand', ...DB_TO_NODE2 },
    restart('node2', true),
    { kind: 'manage' },
  ]),
  'a new identity before a restart in maintenance mode': sequence([unmanage(), CHANGE_DB, restart('node1')], {
    db: { isIdentified: true },
  }),
  'a group that is deleted in maintenance mode': sequence([unmanage(), { kind: 'delete both' }], {
    link: 'group',
    db: { isHeldByDependant: true },
  }),
  'a restart under a dependant that is unmanaged': sequence([unmanageApp, CHANGE_DB], HELD_BY_APP),
  'a standby under a dependant that is unmanaged': sequence(
    [unmanageApp, { kind: 'standby', node: 'node1' }],
    HELD_BY_APP,
  ),
  'a service that cannot stop once its dependant is managed again': sequence(
    [unmanageApp, { kind: 'stuck', target: 'db' }, CHANGE_DB],
    { link: 'constraints' },
  ),
  'a rename in maintenance mode, under a dependant': sequence(
    [unmanage(), { kind: 'rename', target: 'db' }],
    HELD_BY_APP,
  ),
  'a refresh after such a rename': sequence(
    [unmanage(), { kind: 'rename', target: 'db' }, { kind: 'refresh', target: 'app' }],
    HELD_BY_APP,
  ),
  'a refresh of the unmanaged dependant of a blocked resource': sequence(
    [unmanageApp, CHANGE_DB, { kind: 'refresh', target: 'app' }],
    HELD_BY_APP,
  ),
  'a deletion in maintenance mode, under a dependant': sequence(
    [unmanage(), { kind: 'delete', target: 'db', route: 'tool' }],
    { ...HELD_BY_APP, link: 'group' },
  ),
  'a tool deletes the first member of a group, and leaves the others running': sequence(
    [{ kind: 'delete', target: 'db', route: 'tool' }],
    { ...HELD_BY_APP, link: 'group' },
  ),
  'a move by hand that probes deny, from a node that lacks the program': sequence(
    [unmanage(), { kind: 'program removed', ...ON_NODE1 }, { kind: 'move by hand', target: 'app', node: 'node2' }],
    { link: 'constraints', db: { deniesProbes: true } },
  ),
  'the rollback of maintenance mode beside a stopped node': sequence([unmanage('trial'), restart('node1', true)]),
  'a corrected parameter that every probe has rejected': sequence([{ kind: 'create', value: INVALID }], {
    extra: { validatesAlways: true, rejection: 2 },
  }),
};
