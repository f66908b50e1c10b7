/** Draws the resources and constraints of a large cluster, and the nodes on which they run. */
import { Element } from '../../../cib/xml/element.js';
import type { Random } from '../../simulator/random.js';

const AGENTS = {
  ip: { provider: 'heartbeat', type: 'IPaddr2', names: ['ip', 'cidr_netmask', 'nic'], interval: 10, timeout: 20 },
  fs: {
    provider: 'heartbeat',
    type: 'Filesystem',
    names: ['device', 'directory', 'fstype'],
    interval: 20,
    timeout: 40,
  },
  app: { provider: 'heartbeat', type: 'apache', names: ['configfile', 'port'], interval: 10, timeout: 60 },
  db: { provider: 'heartbeat', type: 'mysql', names: ['config', 'datadir', 'pid'], interval: 30, timeout: 120 },
  dummy: { provider: 'pacemaker', type: 'Dummy', names: ['state', 'fake'], interval: 10, timeout: 20 },
  drbd: { provider: 'linbit', type: 'drbd', names: ['drbd_resource'], interval: 20, timeout: 90 },
  dlm: { provider: 'pacemaker', type: 'controld', names: ['args'], interval: 30, timeout: 90 },
  lock: { provider: 'heartbeat', type: 'LVM-activate', names: ['vgname', 'vg_access_mode'], interval: 30, timeout: 90 },
  fence: { provider: undefined, type: 'fence_ipmilan', names: ['ip', 'username'], interval: 120, timeout: 60 },
};
type Agent = keyof typeof AGENTS;
export type Values = Record<string, string | number>;

export interface Service {
  readonly id: string;
  readonly xml: Element;
  readonly agent: Record<string, string>;
  readonly parameters: Values;
  /** In seconds. The monitor of a primary has an interval that is one less. */
  readonly interval: number;
  readonly timeout: number;
  /** The first has the primary, if there is one. */
  readonly nodes: readonly string[];
  readonly isPromotable: boolean;
}

export const pairs = (tag: string, id: string, values: Values): Element =>
  new Element(
    tag,
    { id },
    Object.entries(values).map(
      ([name, value]) => new Element('nvpair', { id: `${id}-${name}`, name, value: String(value) }),
    ),
  );

export class Layout {
  readonly services: Service[] = [];
  readonly resources = new Element('resources');
  readonly constraints = new Element('constraints');
  /** Of each node; empty unless resources have a utilization. */
  readonly capacity: Values = {};
  instances = 0;
  private homes = 0;

  constructor(
    readonly nodes: readonly string[],
    readonly random: Random,
  ) {}

  /** Round robin. */
  nextHome(): string {
    return this.nodes[this.homes++ % this.nodes.length] as string;
  }

  after(node: string): string {
    return this.nodes[(this.nodes.indexOf(node) + 1) % this.nodes.length] as string;
  }

  service(kind: Agent, nodes: readonly string[], parent = this.resources): Service {
    const { provider, type, names, interval, timeout } = AGENTS[kind];
    const id = `${kind}${this.services.length}`;
    const isPromotable = kind === 'drbd';
    const agent = provider ? { class: 'ocf', provider, type } : { class: 'stonith', type };
    const parameters = Object.fromEntries(names.map((name) => [name, `/srv/${id}/${name}`]));
    const op = (name: string, seconds = 0, role?: string) =>
      new Element('op', {
        id: `${id}-${name}-${seconds}`,
        name,
        interval: `${seconds}s`,
        timeout: `${timeout}s`,
        ...(role && { role }),
      });
    const operations = isPromotable
      ? [
          op('monitor', interval, 'Unpromoted'),
          op('monitor', interval - 1, 'Promoted'),
          op('promote'),
          op('demote'),
          op('notify'),
        ]
      : [op('monitor', interval)];
    const xml = new Element('primitive', { id, ...agent }, [
      pairs('instance_attributes', `${id}-params`, parameters),
      new Element('operations', {}, [...operations, op('start'), op('stop')]),
    ]);
    parent.append(xml);
    const service = { id, xml, agent, parameters, interval, timeout, nodes, isPromotable };
    this.services.push(service);
    this.instances += nodes.length;
    return service;
  }

