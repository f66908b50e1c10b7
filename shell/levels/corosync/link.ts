import { CibError } from '../../../cib/result/error.js';
import { readConfiguration } from '../../../lib/hosts/corosync/file.js';
import {
  type Addresses,
  addLink,
  type Link,
  type LinkOptions,
  linksOf,
  removeLink,
  updateLink,
} from '../../../lib/hosts/corosync/links.js';
import { hasLink } from '../../../lib/hosts/steps/links.js';
import { byName, number as integer, list, object, text } from '../../../lib/shape/shape.js';
import { type Grammar, many, nothing, sequence, word } from '../../grammar/argument.js';
import { free, fromSources, withWords } from '../../grammar/expectation.js';
import { optionsAnd } from '../../grammar/options.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { level } from '../define.js';
import { actsUnlessDry, DRY_RUN } from '../shared-options.js';
import { changeLinks, checkAddresses, checkRedundant, isUnfinished } from './link-change.js';

const NUMBER = fromSources('<linknumber>', ({ session }) => {
  try {
    return linksOf(readConfiguration(session.env)).map(({ number }) => String(number));
  } catch {
    return [];
  }
});

const number: Grammar<number> = {
  usage: NUMBER.title,
  read(reader, session) {
    const text = word(NUMBER).read(reader, session);
    return /^\d+$/.test(text) ? Number(text) : reader.fail(`expected linknumber, actual ${text}`, reader.at - 1);
  },
};

interface LinkArguments {
  readonly addresses: Addresses;
  readonly options: LinkOptions;
}

/** `NODE=ADDRESS ... options NAME=VALUE ...` */
const linkArguments = (allowsEmpty: boolean): Grammar<LinkArguments> => ({
  usage: '[<node>=<addr> ...] [options <option>=<value> ...]',
  read(reader, session) {
    const words = many(word(withWords(free('<node>=<addr>|options'), 'options'))).read(reader, session);
    const at = words.indexOf('options');
    const options = at < 0 ? [] : words.slice(at + 1);
    if (at >= 0 && options.length === 0) throw new CibError('EINVAL', 'no options are specified');
    return {
      addresses: Object.fromEntries(
        words.slice(0, at < 0 ? undefined : at).map((text) => parsePair(text, 'node address', false)),
      ),
      options: Object.fromEntries(options.map((text) => parsePair(text, 'option', allowsEmpty))),
    };
  },
});

function parsePair(text: string, what: string, allowsEmpty: boolean): [string, string] {
  const [, name, value = ''] = /^([^=]+)=(.*)$/.exec(text) ?? [];
  if (name === undefined || (value === '' && !allowsEmpty)) {
    throw new CibError('EINVAL', `invalid ${what} specification: ${text}`);
  }
  return [name, value];
}

const SHOW = command({
  name: 'show',
  summary: 'Show the links',
  effect: 'inspects',
  grammar: nothing,
  run: (_, session) => ({ value: linksOf(readConfiguration(session.env)) }),
  output: list(
    'link',
    object({
      number: integer(),
      nodes: list('node', object({ id: integer(), name: text(), address: text() })),
      options: byName(text()),
    }),
  ),
  render: { text: (links: readonly Link[]) => links.map(linkText).join('') },
});

function linkText({ number: linkNumber, nodes, options }: Link): string {
  const lines = [
    `Link ${linkNumber}:`,
    '  Node addresses:',
    ...nodes.map(({ id, name, address }) => `    Node ${id}: ${name}\t${address}`),
    '',
    '  Options:',
    ...Object.entries(options).map(([name, value]) => `    ${name}:\t${value}`),
    '',
  ];
  return lines.map((line) => `${line}\n`).join('');
}

const ADD = command({
  name: 'add',
  summary: 'Add a link: an address for every node',
  examples: ['add alpha=10.1.0.1 beta=10.1.0.2', 'add alpha=10.1.0.1 beta=10.1.0.2 options knet_link_priority=2'],
  effect: actsUnlessDry,
  grammar: optionsAnd({ dryRun: DRY_RUN }, linkArguments(false)),
  run: ({ input: { addresses, options }, options: { dryRun } }, session) =>
    changeLinks(session, { dryRun }, async (target) => {
      const { root, setup } = target;
      let link = linksOf(root).find(({ nodes }) =>
        nodes.every(({ name, address }) => addresses[name] === address),
      )?.number;
      if (link !== undefined && (await isUnfinished(target, link))) updateLink(root, link, addresses, options);
      else link = addLink(root, addresses, options);
      await checkAddresses(setup, addresses);
      return `link ${link} added`;
    }),
});

const UPDATE = command({
  name: 'update',
  summary: 'Change addresses or options of a link',
  help: 'An option without a value is reset to its default. A new address, port or transport takes effect when the cluster restarts.',
  examples: ['update 1 alpha=10.1.0.9', 'update 0 options knet_link_priority='],
  effect: actsUnlessDry,
  grammar: optionsAnd({ dryRun: DRY_RUN }, sequence({ which: number, change: linkArguments(true) })),
  async run({ input: { which: linkNumber, change }, options: { dryRun } }, session) {
    const { addresses, options } = change;
    if (Object.keys(addresses).length + Object.keys(options).length === 0) return remarks('Nothing is updated.');
    // A reload rejects a new address or transport, and ignores a new port.
    const needsRestart = Object.keys(addresses).length > 0 || 'knet_transport' in options || 'mcastport' in options;
    return changeLinks(session, { dryRun, needsRestart }, async ({ root, setup }) => {
      updateLink(root, linkNumber, addresses, options);
      await checkAddresses(setup, addresses);
      return `link ${linkNumber} updated`;
    });
  },
});

const REMOVE = command({
  name: 'remove',
  summary: 'Remove a link',
  help: 'Refused if it is the only connected link between two nodes.',
  effect: actsUnlessDry,
  grammar: optionsAnd({ dryRun: DRY_RUN }, number),
  run: ({ input: linkNumber, options: { dryRun } }, session) =>
    changeLinks(session, { dryRun }, async (target) => {
      if (hasLink(target.root, linkNumber) || !(await isUnfinished(target, linkNumber)))
        removeLink(target.root, linkNumber);
      await checkRedundant(target, linkNumber);
      return `link ${linkNumber} removed`;
    }),
});

export const LINK = level({
  name: 'link',
  summary: 'Links between the nodes',
  help: 'With the knet transport, Corosync can use several networks at once. Each is a link: an address for every node, and options. A change goes to all nodes, and Corosync reloads it. If a node is unreachable, only the local file changes.',
  entries: [SHOW, ADD, UPDATE, REMOVE],
});
