/** Without quorum no node can be fenced, so whatever waits for a lost node waits for ever. */
import t from 'tap';
import type { Action } from '../../../cib/cluster/model/action.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { meta, primitive } from '../../harness/cib.js';
import { Random } from '../../simulator/random.js';
import { FIRST_SEED, seedsOr } from '../../simulator/seeds.js';
import { cibOf, type Situation } from './placed.js';

t.setTimeout(0);

/** n1 and n2 are a minority. */
const NODES = ['n1', 'n2', '!n3', '!n4', '!n5'];
const NAMES = NODES.map((name) => name.replace('!', ''));
const FENCE = '<primitive id="fence" class="stonith" type="fence_dummy"/>';
const isReachable = (place: string): boolean => /^n[12]\b/.test(place);

interface Service {
  readonly id: string;
  readonly xml: string;
  readonly isPromotable: boolean;
  readonly active: Readonly<Record<string, string>>;
}

function drawService(random: Random, id: string): Service {
  const kind = random.pick(['primitive', 'primitive', 'group', 'clone', 'promotable', 'cloned group']);
  const members = kind.endsWith('group') ? [`${id}x`, `${id}y`] : [`${id}x`];
  const inner = members.map((member) => primitive(member)).join('');
  if (kind === 'primitive')
    return { id, xml: primitive(id), isPromotable: false, active: { [id]: random.pick(NAMES) } };
  const node = random.pick(NAMES);
  if (kind === 'group') {
    const active = Object.fromEntries(members.map((member) => [member, node]));
    return { id, xml: `<group id="${id}">${inner}</group>`, isPromotable: false, active };
  }
  const isPromotable = kind === 'promotable';
  const flags = ['interleave', 'ordered', 'notify'].map((name) => [name, String(random.chance(0.4))]);
  const settings = meta(id, { promotable: String(isPromotable), ...Object.fromEntries(flags) });
  const child = kind === 'cloned group' ? `<group id="${id}g">${inner}</group>` : inner;
  const places = NAMES.filter((name) => name === node || random.chance(0.5));
  const active = places.flatMap((name, at) =>
    members.map((member) => [`${member}:${at}`, isPromotable && name === node ? `${name} promoted` : name]),
  );
  return { id, xml: `<clone id="${id}">${settings}${child}</clone>`, isPromotable, active: Object.fromEntries(active) };
}

function drawSituation(seed: number, policy: string): Situation {
  const random = new Random(seed);
  const services = ['a', 'b', 'c', 'd'].slice(0, 2 + random.below(3)).map((id) => drawService(random, id));
  const orders = services.slice(1).map((then, at) => {
    const first = random.pick(services.slice(0, at + 1));
    const actionOf = ({ isPromotable }: Service): string => (isPromotable && random.chance(0.6) ? 'promote' : 'start');
    const actions = `first-action="${actionOf(first)}" then-action="${actionOf(then)}"`;
    const kind = random.pick(['Mandatory', 'Mandatory', 'Optional', 'Serialize']);
    if (random.chance(0.15))
      return `<rsc_order id="o${at}" first="${then.id}" then="${first.id}" first-action="stop" symmetrical="false"/>`;
    return `<rsc_order id="o${at}" first="${first.id}" then="${then.id}" ${actions} kind="${kind}"/>`;
  });
  const scores = Object.fromEntries(services.map(({ id }) => [`master-${id}x`, '10']));
  return {
    nodes: NODES,
    quorum: false,
    options: { 'fencing-enabled': 'true', 'no-quorum-policy': policy },
    resources: FENCE + services.map(({ xml }) => xml).join(''),
    constraints: orders.join(''),
    active: Object.assign({}, ...services.map(({ active }) => active)),
    transient: Object.fromEntries(NAMES.map((name) => [name, scores])),
  };
}

