import t from 'tap';
import type { Action } from '../../../cib/cluster/model/action.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';

type Result = readonly [task: string, exit: number, more?: string];

const STARTED: Result = ['start', 0];
const STOPPED: Result = ['stop', 0];
const FAILED: Result = ['monitor', 1];
const UP = 'in_ccm="true" crmd="online" join="member" expected="member"';
const LOST = 'in_ccm="false" crmd="offline" join="member" expected="member"';
const DOWN = 'in_ccm="false" crmd="offline" join="down" expected="down"';

const isRemote = (id: string): boolean => id === 'guest' || id === 'far';
const agentOf = (id: string): string =>
  isRemote(id) ? 'class="ocf" provider="pacemaker" type="remote"' : 'class="lsb" type="x"';
const primitive = (id: string, content = ''): string => `<primitive id="${id}" ${agentOf(id)}>${content}</primitive>`;
const container = (id: string, node: string): string =>
  primitive(
    id,
    `<meta_attributes id="${id}-m"><nvpair id="${id}-n" name="remote-node" value="${node}"/></meta_attributes>`,
  );

function history(id: string, ...results: readonly Result[]): string {
  const entries = results.map(([task, exit, more = ''], at) => {
    const call = exit === 193 ? 'call-id="-1" op-status="-1"' : `call-id="${at + 1}" op-status="0"`;
    return `<lrm_rsc_op id="${id}_${task}_0" operation="${task}" interval="0" rc-code="${exit}" ${call}
      transition-key="1:1:0:term" ${more}/>`;
  });
  return `<lrm_resource id="${id}" ${agentOf(id)}>${entries.join('')}</lrm_resource>`;
}

const state = (id: string, membership: string, histories = ''): string =>
  `<node_state id="${id}" uname="${id}" remote_node="${isRemote(id)}" ${membership}>
    <lrm><lrm_resources>${histories}</lrm_resources></lrm></node_state>`;

const migrating = (source: string, target: string): string =>
  history('vm', STARTED, ['migrate_to', 193, `migrate_source="${source}" migrate_target="${target}"`]);

const failedGuest = (target: string, more = ''): string =>
  state('n1', UP, history('box', STARTED, FAILED) + history('guest', STARTED) + more) +
  state('guest', UP, migrating('guest', target));

const BOX = container('box', 'guest');
const DISK = `<primitive id="disk" class="stonith" type="fence_scsi">
  <meta_attributes id="d"><nvpair id="p" name="provides" value="unfencing"/></meta_attributes></primitive>`;
const nameOf = ({ task, resource, node }: Action): string => [task, resource?.id ?? [], node?.name].flat().join(' ');

/** The actions that can complete, each with all its direct and indirect inputs. */
function transition(resources: string, states: string, constraints = ''): Map<string, string[]> {
  const cib = `<cib have-quorum="1" validate-with="none"><configuration>
    <nodes>${['n1', 'n2', 'n3'].map((id) => `<node id="${id}" uname="${id}"/>`).join('')}</nodes>
    <resources><primitive id="power" class="stonith" type="fence_x"/>${primitive('vm')}${resources}</resources>
    <constraints><rsc_location id="l" rsc="vm" node="n3" score="100"/>${constraints}</constraints>
    </configuration><status>${states}${state('n3', UP)}</status></cib>`;
  const synapses = schedule(parseXml(cib), { now: 1e12, safeguards: true }).graph?.synapses ?? [];
  const done = new Map<Action, string[]>();
  for (const _ of synapses)
    for (const { action, inputs } of synapses)
      if (!done.has(action) && inputs.every((input) => done.has(input)))
        done.set(action, [...new Set(inputs.flatMap((input) => [nameOf(input), ...(done.get(input) ?? [])]))]);
  return new Map([...done].map(([action, inputs]) => [nameOf(action), inputs]));
}

