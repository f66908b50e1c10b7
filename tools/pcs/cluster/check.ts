import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { groupBy } from '../../../cib/order/lists.js';
import { isLoopback } from '../../../lib/hosts/corosync/loopback.js';
import type { PcsContext } from '../cli/context.js';
import { checkGroup, checkText, KNET_LINK, TOTEM, UDP_LINK } from '../corosync/options.js';
import { emptyValue, largestFirst, wrongValue } from '../output/messages.js';
import { listed, plural } from '../output/text.js';
import { checkQuorumOptions } from '../quorum/quorum.js';
import { checkDistinct, type Options } from '../validation/checks.js';
import type { NewCluster, NewNode } from './new.js';
import { checkTransport } from './update.js';

/** Reports every validation error of a new cluster. */
export async function checkNewCluster(context: PcsContext, cluster: NewCluster): Promise<void> {
  const { reports } = context;
  const { name, type, nodes, links } = cluster;
  checkClusterName(context, name);
  if (!['knet', 'udp', 'udpu'].includes(type)) {
    reports.error(wrongValue('transport', type, ['knet', 'udp', 'udpu']));
  }
  checkText(reports, 'transport', type);
  if (nodes.length === 0) reports.error('No nodes have been specified');
  await checkNodes(context, cluster);
  const count = Math.max(0, ...nodes.map(({ addresses }) => addresses.length));
  if (['knet', 'udp', 'udpu'].includes(type)) {
    checkTransport(reports, type, cluster, () => undefined, false);
    if (type === 'knet') checkKnetLinks(context, links, count);
    else if (links[0]) checkUdpLink(reports, links[0]);
    if (links.length > count) {
      reports.error(
        `Cannot specify options for more links (${links.length}) than how many is defined by number of addresses per node (${count})`,
      );
    }
  }
  checkGroup(reports, cluster.totem, TOTEM);
  checkQuorumOptions(context, cluster.quorum, new Map(), false, false);
}

const MAX_NAME_LENGTH = 256;

export function checkClusterName({ reports }: PcsContext, name: string): void {
  if (!/^[a-zA-Z0-9_-]{0,32}$/.test(name)) {
    reports.forceableError(
      `Chosen cluster name '${name}' will prevent mounting GFS2 volumes in the cluster, use at most 32 of a-z A-Z 0-9 _- characters; you may safely override this if you do not intend to use GFS2`,
    );
  }
  checkText(reports, 'cluster name', name);
  const hint = `a string (min length: 1) (max length: ${MAX_NAME_LENGTH})`;
  if (name === '') reports.error(emptyValue('cluster name', hint));
  if (name.length > MAX_NAME_LENGTH) reports.error(wrongValue('cluster name', name, hint));
}

export function checkNodeName(reports: PcsContext['reports'], name: string): void {
  if (name.trim() === '') reports.error(emptyValue('node name'));
  checkText(reports, 'node name', name);
}

export const emptyAddress = (nodes: readonly string[]): string =>
  `Empty address set for ${plural(nodes, 'node')} ${listed(nodes)}, an address cannot be empty`;

export const wrongFamily = (address: string, link: number | undefined, family: string): string =>
  `Address '${address}' cannot be used in ${link === undefined ? 'the link' : `link '${link}'`} because the link uses ${family} addresses`;

type AddressType = 'IPv4' | 'IPv6' | 'FQDN' | 'unresolvable';

export async function addressType(address: string): Promise<AddressType> {
  if (!/^[^\s{}]+$/.test(address)) return 'unresolvable';
  const family = isIP(address);
  if (family !== 0) return family === 4 ? 'IPv4' : 'IPv6';
  return lookup(address).then(
    () => 'FQDN' as const,
    () => 'unresolvable' as const,
  );
}

