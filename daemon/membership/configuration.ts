/** Reads corosync.conf for the embedded engine, with Corosync's names, defaults and formulas. */
import type { CibError } from '../../cib/result/error.js';
import { pathsOf, type Section, sectionsAt, valueIn, valuesAt } from '../../lib/corosync/document.js';
import { invalid } from '../../lib/corosync/options.js';
import { type GivenSettings, totemSettings } from '../../lib/corosync/totem-settings.js';
import { withoutDomain } from '../../lib/os/net/host-name.js';
import type { EngineSettings } from './core.js';
import type { QuorumOptions } from './quorum.js';

export interface ConfiguredNode {
  readonly id: number;
  readonly name: string;
  readonly address: string;
  readonly port: number;
  readonly votes: number;
}

/** The data that identifies the local node in the node list. */
export interface Host {
  /** Overrides the host name, as in a lab with several nodes on one host. */
  readonly node?: string | undefined;
  readonly name: string;
  /** Local addresses, and names that resolve to one. */
  readonly addresses: readonly string[];
}

export interface Configuration {
  readonly nodes: readonly ConfiguredNode[];
  readonly self: ConfiguredNode;
  readonly engine: EngineSettings;
}

const DEFAULT_PORT = 5405;
/** Reserved in each packet for the IP, UDP and protocol headers. */
const HEADER_BYTES = 150;
const MTU = 1500;
/** The loopback device allows large datagrams. */
const LOOPBACK_MTU = 32_768;
const MIN_TIMEOUT_MS = 30;

/** @throws CibError `EINVAL`, with the line at fault */
export function readConfiguration(document: Section, file: string, host: Host): Configuration {
  const nodes = readNodes(document, file);
  const self = findSelf(nodes, host);
  if (!self)
    throw invalid(file, sectionsAt(document, ['nodelist'])[0], `local node ${host.name} not found in the nodelist`);
  const ids = nodes.map(({ id }) => id);
  const totem = readTotem(document, file, nodes);
  const quorum = readQuorum(document, file, nodes);
  return { nodes, self, engine: { self: self.id, nodes: ids, votes: self.votes, totem, quorum } };
}

/**
 * Adds the `ring0_addr` names that resolve to a local address. Skips the lookups if the local node is already found.
 */
export async function withResolvedNames(
  document: Section,
  file: string,
  host: Host,
  resolve: (name: string) => Promise<readonly string[]>,
): Promise<Host> {
  const nodes = readNodes(document, file);
  if (findSelf(nodes, host)) return host;
  const names = await Promise.all(
    nodes.map(async ({ address: name }) => {
      const resolved = await resolve(name).catch(() => []);
      return resolved.some((address) => host.addresses.includes(address)) ? [name] : [];
    }),
  );
  return { ...host, addresses: [...host.addresses, ...names.flat()] };
}

function readNodes(document: Section, file: string): ConfiguredNode[] {
  const sections = sectionsAt(document, ['nodelist', 'node']);
  const port = numberAt(document, 'totem.interface.mcastport') ?? DEFAULT_PORT;
  const nodes = sections.map((section, index): ConfiguredNode => {
    const address = valueIn(section, 'ring0_addr');
    if (address === undefined) throw invalid(file, section, 'nodelist.node: ring0_addr is missing');
    if (section.entries.some((entry) => entry.kind === 'pair' && /^ring[1-7]_addr$/.test(entry.key)))
      throw invalid(
        file,
        section,
        'nodelist.node: the embedded engine supports one link; use Corosync for multiple links',
      );
    const name = valueIn(section, 'name') ?? address;
    return {
      id: Number(valueIn(section, 'nodeid') ?? index + 1),
      name,
      address,
      port: Number(valueIn(section, 'ring0_port') ?? port),
      votes: Number(valueIn(section, 'quorum_votes') ?? 1),
    };
  });
  if (nodes.length === 0) throw invalid(file, undefined, 'nodelist: no nodes defined');
  for (const [index, node] of nodes.entries()) {
    const isTaken = (other: ConfiguredNode) =>
      other.id === node.id || (other.address === node.address && other.port === node.port);
    const other = nodes.slice(0, index).find(isTaken);
    if (other)
      throw invalid(
        file,
        sections[index],
        `nodelist.node: ${node.name} has the same node ID or address as ${other.name}`,
      );
  }
  return nodes;
}

function findSelf(nodes: readonly ConfiguredNode[], { node, name, addresses }: Host): ConfiguredNode | undefined {
  if (node !== undefined) return nodes.find((one) => one.name === node || String(one.id) === node);
  const short = (text: string) => withoutDomain(text).toLowerCase();
  return (
    nodes.find((one) => one.name === name) ??
    nodes.find((one) => short(one.name) === short(name) && !/^[\d.]+$/.test(one.name)) ??
    nodes.find(({ address }) => addresses.includes(address))
  );
}

