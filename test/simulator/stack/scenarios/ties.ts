/** For each kind of tie, an action must wait for one that lasts minutes, while an unrelated service recovers. */
import assert from 'node:assert/strict';
import type { Request } from '../../../../cib/operations/request.js';
import { meta, pairs } from '../../../harness/cib.js';
import { CONTAINER, GUEST, REMOTE, service } from '../configuration.js';
import { type Features, PLAIN } from '../features.js';
import type { LongAction, Selection } from '../long-actions.js';
import { failService } from '../long-faults.js';
import { merge, metaAttributes, parameter, refresh, remove, replaceExtra, targetRole } from '../operator.js';
import type { Settings } from '../options.js';
import type { Run } from '../run.js';
import type { Site } from '../site.js';
import { apply, beginLongAction, LONG_TIMINGS, logOf, nodeOf, type Scenario } from './steps.js';

/** Cases name the nodes `dc`, `one` and `two`, by their roles when the cluster has started. */
const ROLES = ['dc', 'one', 'two'];
const AFTERMATH_MS = 30_000;

interface Stage {
  readonly site: Site;
  /** Replaces the roles by the names of their nodes. */
  named(text: string): string;
}

/** It returns a change of the CIB, or acts by itself. */
type Step = (stage: Stage) => Request | undefined;

interface Case {
  readonly features?: Partial<Features>;
  readonly setUp?: readonly Step[];
  /** `TASK RESOURCE NODE` of the long action. */
  readonly long: string;
  readonly cause: Step;
  /** How the CIB comes to lack its pending entry. */
  readonly entry?: 'late' | 'erased';
  readonly meanwhile?: readonly Step[];
  /** What must happen after the long action, and not during it: `TASK RESOURCE NODE`, or `shutdown NODE`. */
  readonly waits: readonly string[];
  /** What must not happen at all. */
  readonly never?: readonly string[];
  /** The service that crashes meanwhile, if not `x`; false if every service is tied. */
  readonly bystander?: string | false;
}

const constraint =
  (xml: string): Step =>
  ({ named }) =>
    merge('constraints', named(xml));
const on = (id: string, node: string): Step =>
  constraint(`<rsc_location id="at-${id}" rsc="${id}" node="${node}" score="INFINITY"/>`);
const ban = (id: string, node: string): Step =>
  constraint(`<rsc_location id="ban-${id}-${node}" rsc="${id}" node="${node}" score="-INFINITY"/>`);
const unban =
  (id: string, node: string): Step =>
  ({ named }) =>
    remove('rsc_location', named(`ban-${id}-${node}`));
const lead = (node: string): Step =>
  constraint(`<rsc_location id="lead" rsc="db-clone" role="Promoted" node="${node}" score="500"/>`);
const order = (first: string, then: string, kind: string): Step =>
  constraint(`<rsc_order id="${first}-${then}" first="${first}" then="${then}" kind="${kind}"/>`);
const start = (id: string) => () => targetRole(id, 'Started');
const stop = (id: string) => () => targetRole(id, 'Stopped');
const restart = (id: string) => () => parameter(id, 1);
const reprobe =
  (id: string): Step =>
  ({ site }) =>
    void refresh(site, id);

/** A primitive whose `target-role` the steps above can change. */
const stopped = ({ site }: Stage, id: string, settings: Settings = {}): string =>
  service(site.configuration, id, meta(`${id}-operator`, { 'target-role': 'Stopped', ...settings }));
const resources = (xml: string): Request => merge('resources', `<resources>${xml}</resources>`);
const add =
  (id: string, settings?: Settings): Step =>
  (stage) =>
    resources(stopped(stage, id, settings));
const addClone =
  (settings: Settings): Step =>
  ({ site }) =>
    resources(`<clone id="p-clone">${meta('p-clone', settings)}${service(site.configuration, 'p')}</clone>`);

