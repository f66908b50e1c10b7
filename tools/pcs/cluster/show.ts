import { isIP } from 'node:net';
import type { Section } from '../../../lib/corosync/document.js';
import type { PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { Refused } from '../cli/errors.js';
import {
  compressionOptions,
  cryptoOptions,
  deviceOf,
  linkOptions,
  type Member,
  membersOf,
  optionOf,
  quorumOptions,
  totemOptions,
  transportOf,
  transportOptions,
} from '../corosync/facts.js';
import { readCorosync } from '../corosync/file.js';
import { byCharacters, indented, shellWord, sortedPairs } from '../output/text.js';
import type { Options } from '../validation/checks.js';

/** `pcs cluster config`: as text, as JSON, or as the command that recreates the cluster. */
export function showConfiguration(context: PcsContext): PcsResult {
  const root = readCorosync(context);
  const transport = transportOf(root);
  if (!['knet', 'udp', 'udpu'].includes(transport)) {
    throw new Refused(
      `Transport '${transport}' currently configured in corosync.conf is unsupported. Supported transport types are: 'knet', 'udp', 'udpu'`,
    );
  }
  return {
    text: () => textOf(root),
    json: () => dataOf(root),
    cmd() {
      if (deviceOf(root)) {
        context.reports.warning('Quorum device configuration detected but not yet supported by this command.');
      }
      return [commandOf(root).join(' \\\n')];
    },
  };
}

const section = (title: string, options: Options | undefined): string[] =>
  options && options.size > 0
    ? [`${title}:`, ...indented(sortedPairs(options).map(([name, value]) => `${name}: ${value}`))]
    : [];

/** Files written for Corosync 2 may lack `name`. The node's first address then serves as its name. */
const namedMembers = (root: Section): Member[] =>
  membersOf(root).map((member) => ({ ...member, name: member.name ?? [...member.addresses.values()][0] ?? '' }));

const nodeLines = ({ name, id, addresses }: Member): string[] => [
  `${name}:`,
  ...indented([
    ...[...addresses].map(([link, address]) => `Link ${link} address: ${address}`),
    ...(id === undefined ? [] : [`nodeid: ${id}`]),
  ]),
];

function textOf(root: Section): string[] {
  const uuid = optionOf(root, 'totem', 'cluster_uuid');
  const links = [...linkOptions(root)].sort(([a], [b]) => byCharacters(a, b));
  const device = deviceOf(root);
  const members = [...namedMembers(root)].sort((a, b) => byCharacters(a.name ?? '', b.name ?? ''));
  return [
    `Cluster Name: ${optionOf(root, 'totem', 'cluster_name') ?? ''}`,
    ...(uuid ? [`Cluster UUID: ${uuid}`] : []),
    `Transport: ${transportOf(root)}`,
    'Nodes:',
    ...indented(members.flatMap(nodeLines)),
    ...(links.length > 0 ? ['Links:'] : []),
    ...indented(links.flatMap(([number, options]) => section(`Link ${number}`, options))),
    ...section('Transport Options', transportOptions(root)),
    ...section('Compression Options', compressionOptions(root)),
    ...section('Crypto Options', cryptoOptions(root)),
    ...section('Totem Options', totemOptions(root)),
    ...section('Quorum Options', quorumOptions(root)),
    ...(device ? [`Quorum Device: ${device.model}`] : []),
    ...indented([
      ...section('Options', device?.generic),
      ...section('Model Options', device?.options),
      ...section('Heuristics', device?.heuristics),
    ]),
  ];
}

const typeOf = (address: string): string => ({ 4: 'IPv4', 6: 'IPv6' })[isIP(address)] ?? 'FQDN';

function dataOf(root: Section): unknown {
  const device = deviceOf(root);
  return {
    cluster_name: optionOf(root, 'totem', 'cluster_name') ?? '',
    cluster_uuid: optionOf(root, 'totem', 'cluster_uuid') ?? null,
    transport: transportOf(root).toUpperCase(),
    totem_options: Object.fromEntries(totemOptions(root)),
    transport_options: Object.fromEntries(transportOptions(root)),
    compression_options: Object.fromEntries(compressionOptions(root)),
    crypto_options: Object.fromEntries(cryptoOptions(root)),
    nodes: namedMembers(root).map(({ name, id, addresses }) => ({
      name,
      nodeid: id,
      addrs: [...addresses].map(([link, addr]) => ({ addr, link: String(link), type: typeOf(addr) })),
    })),
    links_options: Object.fromEntries(
      [...linkOptions(root)].map(([link, options]) => [link, Object.fromEntries(options)]),
    ),
    quorum_options: Object.fromEntries(quorumOptions(root)),
    quorum_device: device
      ? {
          model: device.model,
          model_options: Object.fromEntries(device.options),
          generic_options: Object.fromEntries(device.generic),
          heuristics_options: Object.fromEntries(device.heuristics),
        }
      : null,
  };
}

const group = (options: Options, keyword?: string): string[] =>
  options.size === 0
    ? []
    : indented([
        ...(keyword ? [keyword] : []),
        ...indented(sortedPairs(options).map(([name, value]) => shellWord(`${name}=${value}`))),
      ]);

/** The lines of the setup command, without continuation backslashes. */
function commandOf(root: Section): string[] {
  const members = [...namedMembers(root)].sort((a, b) => byCharacters(a.id ?? '', b.id ?? ''));
  const links = [...linkOptions(root)].sort(([a], [b]) => byCharacters(a, b));
  return [
    `pcs cluster setup ${shellWord(optionOf(root, 'totem', 'cluster_name') ?? '')}`,
    ...indented(
      members.map(({ name = '', addresses }) =>
        [name, ...[...addresses.values()].map((address) => `addr=${address}`)].map(shellWord).join(' '),
      ),
    ),
    ...indented([
      'transport',
      transportOf(root),
      ...group(transportOptions(root)),
      ...links.flatMap(([, options]) => group(options, 'link')),
      ...group(compressionOptions(root), 'compression'),
      ...group(cryptoOptions(root), 'crypto'),
    ]),
    ...group(totemOptions(root), 'totem'),
    ...group(quorumOptions(root), 'quorum'),
    ...(optionOf(root, 'totem', 'cluster_uuid') ? [] : ['  --no-cluster-uuid']),
  ];
}
