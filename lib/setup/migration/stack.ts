import { join } from 'node:path';
import { withoutInstance } from '../../../cib/cluster/find.js';
import { BOOTSTRAP_SET_ID } from '../../../cib/options/read.js';
import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { serialize } from '../../../cib/xml/serialize.js';
import type { Host, Ran, Runner } from '../../hosts/runner.js';
import { runOrThrow, type Setup } from '../../hosts/setup.js';

/** An installed cluster stack: Pacemaker or metronome. Both have the same commands. */
export interface Stack {
  readonly name: string;
  /** The directory of its commands. */
  readonly directory: string;
}

/** An active resource and its node. Fence devices are excluded, since their location does not matter. */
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

/** A node attribute that is lost when the daemons stop. */
export interface TransientAttribute {
  readonly node: string;
  readonly name: string;
  readonly value: string;
}

const PROPERTY_ARGS = ['--type', 'crm_config', '--name'];
/** Role names before Pacemaker 2.1. */
const OLD_ROLES: Readonly<Record<string, string>> = { Master: 'Promoted', Slave: 'Unpromoted' };

/** Queries and changes the cluster with one stack's commands, since only those can connect to its daemons. */
export class StackTools {
  constructor(
    private readonly setup: Setup,
    readonly stack: Stack,
  ) {}

  command = (name: string, ...args: readonly string[]): string[] => [join(this.stack.directory, name), ...args];

  /** @throws CibError `EIO` with the command's error output */
  must = (name: string, ...args: readonly string[]): Promise<string> =>
    runOrThrow(this.setup, undefined, this.command(name, ...args));

  run = (name: string, ...args: readonly string[]): Promise<Ran> =>
    this.setup.runner.run(undefined, this.command(name, ...args));

  cib = async (): Promise<Element> => parseXml(await this.must('cibadmin', '--query'));

  /** undefined if the stack does not run here. */
  async state(): Promise<ClusterState | undefined> {
    const { status, stdout } = await this.run('crm_mon', '--one-shot', '--output-as=xml');
    return status === 0 ? readState(parseXml(stdout)) : undefined;
  }

  /** Waits until the cluster is idle. */
  waitForIdle = (): Promise<string> => this.must('crm_resource', '--wait', '--timeout=300');

  /** Whether this stack's daemons run on a node. Another stack's daemons do not answer this query. */
  async runsOn(node: string): Promise<boolean> {
    const query = this.command('crmadmin', '--pacemakerd', '--timeout=5s');
    return (await this.setup.runner.run(node, query)).status === 0;
  }

  /** The `crm_feature_set` of the version that is installed on a node. */
  async featureSet(node: Host): Promise<string> {
    return (
      parseXml(await runOrThrow(this.setup, node, this.command('cibadmin', '--empty'))).get('crm_feature_set') ?? ''
    );
  }

  /**
   * Runs a command that changes the CIB.
   * @param comment explains the change in `cib log`; Pacemaker ignores it
   */
  private change(comment: string, words: readonly string[], input?: string): Promise<string> {
    const { runner } = this.setup;
    const run: Runner['run'] = (host, argv, text) => runner.run(host, ['env', `CIB_comment=${comment}`, ...argv], text);
    return runOrThrow({ runner: { ...runner, run } }, undefined, words, input);
  }

  removeOption = (name: string, comment: string): Promise<string> =>
    this.change(comment, this.command('crm_attribute', ...PROPERTY_ARGS, name, '--delete'));

  /** Sets cluster properties in one update. */
  async setOptions(values: Readonly<Record<string, string>>, comment: string): Promise<void> {
    const existingSets = (await this.cib()).child('configuration')?.child('crm_config')?.elements() ?? [];
    const sets = new Map<string, Element>();
    for (const [name, value] of Object.entries(values)) {
      const hasName = (pair: Element) => pair.get('name') === name;
      const definingSet = existingSets.find((set) => set.elements('nvpair').some(hasName));
      const id = definingSet?.elements('nvpair').find(hasName)?.id ?? `${BOOTSTRAP_SET_ID}-${name}`;
      const set =
        sets.get(definingSet?.id ?? BOOTSTRAP_SET_ID) ??
        new Element('cluster_property_set', { id: definingSet?.id ?? BOOTSTRAP_SET_ID });
      set.append(new Element('nvpair', { id, name, value }));
      sets.set(set.id ?? BOOTSTRAP_SET_ID, set);
    }
    const words = this.command('cibadmin', '--modify', '--scope', 'crm_config', '--xml-pipe');
    await this.change(comment, words, serialize(new Element('crm_config', {}, [...sets.values()])));
  }
}

/**
 * Parses the output of `crm_mon --output-as=xml`.
 * @throws CibError if it lists no nodes
 */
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

/**
 * The transient attributes to restore. They include the promotion scores, without which no instance would be promoted
 * again.
 */
export function transientAttributes(cib: Element): TransientAttribute[] {
  const states = cib.child('status')?.elements('node_state') ?? [];
  return states.flatMap((state) => {
    const pairs = [...(state.child('transient_attributes')?.walk() ?? [])].filter(({ name }) => name === 'nvpair');
    return pairs.flatMap((pair) => {
      const name = pair.get('name') ?? '';
      return INTERNAL_ATTRIBUTES.test(name)
        ? []
        : { node: state.get('uname') ?? '', name, value: pair.get('value') ?? '' };
    });
  });
}

/** Attributes that the daemons manage themselves. */
const INTERNAL_ATTRIBUTES = /^(?:#.*|shutdown|terminate|probe_complete)$/;

/** The names of the cluster nodes, without remote nodes. */
export const memberNames = (cib: Element): string[] =>
  (cib.child('configuration')?.child('nodes')?.elements('node') ?? []).flatMap((node) =>
    ['member', undefined].includes(node.get('type')) ? [node.get('uname') ?? ''] : [],
  );