t.test("a migration's target is stopped or fenced only if it may run the resource", async (t) => {
  const sources: Record<string, (target: string) => string> = {
    'a failed guest': failedGuest,
    'a lost node': (target) => state('n1', LOST, migrating('n1', target)),
    'a failed stop': (target) => state('n1', UP, migrating('n1', target) + history('x', STARTED, ['stop', 1])),
  };
  const remote = primitive('far');
  const guest = container('jar', 'far');
  const far = (membership: string, connection: readonly Result[], ...jar: readonly Result[]): string =>
    state('n2', UP, history('far', ...connection) + history('jar', ...jar)) +
    state('far', membership, membership === UP ? history('vm', STOPPED) : '');
  const targets: readonly (readonly [title: string, resources: string, states: string, expected: string])[] = [
    ['a node that is down', '', state('n2', DOWN), 'nothing'],
    ['a lost node', '', state('n2', LOST), 'fence'],
    ['a connected remote node', remote, far(UP, [STARTED]), 'stop'],
    ['a stopped remote node', remote, far(DOWN, [STOPPED]), 'nothing'],
    ['a lost remote node', remote, far(DOWN, [STARTED, FAILED]), 'fence'],
    ['a fenced remote node', remote, far(`${DOWN} node_fenced="1"`, [STARTED, FAILED]), 'nothing'],
    ['a remote node whose host was fenced', remote, far(UP, []), 'stop'],
    ['a connected guest', guest, far(UP, [STARTED], STARTED), 'stop'],
    ['a stopped guest', guest, far(DOWN, [STOPPED], STOPPED), 'nothing'],
    ['a guest that boots', guest, far(DOWN, [STOPPED], STARTED), 'nothing'],
    ['a failed guest', guest, far(UP, [STARTED], STARTED, FAILED), 'fence'],
    ['a guest whose connection is gone', guest, far(UP, [], STARTED), 'stop'],
  ];
  for (const [from, source] of Object.entries(sources))
    for (const [to, resources, states, expected] of targets) {
      const target = resources ? 'far' : 'n2';
      const done = transition(BOX + primitive('x') + resources, source(target) + states);
      const stop = done.get(`stop vm ${target}`);
      const title = `from ${from} to ${to}`;
      t.equal(done.has(`stonith ${target}`) ? 'fence' : stop ? 'stop' : 'nothing', expected, title);
      t.equal(done.get('start vm n3')?.includes(`stop vm ${target}`), expected !== 'nothing', `${title}: recovery`);
      if (/is gone|host was fenced/.test(to)) t.match(stop?.join(), /start far/, `${title}: after the reconnection`);
      if (expected === 'stop') t.match(stop?.join(), /stonith (guest|n1)/, `${title}: after the source's fencing`);
    }
});

t.test("a connection that cannot start is probed before a migration's nodes are fenced", async (t) => {
  for (const option of ['name="is-managed" value="false"', 'name="target-role" value="Stopped"']) {
    const remote = primitive('far', `<meta_attributes id="m"><nvpair id="n" ${option}/></meta_attributes>`);
    const states = (...connection: readonly Result[]): string =>
      state('n1', LOST, migrating('n1', 'far')) +
      state('n2', UP, history('far', ...connection)) +
      state('far', UP, history('vm', STOPPED));
    const unprobed = transition(remote, states());
    for (const node of ['far', 'n1'])
      t.same(unprobed.get(`stonith ${node}`)?.sort(), ['monitor far n2', 'monitor far n3'], `${option}: ${node} waits`);
    t.ok(unprobed.get('start vm n3')?.includes('stonith far'), 'fenced if no probe finds the connection');
    const found = transition(remote, states(['monitor', 0]));
    t.notOk(found.has('stonith far'), 'spared if a probe finds it');
    t.same(found.get('stonith n1'), [], 'the source no longer waits');
    t.ok(found.get('start vm n3')?.includes('stop vm far'));
    const unfenced = remote.replace('</meta', '<nvpair id="r" name="requires" value="unfencing"/>$&');
    for (const connection of [remote, unfenced]) {
      const ordered = transition(
        connection + DISK + primitive('x'),
        states(),
        '<rsc_order id="o" first="x" then="far"/>',
      );
      t.same(ordered.get('stonith far')?.sort(), ['monitor far n2', 'monitor far n3'], 'nothing delays the probes');
    }
  }
});

t.test("the fencing of a migration's source implies the stop on a guest that it hosts", async (t) => {
  const host = history('box', STARTED) + history('guest', STARTED) + history('x', STARTED, ['stop', 1]);
  const states = state('n1', UP, migrating('n1', 'guest') + host) + state('guest', UP, history('vm', STOPPED));
  const done = transition(BOX + primitive('x'), states + state('n2', UP));
  t.ok(done.get('stonith guest')?.includes('stonith n1'));
  t.ok(done.get('stop vm guest')?.includes('stonith guest'));
  t.ok(done.get('start vm n3')?.includes('stop vm guest'));
});