export async function checkNodes(
  { reports }: PcsContext,
  { nodes, type, transport }: Pick<NewCluster, 'nodes' | 'type' | 'transport'>,
): Promise<void> {
  const version = transport.get('ip_version') ?? (type === 'udp' ? 'ipv4' : 'ipv6-4');
  const maxLinks = type === 'knet' ? 8 : 1;
  const types: AddressType[][] = [];
  for (const { name, addresses } of nodes) {
    checkNodeName(reports, name);
    if (addresses.includes('')) reports.error(emptyAddress([name]));
    if (addresses.length < 1 || addresses.length > maxLinks) {
      const allowed = maxLinks === 1 ? '1 address must' : `At least 1 and at most ${maxLinks} addresses must`;
      const noun = plural(addresses.length, 'address');
      reports.error(`${allowed} be specified for a node, ${addresses.length} ${noun} specified for node '${name}'`);
    }
    const found = await Promise.all(addresses.map(addressType));
    types.push(found);
    for (const [link, address] of addresses.entries()) {
      const wanted = { ipv4: 'IPv4', ipv6: 'IPv6' }[version];
      const actual = found[link];
      if (wanted !== undefined && actual !== wanted && (actual === 'IPv4' || actual === 'IPv6')) {
        reports.error(wrongFamily(address, link, wanted));
      }
      checkText(reports, 'node address', address);
    }
  }
  const all = nodes.flatMap(({ addresses }) => addresses);
  const unknown = new Set(all.filter((_, at) => types.flat()[at] === 'unresolvable'));
  if (unknown.size > 0) reports.forceableError(`Unable to resolve addresses: ${listed(unknown)}`);
  await warnOfLoopback(
    reports,
    all.filter((address) => !unknown.has(address)),
  );
  checkDistinct(reports, all, 'Node addresses must be unique, duplicate addresses');
  checkAddressCounts(reports, type, nodes);
  const mixed = Array.from({ length: maxLinks }, (_, link) => link).filter((link) => {
    const linkTypes = new Set(types.map((each) => each[link]));
    return linkTypes.has('IPv4') && linkTypes.has('IPv6');
  });
  if (mixed.length > 0) {
    reports.error(
      `Using both IPv4 and IPv6 on one link is not allowed; please, use either IPv4 or IPv6 on link(s): ${listed(mixed.map(String))}`,
    );
  }
}

/**
 * Warns about addresses that resolve to loopback, as a host's own name does on Debian (127.0.1.1). If all addresses are
 * loopback, the nodes share a host and can reach each other, so there is no warning.
 */
async function warnOfLoopback(reports: PcsContext['reports'], addresses: readonly string[]): Promise<void> {
  const resolved = await Promise.all(
    addresses.map((name) =>
      lookup(name).then(
        ({ address }) => address,
        () => name,
      ),
    ),
  );
  if (resolved.every(isLoopback)) return;
  for (const [at, address] of resolved.entries())
    if (isLoopback(address))
      reports.warning(
        `Address '${addresses[at]}' resolves to the loopback address ${address}, which other nodes cannot reach: correct /etc/hosts, or specify addr=`,
      );
}

function checkAddressCounts(reports: PcsContext['reports'], type: string, nodes: readonly NewNode[]): void {
  const byCount = groupBy(nodes, ({ addresses }) => addresses.length);
  if (type !== 'knet' || byCount.size < 2) return;
  const parts = largestFirst(byCount, 'node', (count) => `${count} ${plural(count, 'address')}`);
  reports.error(`All nodes must have the same number of addresses; ${parts}`);
}

function checkKnetLinks({ reports }: PcsContext, links: readonly Options[], count: number): void {
  const numbers = links.flatMap((link) => link.get('linknumber') ?? []);
  for (const link of links) {
    const number = link.get('linknumber');
    if (number !== undefined && /^[0-7]$/.test(number) && Number(number) >= count) {
      const existing = Array.from({ length: count }, (_, each) => String(each));
      reports.error(`Cannot set options for non-existent link '${number}', existing links: ${listed(existing)}`);
    }
    checkKnetLink(reports, link);
  }
  checkDistinct(reports, numbers, 'Link numbers must be unique, duplicate link numbers');
}

/** A link's options after an update, in which an empty value removes an option. */
const mergeOptions = (current: Options, link: Options): Options =>
  new Map([...current, ...link].filter(([, value]) => value !== ''));

/** @param current the options of an existing link, whose number cannot change */
export function checkKnetLink(reports: PcsContext['reports'], link: Options, current?: Options): void {
  const { linknumber, ...others } = KNET_LINK.forms;
  const forms = current || !linknumber ? others : KNET_LINK.forms;
  checkGroup(reports, link, { ...KNET_LINK, forms }, { removable: current !== undefined });
  if (link.get('transport') === 'sctp') {
    reports.deprecation(
      "Value 'sctp' of option transport is deprecated and might be removed in a future release, therefore it should not be used",
    );
  }
  const after = current ? mergeOptions(current, link) : link;
  for (const [name, other] of [
    ['ping_interval', 'ping_timeout'],
    ['ping_timeout', 'ping_interval'],
  ] as const) {
    if (after.has(name) && !after.has(other)) {
      reports.error(`If link option '${name}' is specified, link option '${other}' must be specified as well`);
    }
  }
}

/** @param current the options of an existing link */
export function checkUdpLink(reports: PcsContext['reports'], link: Options, current?: Options): void {
  checkGroup(reports, link, UDP_LINK, { removable: current !== undefined });
  const after = current ? mergeOptions(current, link) : link;
  if (after.get('broadcast') === '1' && after.has('mcastaddr')) {
    reports.error("If link option 'mcastaddr' is enabled, link option 'broadcast' must be disabled");
  }
}