/** Each of these resources fills a node. */
const filling = (...ids: string[]): Step[] => [
  ...ROLES.map(
    (role): Step =>
      ({ site, named }) => {
        const { id, name } = nodeOf(site, named(role));
        return merge(
          'nodes',
          `<node id="${id}" uname="${name}">${pairs('utilization', `${name}-load`, { cpu: 1 })}</node>`,
        );
      },
  ),
  ...ids.map(
    (id) => () => resources(`<primitive id="${id}">${pairs('utilization', `${id}-load`, { cpu: 1 })}</primitive>`),
  ),
];

const withOptions = (options: Settings) => ({ options: { ...PLAIN.options, ...options } });
const MIGRATING_GUEST = { guest: { 'allow-migrate': 'true', 'remote-allow-migrate': 'true' } };
const PROMOTABLE = { promotionScores: [10, 10, 10, 10] };
const UTILIZATION = withOptions({ 'placement-strategy': 'utilization' });

/** `q` is told to start during the start of `p`. */
const startsAfter = (node: string, ...ties: Step[]): Case => ({
  setUp: [add('p'), add('q'), on('p', 'one'), on('q', node), ...ties],
  long: 'start p one',
  cause: start('p'),
  meanwhile: [start('q')],
  waits: [`start q ${node}`],
});

/** `q` is told to start during the promotion of `db`. */
const startsAfterPromotion = (...ties: Step[]): Case => ({
  features: PROMOTABLE,
  setUp: [add('q'), lead('one'), ...ties],
  long: 'promote db two',
  cause: lead('two'),
  meanwhile: [start('q')],
  waits: ['start q two'],
});

const MOVES_ON: Case = {
  setUp: [on('a', 'dc')],
  long: 'start a one',
  cause: on('a', 'one'),
  meanwhile: [on('a', 'two')],
  waits: ['stop a one', 'start a two'],
};

const MIGRATES = {
  features: { hasVm: true },
  setUp: [on('vm', 'one')],
  long: 'migrate_to vm one',
  cause: on('vm', 'two'),
} as const;

