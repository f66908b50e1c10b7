/** A change is refused exactly if it newly gets a healthy node fenced. The oracle is the transition of crm_simulate. */
import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import type { CibClient } from '../../../../lib/clients/cib/client.js';
import { documentClient } from '../../../../lib/clients/cib/document.js';
import { toolChecks } from '../../../../lib/editing/checks.js';
import { Transaction } from '../../../../lib/editing/transaction.js';
import { schedule } from '../../../../lib/scheduler/schedule.js';
import { cibWith, pairs } from '../../../harness/cib.js';
import { scaled } from '../../../harness/scale.js';
import { Random } from '../../../simulator/random.js';

const NOW = Date.UTC(2026, 0, 1);
const UP = 'in_ccm="true" crmd="online" join="member" expected="member"';
const STATES = {
  online: UP,
  stopped: 'in_ccm="false" crmd="offline" join="down" expected="down"',
  lost: 'in_ccm="false" crmd="offline" join="down" expected="member"',
  remote: 'remote_node="true" in_ccm="true"',
};

const entry = (id: string, task: string, call: number, rc: number, interval = 0): string => {
  const key = `${call}:1:0:x`;
  return `<lrm_rsc_op id="${id}_${rc ? 'last_failure' : 'last'}_0" operation_key="${id}_${task}_${interval}" operation="${task}"
    call-id="${call}" rc-code="${rc}" op-status="0" interval="${interval}" transition-key="${key}" transition-magic="0:${rc};${key}"/>`;
};
const history = (id: string, type: string, entries: string): string =>
  `<lrm id="of-${id}"><lrm_resources><lrm_resource id="${id}" class="ocf" provider="pacemaker" type="${type}">${entries}</lrm_resource></lrm_resources></lrm>`;

const CHOICES = {
  fencing: ['true', 'true', 'false'],
  maintenance: ['false', 'true'],
  managed: ['true', 'true', 'false'],
  onStop: ['', '', 'on-fail="block"'],
  onMonitor: ['', '', '', 'on-fail="fence"'],
  loss: ['', '', '', 'stop', 'fence'],
  noQuorum: ['stop', 'stop', 'ignore', 'suicide'],
};
type Settings = Record<keyof typeof CHOICES, string>;

function scenario(random: Random) {
  const state = random.pick(Object.keys(STATES) as (keyof typeof STATES)[]);
  const isRemote = state === 'remote';
  const failure = random.pick(['', '', entry('db', 'stop', 3, 1), entry('db', 'monitor', 3, 1, 10_000)]);
  const quorum = random.chance(0.85) ? 1 : 0;
  const status = `<node_state id="1" uname="n1" ${UP}>${isRemote ? history('n2', 'remote', entry('n2', 'start', 1, 0)) : ''}</node_state>
    <node_state id="${isRemote ? 'n2' : 2}" uname="n2" ${STATES[state]}>${history('db', 'Dummy', entry('db', 'start', 2, 0) + failure)}</node_state>`;
  const cib = (given: Settings): string =>
    cibWith({
      crm_config: pairs('cluster_property_set', 'options', {
        'fencing-enabled': given.fencing,
        'maintenance-mode': given.maintenance,
        'no-quorum-policy': given.noQuorum,
      }),
      nodes: `<node id="1" uname="n1"/>${isRemote ? '' : '<node id="2" uname="n2"/>'}`,
      resources: `<primitive id="power" class="stonith" type="fence_lab"/>
        ${isRemote ? '<primitive id="n2" class="ocf" provider="pacemaker" type="remote"/>' : ''}
        <primitive id="db" class="ocf" provider="pacemaker" type="Dummy">${pairs('meta_attributes', 'm', { 'is-managed': given.managed })}
        <operations><op id="s" name="stop" interval="0" ${given.onStop}/><op id="w" name="monitor" interval="10s" ${given.onMonitor}/></operations></primitive>`,
      constraints: given.loss && `<rsc_ticket id="t" rsc="db" ticket="site" loss-policy="${given.loss}"/>`,
      status: `${status}<tickets><ticket_state id="site" granted="false" last-granted="1"/></tickets>`,
    }).replace('<cib ', `<cib have-quorum="${quorum}" dc-uuid="1" `);
  const draw = (): Settings =>
    Object.fromEntries(Object.entries(CHOICES).map(([name, values]) => [name, random.pick(values)])) as Settings;
  return { state, before: cib(draw()), after: cib(draw()) };
}

const fencedBy = (cib: string): string[] =>
  (schedule(parseXml(cib), { now: NOW }).graph?.synapses ?? [])
    .flatMap(({ action: { task, pseudo, node } }) => (task === 'stonith' && !pseudo && node ? node.name : []))
    .sort();

t.test('the gate finds each new fencing of a healthy node, and no other', async (t) => {
  const refused = new Set<string>();
  for (let seed = 1; seed <= scaled(400); seed++) {
    const { state, before, after } = scenario(new Random(seed));
    const client: CibClient = { ...documentClient(parseXml(before), 0), backend: 'live' };
    const settings = { checks: toolChecks({}, 'push'), now: () => new Date(NOW) };
    const { refusals } = await new Transaction(
      client,
      { base: parseXml(before), cib: parseXml(after) },
      settings,
    ).verify();
    const found = refusals.flatMap(({ code, word }) => (code === 'fences-node' ? word : [])).sort();
    const unclean = schedule(parseXml(before), { now: NOW }).nodes.flatMap((node) => (node.unclean ? node.name : []));
    const spared = [...unclean, ...(state === 'lost' ? ['n2'] : [])];
    const expected = fencedBy(after).filter((name) => !spared.includes(name));
    if (found.join() !== expected.join()) t.same(found, expected, `seed ${seed}: n2 is ${state}`);
    if (found.includes('n2')) refused.add(state);
  }
  t.same([...refused].sort(), ['online', 'remote', 'stopped']);
});
