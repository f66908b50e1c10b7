import { addSection, parseDocument, type Section, setValue } from '../../../lib/corosync/document.js';
import { ensureSections, insertNode } from '../../../lib/hosts/corosync/edit.js';
import { updateTwoNode } from '../../../lib/hosts/corosync/voters.js';
import { CommandLineError } from '../cli/errors.js';
import { argsAfter, byKeyword, byUniqueKeyword, pair, pairs } from '../cli/words.js';
import { prune, setOptions, setQuorumOptions } from '../corosync/edit.js';
import { LINK_NAMES } from '../corosync/options.js';
import { byCharacters, listed } from '../output/text.js';
import type { Options } from '../validation/checks.js';
import { setTransportOptions, setUuid, type TransportOptions } from './update.js';

/** A node from the command line. Without addresses, it gets a default one. */
export interface NewNode {
  readonly name: string;
  readonly addresses: readonly string[];
}

/** The arguments of `pcs cluster setup`. */
export interface NewCluster extends TransportOptions {
  readonly name: string;
  readonly nodes: readonly NewNode[];
  readonly type: string;
  readonly links: readonly Options[];
  readonly totem: Options;
  readonly quorum: Options;
}

/** @throws CommandLineError */
export function parseNewCluster([name, ...words]: readonly string[]): NewCluster {
  if (name === undefined || words.length === 0) throw new CommandLineError();
  const found = byUniqueKeyword(words, ['transport', 'totem', 'quorum']);
  const transport = found.get('transport')?.flat();
  if (transport?.length === 0) throw new CommandLineError('Transport type not defined');
  const [type = 'knet', ...rest] = transport ?? [];
  const options = byKeyword(rest, ['compression', 'crypto', 'link']);
  const group = (keyword: string): Options => pairs(argsAfter(options, keyword));
  const crypto = group('crypto');
  return {
    name,
    nodes: parseNodes(argsAfter(found, '')),
    type,
    transport: group(''),
    compression: group('compression'),
    crypto:
      type === 'knet' && crypto.size === 0
        ? new Map([
            ['cipher', 'aes256'],
            ['hash', 'sha256'],
          ])
        : crypto,
    links: (options.get('link') ?? []).map(pairs),
    totem: pairs(argsAfter(found, 'totem')),
    quorum: pairs(argsAfter(found, 'quorum')),
  };
}

/** `node1 addr=10.0.0.1 addr=10.1.0.1 node2 …` */
export function parseNodes(words: readonly string[]): NewNode[] {
  const nodes: { name: string; addresses: string[] }[] = [];
  for (const word of words) {
    if (!word.includes('=')) {
      if (nodes.some(({ name }) => name === word))
        throw new CommandLineError(`Node name '${word}' defined multiple times`);
      nodes.push({ name: word, addresses: [] });
      continue;
    }
    const node = nodes.at(-1);
    const [key, value] = pair(word);
    if (!node) throw new CommandLineError(`Invalid character '=' in node name '${word}'`);
    if (key !== 'addr') throw new CommandLineError(`Unknown options ${listed([key])} for node '${node.name}'`);
    node.addresses.push(value);
  }
  return nodes;
}

/** Builds corosync.conf for a new cluster from validated options. */
export function newConfiguration(cluster: NewCluster, uuid: boolean, logDirectory: string): Section {
  const root = parseDocument('totem {\n}\nnodelist {\n}\nquorum {\n}\nlogging {\n}\n');
  const part = (name: string): Section => ensureSections(root, name)[0];
  const set = (section: Section, values: Readonly<Record<string, string>>): void => {
    for (const [key, value] of Object.entries(values)) setValue(section, key, value);
  };
  set(part('totem'), { version: '2', cluster_name: cluster.name, transport: cluster.type });
  set(part('quorum'), { provider: 'corosync_votequorum' });
  const logfile = `${logDirectory}/corosync.log`;
  set(part('logging'), { to_logfile: 'yes', logfile, to_syslog: 'yes', timestamp: 'on' });
  for (const { name, addresses } of cluster.nodes) insertNode(root, name, addresses);
  updateTwoNode(root, 'minimal');
  setOptions([part('totem')], cluster.totem);
  setQuorumOptions(root, cluster.quorum);
  addLinks(root, cluster);
  setTransportOptions(root, cluster);
  prune(root);
  if (uuid) setUuid(root);
  return root;
}

/** Unnumbered links get the lowest free numbers. */
function addLinks(root: Section, { type, links }: NewCluster): void {
  const taken = new Set(links.flatMap((link) => link.get('linknumber') ?? []));
  const free = Array.from({ length: 8 }, (_, number) => String(number)).filter((number) => !taken.has(number));
  const numbered = links.map((link) =>
    new Map(link).set('linknumber', link.get('linknumber') ?? (free.shift() as string)),
  );
  const order = (link: Options): string => link.get('linknumber') as string;
  for (const link of numbered.sort((a, b) => byCharacters(order(a), order(b)))) {
    if (link.size < 2) continue;
    setOptions(
      [addSection(ensureSections(root, 'totem')[0], 'interface')],
      type === 'knet' ? knetLinkValues(link) : udpLinkValues(link),
    );
  }
}

/** Translates link option names to their corosync.conf keys. */
export const knetLinkValues = (link: Options): Options =>
  new Map([...link].map(([name, value]) => [LINK_NAMES.find(([own]) => own === name)?.[1] ?? name, value]));

/** corosync.conf enables broadcast with `yes`, and otherwise omits the key. */
export const udpLinkValues = (link: Options): Options =>
  new Map([...link].map(([name, value]) => [name, name === 'broadcast' ? (value === '1' ? 'yes' : '') : value]));