t.test("an order on a guest's container does not block its fencing", async (t) => {
  const orders = (...ids: readonly string[]): string =>
    ids
      .slice(1)
      .map((id, at) => `<rsc_order id="o${at}" first="${ids[at]}" then="${id}"/>`)
      .join('');
  const plain = BOX + primitive('x');
  const moved = '<rsc_location id="m" rsc="x" node="n2" score="100"/>';
  const cases: readonly (readonly [title: string, resources: string, constraints: string, stopsLater?: string])[] = [
    ['direct', plain, orders('box', 'vm')],
    ['on the connection', plain, orders('guest', 'vm')],
    ['transitive', plain, orders('box', 'x', 'vm'), 'x'],
    ['in a group', `<group id="g">${plain}</group>`, orders('g', 'vm'), 'x'],
    ["with the container's own dependency", plain, orders('x', 'box', 'vm') + moved, 'x'],
  ];
  for (const [title, resources, constraints, stopsLater] of cases)
    for (const mark of ['', 'migration-source="guest" ']) {
      const target = state('n2', UP, history('vm', STOPPED).replace('class=', `${mark}$&`));
      const done = transition(resources, failedGuest('n2', history('x', STARTED)) + target, constraints);
      const steps = ['stop guest n1', 'stop box n1', 'stonith guest', 'stop vm n2', 'start vm n3'];
      t.ok(
        steps.slice(1).every((step, at) => done.get(step)?.includes(steps[at] as string)),
        title,
      );
      if (stopsLater) t.ok(done.get(`stop ${stopsLater} n1`)?.includes('stop vm n2'), `${title}: the order holds`);
    }
});

t.test('a guest counts as fenced once its container is down wherever it may run', async (t) => {
  const moving: Result = ['migrate_to', 193, 'migrate_source="n1" migrate_target="n2"'];
  const host = (membership: string, ...box: readonly Result[]): string =>
    state('n1', membership, history('guest', STARTED) + history('box', STARTED, ...box));
  const other = (membership: string, box: Result): string => state('n2', membership, history('box', box));
  const cases: readonly (readonly [title: string, states: string, ...awaited: string[]])[] = [
    ['it migrates from a lost host', host(LOST, moving) + other(UP, STOPPED), 'stonith n1', 'stop box n2'],
    ['both hosts are lost', host(LOST, moving) + other(LOST, STOPPED), 'stonith n1', 'stonith n2'],
    ['it has failed, and runs twice', host(UP, FAILED) + other(UP, STARTED), 'stop box n1', 'stop box n2'],
    ['its second host is lost', host(UP, FAILED) + other(LOST, STARTED), 'stop box n1', 'stonith n2'],
  ];
  for (const [title, states, ...awaited] of cases) {
    const done = transition(BOX, states + state('guest', UP, history('vm', STARTED)));
    for (const action of awaited) t.ok(done.get('stonith guest')?.includes(action), `${title}: after ${action}`);
    t.ok(done.get('start vm n3')?.includes('stonith guest'), `${title}: recovery`);
  }
});

t.test("the fencing of a migration's source implies the stop on an unmanaged guest that it hosts", async (t) => {
  const box = BOX.replace('</meta', '<nvpair id="u" name="is-managed" value="false"/>$&');
  const host = history('box', STARTED) + history('guest', STARTED) + history('x', STARTED, ['stop', 1]);
  for (const membership of [UP, LOST]) {
    const states =
      state('n1', membership, migrating('n1', 'guest') + host) + state('guest', UP, history('vm', STOPPED));
    const done = transition(box + primitive('x'), states + state('n2', UP));
    t.ok(done.get('stonith guest')?.includes('stonith n1'));
    t.ok(done.get('stop vm guest')?.includes('stonith guest'));
    t.ok(done.get('start vm n3')?.includes('stop vm guest'));
  }
});

t.test('a failed guest whose container has migrated to a node in maintenance mode holds up nothing else', async (t) => {
  const box = BOX.replace('</meta', '<nvpair id="a" name="allow-migrate" value="true"/>$&');
  const moved: Result = ['migrate_to', 0, 'migrate_source="n1" migrate_target="n2"'];
  const maintenance = `<transient_attributes id="t"><instance_attributes id="i">
    <nvpair id="m" name="maintenance" value="true"/></instance_attributes></transient_attributes>`;
  const failures: readonly (readonly [connection: Result[], vm: Result[]])[] = [
    [[FAILED], []],
    [[], [['stop', 1]]],
  ];
  for (const [connection, vm] of failures) {
    const states =
      state('n1', UP, history('guest', STARTED, ...connection) + history('box', STARTED, moved)) +
      state('n2', UP, history('box', STOPPED)).replace('<lrm>', `${maintenance}$&`) +
      state('guest', UP, history('vm', STARTED, ...vm) + history('x', STOPPED));
    const changes = [...transition(box + primitive('x'), states).keys()].filter((name) =>
      /^st\w+ (?!power)/.test(name),
    );
    t.match(changes.join(), /^start x n\d$/, 'the guest and its resource are left as they are');
  }
});
