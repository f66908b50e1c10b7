import { CibError } from '../../../cib/result/error.js';
import { type Section, sectionsAt, setValue, valueIn } from '../../../lib/corosync/document.js';
import { addressKey, deleteLink, interfacesOf, setLinkOptions } from '../../../lib/hosts/corosync/edit.js';
import { isUnreachable, onEach } from '../../../lib/hosts/fanout.js';
import { isLinkHalfApplied, peersDependingOn } from '../../../lib/hosts/steps/links.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { argsAfter, byUniqueKeyword, pairs } from '../cli/words.js';
import { prune } from '../corosync/edit.js';
import { LINKS, linkOptions, membersOf, optionOf, transportOf } from '../corosync/facts.js';
import { checkText } from '../corosync/options.js';
import { knownNodes as knownMembers } from '../corosync/save.js';
import { listed, plural, sortedPairs } from '../output/text.js';
import { errorText, pcsdEngine } from '../pcsd/engine.js';
import { knownNodes } from '../resource/remote.js';
import { runTool } from '../system/tool.js';
import { checkDistinct, type Options } from '../validation/checks.js';
import { addressType, checkKnetLink, checkUdpLink, emptyAddress, wrongFamily } from './check.js';
import { knetLinkValues, udpLinkValues } from './new.js';
import { editCorosync } from './update.js';

/** `pcs cluster link`. A Corosync link has an address for each node, and options. */

/** `n1=10.0.0.1 n2=10.0.0.2 options link_priority=5` */
function parseLink(words: readonly string[]): { readonly addresses: Options; readonly options: Options } {
  const groups = byUniqueKeyword(words, ['options']);
  return { addresses: pairs(argsAfter(groups, '')), options: pairs(argsAfter(groups, 'options')) };
}

const linkNumbers = (root: Section): string[] =>
  [...new Set(membersOf(root).flatMap(({ addresses }) => [...addresses.keys()]))].sort().map(String);

function setLink(root: Section, number: string, addresses: Options, options: Options): void {
  for (const node of sectionsAt(root, ['nodelist', 'node'])) {
    const address = addresses.get(valueIn(node, 'name') ?? '');
    if (address !== undefined) setValue(node, addressKey(number), address);
  }
  const values = new Map(transportOf(root) === 'knet' ? knetLinkValues(options) : udpLinkValues(options));
  if (interfacesOf(root, number).length === 0) values.set('linknumber', number);
  setLinkOptions(root, number, sortedPairs(values));
  prune(root);
}

/** Whether the addition or removal of a link was interrupted. */
async function isUnfinished(context: PcsContext, root: Section, link: string): Promise<boolean> {
  const nodes = knownMembers(context, root);
  if (nodes.length === 0) return false;
  const { output } = await runTool(context, 'corosync-cmapctl', ['nodelist.']);
  return isLinkHalfApplied(pcsdEngine(context), nodes, root, link, output);
}

/** `pcs cluster link add` */
export async function addLink(words: readonly string[], context: PcsContext): Promise<void> {
  if (words.length === 0) throw new CommandLineError();
  const { addresses, options } = parseLink(words);
  const { reports } = context;
  const usedAddresses = new Set(await addressesInCib(context));
  await editCorosync(context, async (root) => {
    const identicalLink = linkNumbers(root).find((link) =>
      membersOf(root).every(({ name = '', addresses: own }) => own.get(Number(link)) === addresses.get(name)),
    );
    if (identicalLink !== undefined && (await isUnfinished(context, root, identicalLink))) {
      deleteLink(root, identicalLink);
      for (const address of addresses.values()) usedAddresses.delete(address);
    }
    const existing = linkNumbers(root);
    checkTransport(context, root, 'adding');
    if (existing.length >= LINKS) {
      reports.error(
        `Cannot add 1 link, there would be ${existing.length + 1} links defined which is more than allowed number of ${LINKS} links`,
      );
    }
    reports.check();
    for (const { name = '' } of membersOf(root)) {
      if (addresses.has(name)) continue;
      reports.error(`1 address must be specified for a node, 0 addresses specified for node '${name}'`);
    }
    await checkAddresses(context, root, addresses, undefined, usedAddresses);
    checkKnetLink(reports, options);
    const given = options.get('linknumber');
    if (given !== undefined && existing.includes(given)) {
      reports.error(`Cannot add link '${given}', it already exists`);
    }
    reports.check();
    const free = Array.from({ length: LINKS }, (_, link) => String(link)).find((link) => !existing.includes(link));
    setLink(root, given ?? identicalLink ?? (free as string), addresses, options);
    return undefined;
  });
}

/** The local links are read directly, since upstream's pcsd does not report any. */
async function checkStaysConnected(context: PcsContext, root: Section, links: readonly string[]): Promise<void> {
  if (context.has('corosync_conf')) return;
  const { reports } = context;
  const check = (subject: string, status: string): void => {
    const [peer] = peersDependingOn(links.map(Number), status);
    if (peer !== undefined) reports.forceableError(`${subject} would have no connected link to node ${peer}`);
  };
  // The tool exits nonzero if a link is down, and lists no links if Corosync is stopped.
  const { output } = await runTool(context, 'corosync-cfgtool', ['-s']);
  check('This node', output);
  const { hosts, context: local } = pcsdEngine(context);
  const peers = knownMembers(context, root).filter((node) => node !== local.host);
  const unchecked: string[] = [];
  for (const result of await onEach(peers, hosts.linkStatus)) {
    if (result.ok && result.value !== undefined) check(`Node '${result.node}'`, result.value);
    else if (result.ok || isUnreachable(result.error)) unchecked.push(result.node);
    else reports.forceableError(errorText(result));
  }
  // One end of a link shows its state.
  if (unchecked.length > 1 && output.includes('LINK ID'))
    reports.warning(`Unable to check the links between ${listed(unchecked)}: see 'corosync-cfgtool -s' there`);
  reports.check();
}