const CASES: Readonly<Record<string, Case>> = {
  'a move waits for a long start': MOVES_ON,
  'a move waits for a long start whose pending entry is late': { ...MOVES_ON, entry: 'late' },
  'a move waits for a long start whose pending entry is erased': { ...MOVES_ON, entry: 'erased' },
  'a mandatory order waits for a long start': startsAfter('two', order('p', 'q', 'Mandatory')),
  'an optional order waits for a long start': startsAfter('two', order('p', 'q', 'Optional')),
  'a healthy resource does not stop for a start that waits': {
    ...startsAfter('dc', order('p', 'q', 'Optional'), start('q')),
    meanwhile: [on('q', 'two')],
    waits: ['stop q dc', 'start q two'],
  },
  'a serialized start waits for a long start that it follows': startsAfter('two', order('p', 'q', 'Serialize')),
  'a serialized start waits for a long start that it would precede': startsAfter('two', order('q', 'p', 'Serialize')),
  'a colocated start waits for a long start': startsAfter(
    'one',
    constraint('<rsc_colocation id="q-p" rsc="q" with-rsc="p" score="INFINITY"/>'),
  ),
  'an order waits for a long promotion': startsAfterPromotion(
    on('q', 'two'),
    constraint('<rsc_order id="db-q" first="db-clone" first-action="promote" then="q" then-action="start"/>'),
  ),
  'a colocation waits for a long promotion': startsAfterPromotion(
    constraint('<rsc_colocation id="q-db" rsc="q" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>'),
  ),
  'a member of a group waits for the long start of the one before': {
    ...startsAfter('one'),
    setUp: [
      (stage) => resources(`<group id="pq">${stopped(stage, 'p')}${stopped(stage, 'q')}</group>`),
      on('pq', 'one'),
    ],
  },
  'an instance beyond clone-max waits for a long stop': {
    setUp: [addClone({ 'clone-max': 2 }), ban('p-clone', 'two')],
    long: 'stop p one',
    cause: ban('p-clone', 'one'),
    meanwhile: [unban('p-clone', 'two')],
    waits: ['start p two'],
  },
  'a promotion beyond promoted-max waits for a long demotion': {
    features: PROMOTABLE,
    setUp: [lead('one')],
    long: 'demote db one',
    cause: lead('two'),
    waits: ['promote db two'],
  },
  'a clone with notifications waits for the long start of an instance': {
    setUp: [addClone({ notify: 'true' }), ban('p-clone', 'one')],
    long: 'start p one',
    cause: unban('p-clone', 'one'),
    meanwhile: [ban('p-clone', 'two')],
    waits: ['notify p dc', 'stop p two'],
  },
  'a clone waits for a long post-notification': {
    setUp: [addClone({ notify: 'true' }), ban('p-clone', 'one')],
    long: 'notify p one',
    cause: unban('p-clone', 'one'),
    meanwhile: [ban('p-clone', 'two')],
    waits: ['notify p dc', 'stop p two'],
  },
  'an order after a clone waits for a long post-notification': {
    setUp: [
      addClone({ notify: 'true' }),
      ban('p-clone', 'one'),
      add('q'),
      on('q', 'two'),
      order('p-clone', 'q', 'Optional'),
    ],
    long: 'notify p one',
    cause: unban('p-clone', 'one'),
    meanwhile: [start('q')],
    waits: ['start q two'],
  },
  'the post-notifications of a long start are sent': {
    setUp: [addClone({ notify: 'true' }), ban('p-clone', 'one')],
    long: 'start p one',
    cause: unban('p-clone', 'one'),
    waits: ['notify p dc', 'notify p one', 'notify p two'],
  },
  'a start waits for a long pre-notification, which is not repeated': {
    setUp: [addClone({ notify: 'true' }), ban('p-clone', 'one')],
    long: 'notify p two',
    cause: unban('p-clone', 'one'),
    waits: ['start p one'],
  },
  'a start waits for the capacity that a long stop frees': {
    features: UTILIZATION,
    setUp: [
      add('p'),
      add('q'),
      ...filling('p', 'q'),
      on('p', 'one'),
      on('q', 'one'),
      ban('q', 'dc'),
      ban('q', 'two'),
      start('p'),
    ],
    long: 'stop p one',
    cause: stop('p'),
    meanwhile: [start('q')],
    waits: ['start q one'],
  },
  'a start waits for the capacity that a long migration takes': {
    ...MIGRATES,
    features: { hasVm: true, ...UTILIZATION },
    setUp: [on('vm', 'one'), add('q'), ...filling('vm', 'q'), on('q', 'two')],
    meanwhile: [stop('vm'), start('q')],
    waits: ['start q two'],
  },
  'a long migration ends on its target, although no constraint prefers that any more': {
    ...MIGRATES,
    meanwhile: [() => remove('rsc_location', 'at-vm'), ban('vm', 'one')],
    waits: ['migrate_from vm two', 'stop vm one'],
    never: [String.raw`start vm \w+`],
  },
  'a stop waits for a long migration': { ...MIGRATES, meanwhile: [stop('vm')], waits: ['stop vm one', 'stop vm two'] },
  'the shutdown of its target waits for a long migration': {
    ...MIGRATES,
    meanwhile: [({ site, named }) => void site.machineOf(named('two'))?.shutDown()],
    waits: ['shutdown two'],
  },
  'a renamed resource waits for the long stop under its old name': {
    // A deleted resource has no operations of its own.
    features: { operationDefaults: { timeout: '5min' } },
    long: 'stop x',
    cause: ({ site }) => replaceExtra(site.configuration, 'y'),
    meanwhile: [add('q')],
    waits: [String.raw`start y \w+`],
    bystander: false,
  },
  'the move of a remote connection waits for a long start behind it': {
    features: { remote: 'movable' },
    setUp: [on(REMOTE, 'one')],
    long: `start r ${REMOTE}`,
    cause: restart('r'),
    meanwhile: [on(REMOTE, 'two')],
    waits: [`migrate_to ${REMOTE} one`],
  },
  'the move of a remote connection waits for a long probe behind it': {
    features: { remote: 'movable' },
    setUp: [on(REMOTE, 'one'), add('p')],
    long: `probe p ${REMOTE}`,
    cause: reprobe('p'),
    meanwhile: [on(REMOTE, 'two')],
    waits: [`migrate_to ${REMOTE} one`],
  },
  'the move of a remote connection waits for a long notification behind it': {
    features: { remote: 'movable' },
    setUp: [on(REMOTE, 'one'), addClone({ notify: 'true' }), ban('p-clone', REMOTE)],
    long: `notify p ${REMOTE}`,
    cause: unban('p-clone', REMOTE),
    meanwhile: [on(REMOTE, 'two')],
    waits: [`migrate_to ${REMOTE} one`],
  },
  'the migration of a guest waits for a long notification in it': {
    features: MIGRATING_GUEST,
    setUp: [on(CONTAINER, 'one'), ban('x', GUEST), addClone({ notify: 'true' }), ban('p-clone', GUEST)],
    long: `notify p ${GUEST}`,
    cause: unban('p-clone', GUEST),
    meanwhile: [on(CONTAINER, 'two')],
    waits: [`migrate_to ${CONTAINER} one`],
  },
  'the migration of a guest waits for a long start in it': {
    features: MIGRATING_GUEST,
    setUp: [on(CONTAINER, 'one'), ban('x', GUEST)],
    long: `start w ${GUEST}`,
    cause: restart('w'),
    meanwhile: [on(CONTAINER, 'two')],
    waits: [`migrate_to ${CONTAINER} one`],
  },
  'a stop in a guest waits for the long migration of that guest': {
    features: MIGRATING_GUEST,
    setUp: [on(CONTAINER, 'one')],
    long: `migrate_to ${CONTAINER} one`,
    cause: on(CONTAINER, 'two'),
    meanwhile: [stop('w')],
    waits: [`stop w ${GUEST}`],
    bystander: false,
  },
  'a guest is not restarted after a calculation during its long migration': {
    features: { guest: { 'allow-migrate': 'true' } },
    setUp: [on(CONTAINER, 'one')],
    long: `migrate_to ${CONTAINER} one`,
    cause: on(CONTAINER, 'two'),
    meanwhile: [add('q')],
    waits: [`migrate_from ${CONTAINER} two`],
    never: [`start ${CONTAINER} two`, `start w ${GUEST}`],
    bystander: false,
  },
  'a start waits for a long probe on another node': {
    setUp: [add('p'), on('p', 'two')],
    long: 'probe p one',
    cause: reprobe('p'),
    meanwhile: [start('p')],
    waits: ['start p two'],
  },
  'a ban does not stop a healthy resource whose start waits': {
    setUp: [
      add('p'),
      add('q'),
      on('p', 'one'),
      ban('q', 'dc'),
      ban('q', 'one'),
      order('p', 'q', 'Optional'),
      start('q'),
    ],
    long: 'start p one',
    cause: start('p'),
    meanwhile: [unban('q', 'dc'), ban('q', 'two')],
    waits: ['stop q two', 'start q dc'],
  },
  'a resource does not move away from a colocated one that waits': {
    setUp: [
      ...['p', 'q', 's'].map((id) => add(id)),
      on('p', 'one'),
      on('s', 'two'),
      constraint('<rsc_colocation id="q-with-s" rsc="q" with-rsc="s" score="INFINITY"/>'),
      order('p', 'q', 'Optional'),
      start('s'),
      start('q'),
    ],
    long: 'start p one',
    cause: start('p'),
    meanwhile: [on('s', 'dc')],
    waits: ['stop s two', 'stop q two', 'start s dc'],
  },
  'a healthy resource does not stop for a move to a node without a free slot': {
    features: withOptions({ 'node-action-limit': 1 }),
    setUp: [add('p'), add('q'), on('p', 'one'), on('q', 'two'), start('q'), on('x', 'dc')],
    long: 'start p one',
    cause: start('p'),
    meanwhile: [on('q', 'one')],
    waits: ['stop q two', 'start q one'],
  },
  'a long probe keeps what is colocated with its resource from stopping': {
    setUp: [
      add('p'),
      add('q'),
      on('p', 'one'),
      constraint('<rsc_colocation id="q-with-p" rsc="q" with-rsc="p" score="INFINITY"/>'),
      start('p'),
      start('q'),
      () => metaAttributes('p', { 'is-managed': 'false' }),
    ],
    long: 'probe p one',
    cause: reprobe('p'),
    waits: [],
    never: ['stop q one'],
  },
  'a long start counts against node-action-limit': {
    ...startsAfter('one'),
    features: withOptions({ 'node-action-limit': 1 }),
  },
  'a long start counts against batch-limit': { ...startsAfter('two'), features: withOptions({ 'batch-limit': 1 }) },
  'a move to a third node follows a long migration, and restarts nothing': {
    ...MIGRATES,
    meanwhile: [on('vm', 'dc')],
    waits: ['migrate_from vm two', 'migrate_to vm two', 'migrate_from vm dc'],
    never: ['start vm dc'],
  },
  'a long migration counts against migration-limit': {
    ...MIGRATES,
    features: { hasVm: true, ...withOptions({ 'migration-limit': 1 }) },
    setUp: [on('vm', 'one'), add('p', { 'allow-migrate': 'true' }), on('p', 'one'), start('p')],
    meanwhile: [on('p', 'dc')],
    waits: ['migrate_to p one'],
  },
};

