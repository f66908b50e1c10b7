/** On Pacemaker's scheduler cases: what a stop, demotion or standby takes down is no outage, and what a ban does is one. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import type { Cluster } from '../../../../cib/cluster/model/cluster.js';
import { ignoreCibError } from '../../../../cib/result/error.js';
import { upgradeConfigured } from '../../../../cib/upgrade/configured.js';
import type { Element } from '../../../../cib/xml/element.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { requiredAfter } from '../../../../lib/outcome/required.js';
import { schedule } from '../../../../lib/scheduler/schedule.js';
import { requirementsMetBy } from '../../../../lib/services/requirements.js';
import { unmet } from '../../../../lib/services/unmet.js';
import { SimulatedCluster } from '../../../../lib/simulation/simulated-cluster.js';
import { simulateTransition } from '../../../../lib/simulation/transition.js';
import { CONFORMANCE, NEEDS_CASES } from '../../../harness/repository.js';

const INPUTS = join(CONFORMANCE ?? '', 'xml');
const NOW = 1.8e12;
const MAX_BYTES = 30_000;
const MAX_SERVICES = 4;

/** These do leave an enabled resource without a node, for another reason than the request. */
const OUTAGES = [
  // The demoted instances exclude a resource that must avoid them.
  'anti-colocation-unpromoted.xml demote ms1',
  // A colocation of the promoted roles also excludes the containers.
  'bundle-promoted-colocation-5.xml stop bundle-b',
  // An instance is blocked.
  'clone-fail-block-colocation.xml standby DEM-2',
  'clone-fail-block-colocation.xml stop cl_bird6',
  'promoted-demote-block.xml standby dl380g5d',
  // The primary has no promotion score, so it is not promoted again after the standby.
  'promoted-allow-start.xml standby sles11-a',
  // There is no quorum.
  'quorum-4.xml standby hadev2',
  'quorum-5.xml standby hadev2',
  'quorum-6.xml standby hadev2',
];

const read = async (text: string) => (await upgradeConfigured(parseXml(text))).root;

/** Plays a CIB until it is idle, if it ever is. */
function settled(cib: Element): Cluster | undefined {
  for (let round = 0; round < 5; round++) {
    const cluster = schedule(cib, { now: NOW });
    if (!cluster.graph?.synapses.length) return cluster.graph && cluster;
    simulateTransition(cluster, cluster.graph, new SimulatedCluster(cib, NOW / 1000), [], () => {});
  }
  return undefined;
}

const setting = (set: string, name: string, value: string) =>
  parseXml(`<${set} id="test" score="1000"><nvpair id="test-pair" name="${name}" value="${value}"/></${set}>`);

const withRole = (id: string, role: string) => (configuration: Element) => {
  const resource = configuration
    .child('resources')
    ?.elements()
    .find((each) => each.id === id) as Element;
  for (const pair of [...resource.walk()]) if (pair.get('name') === 'target-role') pair.remove();
  resource.append(setting('meta_attributes', 'target-role', role));
};

const inStandby = (id: string) => (configuration: Element) =>
  configuration
    .child('nodes')
    ?.child('node', id)
    ?.append(setting('instance_attributes', 'standby', 'on'));

const banned = (id: string) => (configuration: Element) => {
  const rule =
    '<rule id="test-rule" score="-INFINITY"><expression id="test-typo" attribute="typo" operation="not_defined"/></rule>';
  configuration.child('constraints')?.append(parseXml(`<rsc_location id="test" rsc="${id}">${rule}</rsc_location>`));
};

t.test('outages', { skip: !CONFORMANCE && NEEDS_CASES }, async (t) => {
  const blamed: string[] = [];
  const excused: string[] = [];
  let bans = 0;
  for (const file of readdirSync(INPUTS).sort()) {
    const text = readFileSync(join(INPUTS, file), 'utf8');
    const cib = text.length < MAX_BYTES && (await read(text).catch(ignoreCibError));
    const before = cib && settled(cib);
    if (!before) continue;
    const ran = requirementsMetBy(before);
    const play = async (edit: (configuration: Element) => unknown) => {
      const changed = cib.clone();
      edit(changed.child('configuration') as Element);
      const after = schedule(changed.clone(), { now: NOW });
      const { requirements } = await requiredAfter({ before, after, edits: undefined, impact: undefined });
      const end = settled(changed);
      return {
        stops: end && requirementsMetBy(end).length < ran.length,
        fails: end && unmet(end, requirements, [], []).outages.length > 0,
      };
    };
    const expectExcused = async (name: string, edit: (configuration: Element) => unknown) =>
      (await play(edit)).fails && blamed.push(`${file} ${name}`);
    const services = before.resources.filter(({ id }) =>
      cib
        .child('configuration')
        ?.child('resources')
        ?.elements()
        .some((each) => each.id === id),
    );
    for (const { id, promotable } of services.slice(0, MAX_SERVICES)) {
      await expectExcused(`stop ${id}`, withRole(id, 'Stopped'));
      if (promotable) await expectExcused(`demote ${id}`, withRole(id, 'Unpromoted'));
      const { stops, fails } = await play(banned(id));
      bans += Number(fails === true);
      if (stops && !fails) excused.push(`${file} ban ${id}`);
    }
    for (const { id, name } of before.nodes.filter(({ online, kind }) => online && kind === 'cluster').slice(0, 2))
      await expectExcused(`standby ${name}`, inStandby(id));
  }
  t.same(
    blamed.filter((each) => !OUTAGES.includes(each)),
    [],
  );
  t.same(excused, []);
  t.ok(bans > 500, `${bans} bans count`);
});
