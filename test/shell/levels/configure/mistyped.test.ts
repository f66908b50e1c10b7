/** A mistyped word of a statement is reported in the user's words. */
import t from 'tap';
import { scaled } from '../../../harness/scale.js';
import { Random } from '../../../simulator/random.js';
import { FIRST_SEED, seedsOr } from '../../../simulator/seeds.js';
import { bench } from '../../harness.js';
import { installAgent } from '../cluster.js';

const directory = t.testdir();
installAgent(directory);

const thing = (id: string): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="Thing"><instance_attributes id="${id}-i"><nvpair id="${id}-ip" name="ip" value="${id}"/></instance_attributes></primitive>`;

const cibOf = (schema: string): string => `
<cib crm_feature_set="3.19.0" validate-with="pacemaker-${schema}" epoch="1" num_updates="0" admin_epoch="0"><configuration>
  <crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
  <nodes><node id="1" uname="alpha"/></nodes>
  <resources>
    ${['one', 'two', 'three', 'bystander'].map(thing).join('')}<primitive id="power" class="stonith" type="fence_x"/>
    <clone id="db"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>${thing('sql')}</clone>
  </resources>
  <constraints>
    <rsc_location id="bystander-location" rsc="bystander" node="alpha" score="1"/>
    <rsc_location id="near" rsc="db" node="alpha" score="1"/>
    <rsc_order id="bystander-order" first="bystander" then="db"/>
  </constraints>
</configuration><status/></cib>`;

/** Valid statements. Each word in «» has a fixed form, so that a typo in it is a mistake. */
const STATEMENTS = [
  'location new one «inf»: alpha',
  'location new one «-inf»: alpha',
  'location new db «role»=«Promoted» «resource-discovery»=«exclusive» «100»: alpha',
  'location new one «rule» «-inf»: #uname «eq» alpha «and» «defined» rack',
  'location new db rule $role=«Promoted» «inf»: rack «number»:«gte» 4',
  'location new one rule «100»: date «lt» «2030-01-01»',
  'location new one rule date in «start»=«2030-01-01» «end»=«2031-01-01»',
  'location new one rule date in start=2030-01-01 «months»=«12»',
  'location new one rule date «spec» «hours»=«9-16» «weekdays»=«1-5»',
  'colocation new «inf»: «one» db:«Promoted» «node-attribute»=rack',
  'colocation new «-inf»: ( one two «sequential»=«true» ) db:«Promoted»',
  'order new «Mandatory»: db:«promote» one:«start» «symmetrical»=«false»',
  'order new «Optional»: [ one two ] three:«stop» «symmetrical»=«false»',
  'rsc_ticket new site: db:«Promoted» «loss-policy»=«demote»',
  'primitive new «Thing» «params» «ip»=1 «meta» «target-role»=«Stopped» «is-managed»=«false»',
  'primitive new Thing ip=1 meta resource-stickiness=«100» migration-threshold=«30» failure-timeout=«10min»',
  'primitive new Thing ip=1 meta priority=«-INFINITY» multiple-active=«block» requires=«quorum»',
  'primitive new Thing ip=1 op «monitor» «interval»=«10s» «timeout»=«20s» «on-fail»=«restart» «enabled»=«true»',
  'primitive new Thing ip=1 op monitor interval=10s role=«Started» record-pending=«false» start-delay=«10s»',
  'primitive new Thing params «10»: rule #uname «eq» alpha ip=1 params ip=2 utilization cpu=«16»',
  'rsc_template new Thing op «start» timeout=«60s»',
  'monitor one:«Started» «10s»:«20s»',
  'group new «one» two «meta» «target-role»=«Started»',
  'clone new one meta «clone-max»=«10» interleave=«true» promotable=«false»',
  'bundle new «podman» «image»=x «replicas»=«10» network «control-port»=«3121» port-mapping id=pm «port»=«80»',
  'tag new «one» two',
  'node new:«member» «attributes» rack=1 utilization cpu=«16»',
  'property «no-quorum-policy»=«freeze» maintenance-mode=«false» cluster-delay=«60s» batch-limit=«10»',
  'rsc_defaults «resource-stickiness»=«100» is-managed=«true»',
  'op_defaults «timeout»=«60s» on-fail=«restart» record-pending=«true»',
  'fencing_topology «alpha»: «power»',
  'role new «read» xpath:/cib «write» ref:«one»',
  'alert new /bin/true meta timeout=«10s» select «fencing»',
  'set near.«score» «-inf»',
  'set near.role «Promoted»',
  'set one.«monitor».«on-fail» «block»',
  'set one.«meta».«failure-timeout» «10min»',
];

const SCHEMA_WORDS =
  /Expecting|failed to validate|Did not expect|extra content|Invalid (attribute|sequence)|IDREF|\/cib\/|score-attribute|\(\?|\|/;

/** Typos that never yield another valid word. */
function typosOf(word: string, random: Random): string[] {
  const at = 1 + random.below(word.length - 1);
  return [`${word.slice(0, at)}q${word.slice(at)}`, ...(word.includes('-') ? [word.replace('-', '–')] : [])];
}

const plain = (statement: string): string => statement.replace(/[«»]/g, '');

async function outcome(schema: string, line: string, isTyped: boolean): Promise<{ ok: boolean; output: string }> {
  const { run, output, session } = bench(directory, {
    cib: cibOf(schema),
    options: { settings: [['path.cache', directory]] },
  });
  if (isTyped) session.prompter = async () => 'n';
  const ok = isTyped ? (await run('configure', line)) && (await run('commit')) : await run(`configure ${line}`);
  return { ok, output: output() };
}

t.test('the statements are valid', async (t) => {
  for (const line of STATEMENTS.map(plain)) {
    const { ok, output } = await outcome('3.10', line, false);
    t.ok(ok, `${line}: ${output}`);
  }
});

t.test('a typo is named, and nothing else is blamed', async (t) => {
  for (let seed = FIRST_SEED; seed < FIRST_SEED + seedsOr(scaled(1)); seed++) {
    const random = new Random(seed);
    for (const statement of STATEMENTS) {
      for (const { 0: marked, 1: word = '', index } of statement.matchAll(/«(.*?)»/g)) {
        for (const typo of typosOf(word, random)) {
          const line = plain(statement.slice(0, index) + typo + statement.slice(index + marked.length));
          const isTyped = random.chance(0.5);
          const { output } = await outcome(random.pick(['3.9', '3.10', '4.0']), line, isTyped);
          // A syntax error ends with the whole line, which does not count as naming the word.
          const message = output.replace(/ parsing '.*/g, '');
          const isClear = message.includes(typo) && !SCHEMA_WORDS.test(message) && !message.includes('bystander');
          t.ok(isClear, `SEED=${seed} ${isTyped ? 'typed' : 'single'} ${line} => ${message.replaceAll('\n', ' / ')}`);
        }
      }
    }
  }
});