/** The log line of an action that reaches its node's controller. */
function lineOf(action: string): RegExp {
  const [task, subject, node] = action.split(' ');
  if (task === 'shutdown')
    return new RegExp(`${subject} notice: State transition \\w+ -> S_STOPPING|${subject} is down`);
  return new RegExp(`Requesting local execution of ${task} operation for ${subject} on ${node}`);
}

function stageOf(site: Site): Stage {
  const dc = site.dc?.node.name as string;
  const names = [dc, ...site.nodelist.map(({ name }) => name).filter((name) => name !== dc)];
  return { site, named: (text) => text.replace(/\b(?:dc|one|two)\b/g, (role) => names[ROLES.indexOf(role)] as string) };
}

function hideEntry(site: Site, action: LongAction, entry: Case['entry']): void {
  if (entry === 'late') site.longActions.delayPendingEntry(action);
  if (entry === 'erased') site.timeline.after(500, () => refresh(site, action.resource));
}

async function play(run: Run, { setUp = [], long, cause, entry, meanwhile = [], ...expected }: Case): Promise<void> {
  const { site } = run;
  const { waits, never = [], bystander = 'x' } = expected;
  const stage = stageOf(site);
  const take = (step: Step): void => {
    const request = step(stage);
    if (request) void site.change(site.dc, request);
  };
  for (const step of setUp) await apply(run, step(stage) as Request);
  const [task, resource, node] = stage.named(long).split(' ');
  const selection = { task, resource, ...(node && { node }) } as Selection;
  const { endsAt } = await beginLongAction(
    run,
    selection,
    () => take(cause),
    (action) => hideEntry(site, action, entry),
  );
  const begin = site.log.length;
  // By then, the long action is the only one that runs.
  await run.pass(2000);
  for (const step of meanwhile) take(step);
  await run.pass(15_000);
  if (bystander) failService(run, bystander, false);
  await run.pass(endsAt - site.timeline.now - 1);
  const during = site.log.slice(begin).join('\n');
  const isIdle = site.dc?.controller?.controller.state === 'S_IDLE';
  const after = await logOf(run, AFTERMATH_MS);
  for (const action of waits) assert(!lineOf(stage.named(action)).test(during), `${action} has not waited`);
  assert(!isIdle, 'the DC is idle during the long action');
  for (const action of waits) assert(lineOf(stage.named(action)).test(after), `${action} is forgotten`);
  for (const action of never) assert(!lineOf(stage.named(action)).test(during + after), `${action} is needless`);
  assert.deepEqual(site.power.switched, []);
  await run.oracle.checkIdle();
}

export const TIES: Readonly<Record<string, Scenario>> = Object.fromEntries(
  Object.entries(CASES).map(([name, tie]) => [
    name,
    { features: { timings: LONG_TIMINGS, hasExtra: true, ...tie.features }, play: (run: Run) => play(run, tie) },
  ]),
);