/** `pcs cluster link remove` */
export async function removeLinks(numbers: readonly string[], context: PcsContext): Promise<void> {
  if (numbers.length === 0) throw new CommandLineError();
  const { reports } = context;
  await editCorosync(context, async (root) => {
    checkTransport(context, root, 'removing');
    reports.check();
    const existing = linkNumbers(root);
    checkDistinct(reports, numbers, 'Link numbers must be unique, duplicate link numbers');
    const remaining = existing.filter((number) => !numbers.includes(number));
    if (remaining.length === 0) {
      const count = existing.length;
      reports.error(
        `Cannot remove ${count} ${plural(count, 'link')}, there would be 0 links defined which is less than allowed number of 1 link`,
      );
    }
    const unknown = new Set(numbers.filter((number) => !existing.includes(number)));
    for (const number of unknown) if (await isUnfinished(context, root, number)) unknown.delete(number);
    if (unknown.size > 0) {
      reports.error(
        `Cannot remove non-existent ${plural(unknown.size, 'link')} ${listed(unknown)}, existing links: ${listed(existing)}`,
      );
    }
    reports.check();
    await checkStaysConnected(context, root, numbers);
    for (const number of numbers) deleteLink(root, number);
    prune(root);
    return undefined;
  });
}

/** `pcs cluster link update`. The cluster must be stopped. */
export async function updateLink([number, ...words]: readonly string[], context: PcsContext): Promise<void> {
  if (number === undefined || words.length === 0) throw new CommandLineError();
  const { addresses, options } = parseLink(words);
  const { reports } = context;
  await editCorosync(context, async (root) => {
    const existing = linkNumbers(root);
    if (!existing.includes(number))
      reports.fatal(`Cannot set options for non-existent link '${number}', existing links: ${listed(existing)}`);
    const current = linkOptions(root).get(number) ?? new Map();
    if (options.size > 0 && transportOf(root) === 'knet') checkKnetLink(reports, options, current);
    else if (options.size > 0) checkUdpLink(reports, options, current);
    await checkAddresses(context, root, addresses, Number(number), new Set());
    reports.check();
    setLink(root, number, addresses, options);
    return { stopped: true };
  });
}

function checkTransport({ reports }: PcsContext, root: Section, action: string): void {
  const transport = transportOf(root);
  if (transport === 'knet') return;
  reports.error(`Cluster is using ${transport} transport which does not support ${action} links`);
}

/** The addresses in use, including those of remote and guest nodes, which corosync.conf does not list. */
async function addressesInCib(context: PcsContext): Promise<ReadonlySet<string>> {
  if (context.has('corosync_conf')) return new Set();
  try {
    return (await knownNodes(context, (await context.workspace()).cib)).addresses;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    context.reports.forceableError(
      'Unable to load CIB to get guest and remote nodes from it, those nodes cannot be considered in configuration validation',
    );
    return new Set();
  }
}

/**
 * Validates a link's new addresses against each other and against the unchanged ones.
 * @param link the link being updated; undefined for a new link
 */
async function checkAddresses(
  context: PcsContext,
  root: Section,
  addresses: Options,
  link: number | undefined,
  usedAddresses: ReadonlySet<string>,
): Promise<void> {
  const { reports } = context;
  const members = membersOf(root);
  const unknown = [...addresses.keys()].filter((name) => !members.some((member) => member.name === name));
  for (const name of unknown.sort()) reports.error(`Node '${name}' does not appear to exist in configuration`);
  const empty = [...addresses].filter(([, address]) => address === '').map(([name]) => name);
  if (empty.length > 0) reports.error(emptyAddress(empty));
  const added = [...addresses.values()].filter((address) => address !== '');
  const types = await Promise.all(added.map(addressType));
  const wanted = { ipv4: 'IPv4', ipv6: 'IPv6' }[optionOf(root, 'totem', 'ip_version') ?? ''];
  for (const [at, address] of added.entries()) {
    checkText(reports, 'node address', address);
    if (wanted === undefined || types[at] === wanted || !types[at]?.startsWith('IPv')) continue;
    reports.error(wrongFamily(address, link, wanted));
  }
  const unresolvable = new Set(added.filter((_, at) => types[at] === 'unresolvable'));
  if (unresolvable.size > 0) reports.forceableError(`Unable to resolve addresses: ${listed(unresolvable)}`);
  const unchanged = members.flatMap(({ name = '', addresses: own }) =>
    [...own].filter(([number]) => number !== link || !addresses.has(name)),
  );
  const sameLink = unchanged.filter(([number]) => number === link).map(([, address]) => addressType(address));
  const families = new Set([...types, ...(await Promise.all(sameLink))]);
  if (families.has('IPv4') && families.has('IPv6')) {
    reports.error('Using both IPv4 and IPv6 on one link is not allowed; please, use either IPv4 or IPv6');
  }
  const used = new Set([...usedAddresses, ...unchanged.map(([, address]) => address)]);
  const taken = new Set(added.filter((address) => used.has(address)));
  if (taken.size > 0) {
    const noun = plural(taken.size, 'address');
    reports.error(
      `Node ${noun} ${listed(taken)} ${plural(taken.size, 'is')} already used by existing nodes; please, use other ${noun}`,
    );
  }
  checkDistinct(reports, added, 'Node addresses must be unique, duplicate addresses');
}
