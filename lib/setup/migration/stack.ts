import { join } from 'node:path';
import { withoutInstance } from '../../../cib/cluster/find.js';
import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import type { Host, Ran } from '../../hosts/runner.js';
import { must, type Setup } from '../../hosts/setup.js';

/** One of the cluster stacks that are installed on every node: Pacemaker, or this one. They have the same commands. */
export interface Stack {
  readonly name: string;
  /** Where its commands are. */
  readonly folder: string;
}

/** A service where it runs. Fence devices are none: they are wherever they are needed. */
export interface ActiveService {
  readonly node: string;
  /** `db Promoted on node1` */
  readonly text: string;
}

/** A service as the cluster reports it now. A migration's record keeps only the `ActiveService`. */
export interface ReportedService extends ActiveService {
  readonly resource: string;
  readonly role: string;
}

export const serviceText = ({ resource, role, node }: Omit<ReportedService, 'text'>): string =>
  `${resource} ${role} on ${node}`;

export interface ClusterState {
  readonly nodes: readonly { readonly name: string; readonly online: boolean; readonly remote: boolean }[];
  readonly services: readonly ReportedService[];
}

/** An attribute of a node that lasts as long as the daemons. */
export interface TransientAttribute {
  readonly node: string;
  readonly name: string;
  readonly value: string;
}

const OPTION = ['--type', 'crm_config', '--name'];
/** The set of options that counts before others. */
const OPTIONS = 'cib-bootstrap-options';
/** What Pacemaker called roles before 2.1. */
const OLD_ROLES: Readonly<Record<string, string>> = { Master: 'Promoted', Slave: 'Unpromoted' };

/** The cluster, as a stack's own commands tell it and do it: no other understands its daemons. */
export class StackTools {
  constructor(
    private readonly setup: Setup,
    readonly stack: Stack,
  ) {}

  command = (name: string, ...args: readonly string[]): string[] => [join(this.stack.folder, name), ...args];

  /** @throws CibError `EIO` with what it said */
  must = (name: string, ...args: readonly string[]): Promise<string> =>
    must(this.setup, undefined, this.command(name, ...args));

  run = (name: string, ...args: readonly string[]): Promise<Ran> =>
    this.setup.runner.run(undefined, this.command(name, ...args));

  cib = async (): Promise<Element> => parseXml(await this.must('cibadmin', '--query'));

  /** undefined if the stack does not run here. */
  async state(): Promise<ClusterState | undefined> {
    const { status, stdout } = await this.run('crm_mon', '--one-shot', '--output-as=xml');
    return status === 0 ? readState(parseXml(stdout)) : undefined;
  }

  /** Wait until the cluster has nothing left to do. */
  settled = (): Promise<string> => this.must('crm_resource', '--wait', '--timeout=300');

  /** Whether its daemons run on a node; those of others do not answer. */
  async runsOn(node: string): Promise<boolean> {
    const asked = this.command('crmadmin', '--pacemakerd', '--timeout=5s');
    return (await this.setup.runner.run(node, asked)).status === 0;
  }

  /** The `crm_feature_set` of the version that is installed on a node. */
  async featureSet(node: Host): Promise<string> {
    return parseXml(await must(this.setup, node, this.command('cibadmin', '--empty'))).get('crm_feature_set') ?? '';
  }

  async property(name: string): Promise<string | undefined> {
    const { status, stdout } = await this.run('crm_attribute', ...OPTION, name, '--query', '--quiet');
    return status === 0 ? stdout.trim() : undefined;
  }

  removeOption = (name: string): Promise<string> => this.must('crm_attribute', ...OPTION, name, '--delete');

  /** All of them change at once. */
  async setOptions(values: Readonly<Record<string, string>>): Promise<void> {
    const known = (await this.cib()).child('configuration')?.child('crm_config')?.elements() ?? [];
    const sets = new Map<string, Element>();
    for (const [name, value] of Object.entries(values)) {
      const isIt = (pair: Element) => pair.get('name') === name;
      const place = known.find((set) => set.elements('nvpair').some(isIt));
      const id = place?.elements('nvpair').find(isIt)?.id ?? `${OPTIONS}-${name}`;
      const set = sets.get(place?.id ?? OPTIONS) ?? new Element('cluster_property_set', { id: place?.id ?? OPTIONS });
      set.append(new Element('nvpair', { id, name, value }));
      sets.set(set.id ?? OPTIONS, set);
    }
    const words = this.command('cibadmin', '--modify', '--scope', 'crm_config', '--xml-pipe');
    await must(this.setup, undefined, words, serialize(new Element('crm_config', {}, [...sets.values()])));
  }
}

/** What `crm_mon --output-as=xml` says. @throws CibError if it is something else */
export function readState(root: Element): ClusterState {
  const nodes = root.child('nodes')?.elements('node') ?? [];
  if (nodes.length === 0) throw new CibError('EPROTO', 'crm_mon reported no nodes');
  const resources = [...(root.child('resources')?.walk() ?? [])].filter(({ name }) => name === 'resource');
  const active = resources.filter(
    (resource) => resource.get('active') === 'true' && !resource.get('resource_agent')?.startsWith('stonith:'),
  );
  const services = active.flatMap((resource) =>
    resource.elements('node').map((node) => {
      const role = resource.get('role') ?? '';
      const id = withoutInstance(resource.id ?? '');
      const service = { node: node.get('name') ?? '', resource: id, role: OLD_ROLES[role] ?? role };
      return { ...service, text: serviceText(service) };
    }),
  );
  return {
    nodes: nodes.map((node) => ({
      name: node.get('name') ?? '',
      online: node.get('online') === 'true' && node.get('unclean') !== 'true' && node.get('pending') !== 'true',
      remote: node.get('type') !== 'member',
    })),
    services,
  };
}

/** Without these nobody would be promoted again. */
export function transientAttributes(cib: Element): TransientAttribute[] {
  const states = cib.child('status')?.elements('node_state') ?? [];
  return states.flatMap((state) => {
    const pairs = [...(state.child('transient_attributes')?.walk() ?? [])].filter(({ name }) => name === 'nvpair');
    return pairs.flatMap((pair) => {
      const name = pair.get('name') ?? '';
      return OF_DAEMONS.test(name) ? [] : { node: state.get('uname') ?? '', name, value: pair.get('value') ?? '' };
    });
  });
}

/** What daemons tell each other of themselves. */
const OF_DAEMONS = /^(?:#.*|shutdown|terminate|probe_complete)$/;

/** Names of the nodes that run daemons. */
export const memberNames = (cib: Element): string[] =>
  (cib.child('configuration')?.child('nodes')?.elements('node') ?? []).flatMap((node) =>
    ['member', undefined].includes(node.get('type')) ? [node.get('uname') ?? ''] : [],
  );
