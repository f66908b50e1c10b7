import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { cibWith, pairs, primitive } from '../../harness/cib.js';
import { type ClusterOptions, SimulatedCluster } from '../../simulator/cluster.js';

export const monitor = (id: string, interval = '10s'): string =>
  `<operations><op id="${id}-m" name="monitor" interval="${interval}"/></operations>`;
export const service = (id: string, inside = ''): string => primitive(id, inside + monitor(id));
export const device = (inside = ''): string =>
  `<primitive id="fence" class="stonith" type="fence_simulated">${inside}</primitive>`;
export const prefers = (id: string, node: string): string =>
  `<rsc_location id="${id}-${node}" rsc="${id}" node="${node}" score="100"/>`;

export const countIn = (log: string, pattern: RegExp): number =>
  log.split('\n').filter((line) => pattern.test(line)).length;

type Options = Readonly<Record<string, string | number>>;

interface Setting extends Partial<ClusterOptions> {
  readonly options?: Options;
  readonly resources?: string;
  readonly constraints?: string;
  /** Milliseconds after the simulation's epoch. */
  readonly startsAfter?: number;
}

/** A simulated cluster with an administrator's commands. By default, `a` runs on the first of three nodes. */
export class Scene extends SimulatedCluster {
  static async of({
    options = {},
    resources = device() + service('a'),
    constraints = prefers('a', 'node1'),
    startsAfter = 0,
    ...rest
  }: Setting = {}): Promise<Scene> {
    const cib = cibWith({ crm_config: pairs('cluster_property_set', 'o', options), resources, constraints });
    const scene = new Scene({ seed: 1, nodes: 3, cib, ...rest });
    scene.timeline.run(startsAfter);
    // Loading the XPath engine takes real time, which the simulation does not wait for.
    await scene.cib.perform({ operation: 'query', xpath: '/cib[not(@x) or @y]' });
    for (const { id } of scene.members) scene.start(id);
    await scene.pass();
    return scene;
  }

  /**
   * Let simulated seconds pass.
   * @returns what was logged in them
   */
  async pass(seconds = 15): Promise<string> {
    const before = this.log.length;
    await this.timeline.play(seconds * 1000);
    return this.log.slice(before).join('\n');
  }

  get text(): string {
    return serialize(this.cib.root);
  }

  get dc(): number {
    return Number(this.cib.root.get('dc-uuid'));
  }

  get dcName(): string {
    return `node${this.dc}`;
  }

  /** The last node that is not the DC. */
  get follower(): number {
    return this.members.findLast(({ id }) => id !== this.dc)?.id ?? 0;
  }

  /** Change an element of the configuration. */
  async modify(xml: string): Promise<void> {
    await this.cib.perform({ operation: 'modify', section: 'configuration', input: parseXml(xml) }, 'cibadmin');
  }

  set(options: Options): Promise<void> {
    return this.modify(pairs('cluster_property_set', 'o', options));
  }
}