  constrain(kind: 'location' | 'colocation' | 'order', attributes: Record<string, string>): Element {
    return this.constraints.append(
      new Element(`rsc_${kind}`, { id: `${kind}${this.constraints.children.length}`, ...attributes }),
    );
  }

  order(first: string, second: string, options: Record<string, string> = {}): void {
    this.constrain('order', { first, ...options }).set('then', second);
  }

  dependOn(rsc: string, base: string): void {
    this.constrain('colocation', { rsc, 'with-rsc': base, score: 'INFINITY' });
    this.order(base, rsc);
  }

  primitive(): string {
    const { random } = this;
    const node = this.nextHome();
    const { id, xml } = this.service(random.pick(['ip', 'fs', 'app', 'db', 'dummy'] as const), [node]);
    const draw = random.next();
    if (draw < 0.25) this.prefer(id, node);
    else if (draw < 0.3 && this.nodes.length > 2)
      this.constrain('location', { rsc: id, node: this.after(node), score: '-INFINITY' });
    else if (draw < 0.35) this.requirePing(id);
    if (random.chance(0.1))
      xml.append(pairs('meta_attributes', `${id}-priority`, { priority: random.pick([1, 5, 10]) }));
    if (random.chance(0.1)) xml.append(pairs('meta_attributes', `${id}-meta`, { 'allow-migrate': 'true' }));
    return id;
  }

  group(): string {
    const { random } = this;
    const node = this.nextHome();
    const id = `group${this.services.length}`;
    const group = this.resources.append(new Element('group', { id }));
    for (const kind of (['lock', 'fs', 'db', 'ip', 'app'] as const).slice(-random.pick([2, 3, 3, 4, 5])))
      this.service(kind, [node], group);
    if (random.chance(0.5)) this.prefer(id, node);
    if (random.chance(0.2)) this.requirePing(id);
    return id;
  }

  /** It runs on every node. */
  clone(base?: string): string {
    const id = this.cloned(base ? this.random.pick(['lock', 'fs', 'dummy'] as const) : 'dlm', this.nodes, {
      interleave: 'true',
    });
    if (base) this.dependOn(id, base);
    return id;
  }

  /** Two instances, and a file system on the promoted one. */
  promotable(): string {
    const node = this.nextHome();
    const id = this.cloned('drbd', [...new Set([node, this.after(node)])], {
      promotable: 'true',
      'clone-max': 2,
      notify: 'true',
    });
    const mount = this.service('fs', [node]).id;
    this.constrain('colocation', { rsc: mount, 'with-rsc': id, 'with-rsc-role': 'Promoted', score: 'INFINITY' });
    this.order(id, mount, { 'first-action': 'promote', 'then-action': 'start' });
    return id;
  }

  /**
   * Five primitives, each depending on the one before.
   * @returns the first
   */
  chain(): string {
    const node = this.nextHome();
    const first = this.service('fs', [node]).id;
    let base = first;
    for (const kind of ['db', 'ip', 'app', 'dummy'] as const) {
      const { id } = this.service(kind, [node]);
      this.dependOn(id, base);
      base = id;
    }
    if (this.random.chance(0.3)) this.prefer(first, node);
    return first;
  }

  private cloned(kind: Agent, nodes: readonly string[], meta: Values): string {
    const id = `clone${this.services.length}`;
    this.service(
      kind,
      nodes,
      this.resources.append(new Element('clone', { id }, [pairs('meta_attributes', `${id}-meta`, meta)])),
    );
    return id;
  }

  private prefer(rsc: string, node: string): void {
    this.constrain('location', { rsc, node, score: this.random.pick(['50', '100', '200', '500']) });
  }

  private requirePing(rsc: string): void {
    const id = `${rsc}-ping`;
    this.constrain('location', { rsc }).append(
      new Element('rule', { id, score: '-INFINITY', 'boolean-op': 'or' }, [
        new Element('expression', { id: `${id}-1`, attribute: 'pingd', operation: 'not_defined' }),
        new Element('expression', { id: `${id}-2`, attribute: 'pingd', operation: 'lte', value: '0', type: 'number' }),
      ]),
    );
  }
}
