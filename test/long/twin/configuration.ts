/** The configuration that a day edits, and its XML. */
import type { Random } from '../../simulator/random.js';
import type { Limits } from './oracle.js';
import type { Profile } from './profile.js';

export const REMOTE = 'far';
export const addressOf = (node: string): string => `192.0.2.${node === REMOTE ? 9 : node.at(-1)}`;

/** A member belongs to the only group. */
export const SHAPES = ['primitive', 'member', 'clone', 'promotable'] as const;
type Shape = (typeof SHAPES)[number];
export type Values = Record<string, string>;

function element(tag: string, attributes: Record<string, string | number | undefined>, ...children: string[]): string {
  const given = Object.entries(attributes).filter(([, value]) => value !== undefined);
  return `<${tag}${given.map(([name, value]) => ` ${name}="${value}"`).join('')}>${children.join('')}</${tag}>`;
}

function pairs(tag: string, owner: string, values: Values): string {
  const id = `${owner}-${tag}`;
  return element(
    tag,
    { id },
    ...Object.entries(values).map(([name, value]) => element('nvpair', { id: `${id}-${name}`, name, value })),
  );
}

export class Service {
  id: string;
  setting = 0;
  /** The `resource-discovery` of each ban, by node. */
  readonly bans = new Map<string, string>();
  readonly meta: Values = {};
  readonly cloneMeta: Values = {};
  /** By action. */
  readonly onFail: Values = {};

  /** @param preferred a fixed order of the nodes, so that placement seldom depends on timing */
  constructor(
    readonly name: string,
    public shape: Shape,
    private readonly preferred: readonly string[],
  ) {
    this.id = name;
  }

  get isCloned(): boolean {
    return this.shape === 'clone' || this.isPromotable;
  }

  get isPromotable(): boolean {
    return this.shape === 'promotable';
  }

  /** The id of its outermost resource. */
  get top(): string {
    if (this.isCloned) return `${this.id}-clone`;
    return this.shape === 'member' ? 'group' : this.id;
  }

  xml(): string {
    const { id, top } = this;
    const op = (name: string, interval: string, role?: string) =>
      element('op', {
        id: `${id}-${name}-${interval}`,
        name,
        interval,
        timeout: '20s',
        role,
        'on-fail': this.onFail[name],
      });
    const primitive = element(
      'primitive',
      { id, class: 'ocf', provider: 'twin', type: 'Service' },
      element(
        'operations',
        {},
        op('monitor', '2s'),
        op('stop', '0s'),
        this.isPromotable ? op('monitor', '1900ms', 'Promoted') : '',
      ),
      pairs('instance_attributes', id, { service: this.name, setting: String(this.setting) }),
      pairs('meta_attributes', id, this.isCloned ? {} : this.meta),
    );
    const meta = { ...this.meta, ...this.cloneMeta, promotable: String(this.isPromotable) };
    return this.isCloned ? element('clone', { id: top }, primitive, pairs('meta_attributes', top, meta)) : primitive;
  }

  /** @param rank varies the scores, so that the sums for a group seldom tie */
  locations(rank: number): string[] {
    return this.preferred.flatMap((node, place) => {
      const common = { id: `${this.id}-${node}`, rsc: this.top, node };
      if (this.bans.has(node))
        return element('rsc_location', { ...common, score: '-INFINITY', 'resource-discovery': this.bans.get(node) });
      // Pacemaker 2.1.5 keeps shuffling instances that have preferences.
      if (this.shape === 'clone') return [];
      const score = 100 - 20 * place + ((rank * place * place) % 7);
      return element('rsc_location', { ...common, score, role: this.isPromotable ? 'Promoted' : undefined });
    });
  }
}

interface Relation {
  readonly kind: 'with' | 'after';
  readonly primary: Service;
  readonly dependent: Service;
}

function relationXml({ kind, primary, dependent }: Relation): string {
  const [role, action] = primary.isPromotable ? ['Promoted', 'promote'] : ['Started', 'start'];
  return kind === 'after'
    ? `<rsc_order id="after" first="${primary.top}" first-action="${action}" then="${dependent.top}" then-action="start"/>`
    : `<rsc_colocation id="with" rsc="${dependent.top}" with-rsc="${primary.top}" with-rsc-role="${role}" score="INFINITY"/>`;
}

