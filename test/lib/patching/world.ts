/** A cluster for tests of patching: a CIB on which the scheduler's transitions are played. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { SimulatedCluster } from '../../../lib/simulation/simulated-cluster.js';
import { simulateTransition } from '../../../lib/simulation/transition.js';
import { cibWith, meta, pairs, primitive } from '../../harness/cib.js';

const MONITOR = '<operations><op id="db-monitor" name="monitor" interval="1s" role="Promoted"/></operations>';
export const DATABASE = `<clone id="dbs">${meta('dbs', { promotable: 'true' })}${primitive('db', MONITOR)}</clone>`;

export const sticky = (id: string): string => primitive(id, meta(id, { 'resource-stickiness': 1000 }));
export const location = (resource: string, node: string, score: number | string): string =>
  `<rsc_location id="${resource}-${node}" rsc="${resource}" node="${node}" score="${score}"/>`;

interface Layout {
  /** By name: the permanent attributes. */
  readonly nodes: Readonly<Record<string, Readonly<Record<string, string | number>>>>;
  readonly remoteNodes?: readonly string[];
  readonly resources: string;
  readonly constraints?: string;
}

export class World {
  readonly cib: Element;
  now = 1_800_000_000_000;
  /** Operations that fail: `web_start_0@b=1`. */
  failures: string[] = [];

  constructor({ nodes, remoteNodes = [], resources, constraints = '' }: Layout) {
    const node = (name: string) =>
      `<node id="${name}" uname="${name}" type="${name in nodes ? 'member' : 'remote'}">
        ${pairs('instance_attributes', `nodes-${name}`, nodes[name] ?? {})}</node>`;
    const crm_config = pairs('cluster_property_set', 'options', { 'stonith-enabled': 'false' });
    this.cib = parseXml(
      cibWith({
        crm_config,
        nodes: [...Object.keys(nodes), ...remoteNodes].map(node).join(''),
        resources,
        constraints,
      }),
    );
    this.cib.set('have-quorum', '1');
    for (const name of Object.keys(nodes)) this.setOnline(name, true);
    for (const name of remoteNodes) this.simulated.nodeState(name).set('remote_node', 'true').set('in_ccm', 'true');
    for (let count = 0; count < 3; count++) this.transition();
  }

  private get simulated(): SimulatedCluster {
    return new SimulatedCluster(this.cib, this.now / 1000);
  }

  get cluster(): Cluster {
    return schedule(this.cib.clone(), { now: this.now });
  }

  transition(): void {
    const { cluster } = this;
    if (cluster.graph) simulateTransition(cluster, cluster.graph, this.simulated, this.failures, () => {});
  }

  setOnline(node: string, isOnline: boolean): void {
    const { simulated } = this;
    simulated.setOnline(simulated.nodeState(node), isOnline);
    if (!isOnline) simulated.forget(simulated.nodeState(node));
  }

  private attributes(node: string): Element {
    const nodes = this.cib.child('configuration')?.child('nodes');
    return nodes?.child('node', node)?.child('instance_attributes') as Element;
  }

  attribute = (node: string, name: string): string | undefined =>
    this.attributes(node).child('nvpair', `nodes-${node}-${name}`)?.get('value');

  setAttribute(node: string, name: string, value: string | null): void {
    const id = `nodes-${node}-${name}`;
    this.attributes(node).child('nvpair', id)?.remove();
    if (value !== null) this.attributes(node).append(parseXml(`<nvpair id="${id}" name="${name}" value="${value}"/>`));
  }

  /** The nodes on which the last operation of a resource left it active, from the history alone. */
  nodesOf(resource: string): string[] {
    return (this.cib.child('status')?.elements('node_state') ?? []).flatMap((state) => {
      const last = [...state.walk()].find(({ id }) => id === `${resource}_last_0`);
      return last && last.get('operation') !== 'stop' && last.get('rc-code') === '0' ? (state.id ?? []) : [];
    });
  }
}