function readTotem(document: Section, file: string, nodes: readonly ConfiguredNode[]) {
  const named: Readonly<Record<keyof Omit<GivenSettings, 'payload'>, string>> = {
    token: 'token',
    tokenCoefficient: 'token_coefficient',
    retransmitsBeforeLoss: 'token_retransmits_before_loss_const',
    tokenRetransmit: 'token_retransmit',
    hold: 'hold',
    join: 'join',
    consensus: 'consensus',
    merge: 'merge',
    seqnoUnchanged: 'seqno_unchanged_const',
    failToReceive: 'fail_recv_const',
    windowSize: 'window_size',
    maxMessages: 'max_messages',
    missCount: 'miss_count_const',
  };
  // As in Corosync, 0 selects the default, except for token_coefficient.
  const given = Object.entries(named)
    .map(([key, name]) => [key, numberAt(document, `totem.${name}`)] as const)
    .filter(([key, value]) => value || (key === 'tokenCoefficient' && value === 0));
  const isLocal = nodes.every(({ address }) => /^(?:127\.|::1$|localhost$)/.test(address));
  const mtu = numberAt(document, 'totem.netmtu') ?? (isLocal ? LOOPBACK_MTU : MTU);
  const settings = totemSettings(nodes.length, { ...Object.fromEntries(given), payload: mtu - HEADER_BYTES });
  const fail = (name: string, problem: string): CibError => {
    const section = sectionsAt(document, ['totem'])[0];
    const pair = section?.entries.find((entry) => entry.kind === 'pair' && entry.key === name);
    return invalid(file, pair?.kind === 'pair' ? pair : section, `totem.${name}: ${problem}`);
  };
  for (const [key, name] of Object.entries(named)) {
    const value = settings[key as keyof typeof settings];
    const isTime = ['token', 'tokenRetransmit', 'join', 'consensus', 'merge'].includes(key);
    if (isTime && value < MIN_TIMEOUT_MS) throw fail(name, `${value} ms is less than ${MIN_TIMEOUT_MS} ms`);
  }
  if (settings.consensus < settings.join)
    throw fail('consensus', `${settings.consensus} ms is less than the join timeout`);
  if (mtu < 576) throw fail('netmtu', `${mtu} bytes is too small`);
  return settings;
}

function readQuorum(document: Section, file: string, nodes: readonly ConfiguredNode[]): QuorumOptions {
  const [section] = sectionsAt(document, ['quorum']);
  const isOn = (name: string) => numberAt(document, `quorum.${name}`) === 1;
  const votes = nodes.reduce((sum, node) => sum + node.votes, 0);
  const hasDevice = valuesAt(document, 'quorum.device.model').length > 0;
  const deviceVotes = hasDevice ? (numberAt(document, 'quorum.device.votes') ?? votes - 1) : 0;
  const tieBreaker = valuesAt(document, 'quorum.auto_tie_breaker_node')[0] ?? 'lowest';
  const twoNode = isOn('two_node');
  const options: QuorumOptions = {
    expectedVotes: numberAt(document, 'quorum.expected_votes') ?? votes + deviceVotes,
    twoNode,
    waitForAll: numberAt(document, 'quorum.wait_for_all') === undefined ? twoNode : isOn('wait_for_all'),
    lastManStanding: isOn('last_man_standing'),
    lastManStandingWindow: numberAt(document, 'quorum.last_man_standing_window') ?? 10_000,
    autoTieBreaker: !isOn('auto_tie_breaker')
      ? undefined
      : tieBreaker === 'lowest' || tieBreaker === 'highest'
        ? tieBreaker
        : tieBreaker.split(/\s+/).map(Number),
    allowDownscale: isOn('allow_downscale'),
    deviceVotes,
  };
  const problem = findConflict(options, votes, hasDevice);
  if (problem) throw invalid(file, section, `quorum: ${problem}`);
  return options;
}

/** Finds incompatible options. Corosync rejects them, or disables one and logs that. */
function findConflict(options: QuorumOptions, votes: number, hasDevice: boolean): string | undefined {
  const { twoNode, autoTieBreaker, lastManStanding, allowDownscale, waitForAll } = options;
  if (hasDevice) {
    if (twoNode) return 'two_node cannot be combined with a quorum device';
    if (autoTieBreaker || lastManStanding || allowDownscale)
      return 'a quorum device cannot be combined with auto_tie_breaker, last_man_standing or allow_downscale';
  }
  if (twoNode && autoTieBreaker) return 'two_node cannot be combined with auto_tie_breaker';
  if (autoTieBreaker && votes % 2 === 1 && !waitForAll)
    return 'with an odd number of votes, auto_tie_breaker needs wait_for_all';
  return undefined;
}

function numberAt(document: Section, path: string): number | undefined {
  const value = valuesAt(document, path).at(-1);
  return value === undefined ? undefined : Number(value);
}

/** The configuration map with Corosync's keys, in which nodes and links are numbered. */
export function configurationMap(document: Section): Map<string, string> {
  const values = new Map<string, string>();
  for (const path of pathsOf(document)) {
    const found = valuesAt(document, path);
    if (!/^(?:nodelist\.node|totem\.interface)\./.test(path)) values.set(path, found.at(-1) as string);
  }
  for (const [list, path] of [['nodelist', 'node'] as const, ['totem', 'interface'] as const]) {
    for (const [index, section] of sectionsAt(document, [list, path]).entries())
      for (const entry of section.entries)
        if (entry.kind === 'pair') values.set(`${list}.${path}.${index}.${entry.key}`, entry.value);
  }
  return values;
}