/** The agents' actions that a DC could execute, as `TASK RESOURCE NODE`. Of those that are ready, it takes the last. */
function executed(situation: Situation, safeguards = true): string[] {
  const { graph } = schedule(parseXml(cibOf(situation)), { now: Date.UTC(2026, 0, 1), safeguards });
  const done = new Set<Action>();
  for (;;) {
    const next = graph?.synapses.findLast(
      ({ action, inputs }) => !done.has(action) && inputs.every((each) => done.has(each)),
    );
    if (!next) break;
    done.add(next.action);
  }
  const real = [...done].filter(({ pseudo, task }) => !pseudo && task !== 'monitor' && task !== 'notify');
  return real.map(({ task, resource, node }) => `${task} ${resource?.xml.id} ${node?.name}`);
}

for (const policy of ['stop', 'demote'])
  t.test(
    `under no-quorum-policy=${policy}, nothing stays active for the sake of a lost node`,
    { timeout: 0 },
    async (t) => {
      const faults: string[] = [];
      for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(200); seed++) {
        const situation = drawSituation(seed, policy);
        const actions = executed(situation);
        const expected = Object.entries(situation.active ?? {}).flatMap(([instance, place]) => {
          const [id = ''] = instance.split(':');
          const [node, role] = place.split(' ');
          const mayStay =
            policy === 'demote' &&
            situation.resources.includes(`id="${id[0]}-meta-promotable" name="promotable" value="true"`);
          const tasks = [...(role ? ['demote'] : []), ...(mayStay ? [] : ['stop'])];
          return isReachable(place) ? tasks.map((task) => `${task} ${id} ${node}`) : [];
        });
        const missing = expected.filter((action) => !actions.includes(action));
        const forbidden = actions.filter(
          (action) => /^promote|n[345]$/.test(action) || (policy === 'stop' && action.startsWith('start')),
        );
        if (missing.length + forbidden.length > 0)
          faults.push(`SEED=${seed} lacks [${missing}], and has [${forbidden}]`);
      }
      t.same(faults, []);
    },
  );

const chain = (options: Situation['options'], active: Situation['active']): Situation => ({
  nodes: NODES,
  quorum: false,
  options: { 'fencing-enabled': 'true', ...options },
  resources: FENCE + ['a', 'b', 'c'].map((id) => primitive(id)).join(''),
  constraints: '<rsc_order id="ab" first="a" then="b"/><rsc_order id="bc" first="b" then="c"/>',
  ...(active && { active }),
});

t.test('the stops that remain keep their order', async (t) => {
  const situation = chain({}, { a: 'n1', b: 'n3', c: 'n2' });
  t.same(executed(situation), ['stop c n2', 'stop a n1']);
  t.same(executed(situation, false), ['stop c n2'], 'Pacemaker leaves the first one running');
});

t.test('a stop does not wait for a remote or guest node whose host is lost', async (t) => {
  const connection = '<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>';
  const machine = primitive('vm', meta('vm', { 'remote-node': 'far' }));
  const history = /<lrm_resource id="b".*?<\/lrm_resource>/s.exec(cibOf(chain({}, { b: 'n1' })))?.[0];
  const status = `<node_state id="far" uname="far" remote_node="true" in_ccm="true">
    <lrm id="far"><lrm_resources>${history}</lrm_resources></lrm></node_state>`;
  for (const [carrier, active] of [
    [connection, {}],
    [machine, { vm: 'n3' }],
  ] as const) {
    const situation = chain({}, { a: 'n1', c: 'n2', far: 'n3', ...active });
    t.same(executed({ ...situation, resources: situation.resources + carrier, status }), ['stop c n2', 'stop a n1']);
  }
});

t.test('a stop for another reason still waits for the lost node', async (t) => {
  const frozen = chain({ 'no-quorum-policy': 'freeze' }, { a: 'n1', b: 'n3' });
  const ban = '<rsc_location id="ban" rsc="a" node="n1" score="-INFINITY"/>';
  t.same(executed({ ...frozen, constraints: frozen.constraints + ban }), []);
});