const CONNECTION = `<primitive id="${REMOTE}" class="ocf" provider="pacemaker" type="remote"><operations>
  <op id="${REMOTE}-start" name="start" interval="0s" timeout="8s"/>
  <op id="${REMOTE}-monitor" name="monitor" interval="2s" timeout="6s"/>
</operations>${pairs('instance_attributes', REMOTE, { server: addressOf(REMOTE) })}</primitive>`;

export class Configuration {
  readonly voters: readonly string[];
  readonly nodes: readonly string[];
  readonly services: Service[] = [];
  readonly relations: Relation[] = [];
  private created = 0;

  constructor(
    private readonly random: Random,
    readonly profile: Profile,
  ) {
    this.voters = ['node1', 'node2', 'node3'].slice(0, random.pick([2, 3, 3]));
    this.nodes = random.chance(0.4) ? [...this.voters, REMOTE] : this.voters;
    for (const shape of ['primitive', 'member', 'member'] as const) this.add(shape);
    this.add('clone').cloneMeta['globally-unique'] = String(random.chance(1 / 3));
    this.add('promotable');
  }

  add(shape: Shape): Service {
    const service = new Service(`s${++this.created}`, shape, this.random.shuffle(this.nodes));
    this.services.push(service);
    return service;
  }

  limitsOf = (name: string): Limits => {
    const service = this.services.find((each) => each.name === name);
    if (!service?.isCloned) return { active: service ? 1 : 0, promoted: 0 };
    return {
      active: Number(service.cloneMeta['clone-max'] ?? this.nodes.length),
      promoted: service.isPromotable ? Number(service.cloneMeta['promoted-max'] ?? 1) : 0,
    };
  };

  resources(): string {
    const members = this.services.filter(({ shape }) => shape === 'member');
    const device = (id: string) =>
      element(
        'primitive',
        { id, class: 'stonith', type: 'fence_twin' },
        pairs('instance_attributes', id, { pcmk_host_list: this.nodes.join(' '), supply: id }),
      );
    return element(
      'resources',
      {},
      ...this.profile.devices.map(device),
      ...this.services.filter((service) => !members.includes(service)).map((service) => service.xml()),
      members.length > 0 ? element('group', { id: 'group' }, ...members.map((service) => service.xml())) : '',
      this.nodes.includes(REMOTE) ? CONNECTION : '',
    );
  }

  constraints(): string {
    const { services } = this;
    const connectFrom = (node: string, index: number) =>
      element('rsc_location', { id: `${REMOTE}-${node}`, rsc: REMOTE, node, score: 10 * (index + 1) });
    const isValid = ({ primary, dependent }: Relation) =>
      services.includes(primary) && services.includes(dependent) && primary.top !== dependent.top;
    return element(
      'constraints',
      {},
      ...(this.nodes.includes(REMOTE) ? this.voters.map(connectFrom) : []),
      ...services.flatMap((service, rank) => service.locations(rank)),
      ...this.relations.filter(isValid).map(relationXml),
    );
  }

  emptyCib(): string {
    const { devices, tokenSeconds } = this.profile;
    const level = (target: string) =>
      element('fencing-level', { id: `level-${target}`, target, index: 1, devices: devices.join(',') });
    const topology = devices.length > 1 ? element('fencing-topology', {}, ...this.nodes.map(level)) : '';
    const options = {
      'dc-deadtime': `${Math.max(10, 2 * tokenSeconds)}s`,
      'stonith-enabled': 'true',
      'load-threshold': '0%',
    };
    return `<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
      <crm_config>${pairs('cluster_property_set', 'cluster', options)}</crm_config>
      <nodes>${this.voters.map((uname, index) => element('node', { id: index + 1, uname })).join('')}</nodes>
      <resources/><constraints/>${topology}</configuration><status/></cib>`;
  }
}
