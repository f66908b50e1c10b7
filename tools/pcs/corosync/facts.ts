import { type Section, sectionsAt, sectionsIn, valueIn, valuesIn } from '../../../lib/corosync/document.js';
import { quorumOption } from '../../../lib/corosync/votes.js';
import type { Options } from '../validation/checks.js';
import { LINK_NAMES, NAMES } from './options.js';

/** Reads corosync.conf, using the option names of pcs. */

export const LINKS = 8;

export interface Member {
  readonly name: string | undefined;
  readonly id: string | undefined;
  /** By link number. */
  readonly addresses: ReadonlyMap<number, string>;
}

/** An option's value. If the section is repeated, the last value wins. */
export const optionOf = (root: Section, section: string, name: string): string | undefined =>
  sectionsIn(root, section).reduce<string | undefined>((before, each) => valueIn(each, name) ?? before, undefined);

/** Merges the values of repeated sections. */
const merged = (sections: readonly Section[]): Map<string, string> =>
  new Map(sections.flatMap((section) => [...valuesIn(section)]));

export const transportOf = (root: Section): string => optionOf(root, 'totem', 'transport') || 'knet';

const NODE_KEYS = new Set(['name', 'nodeid', ...Array.from({ length: LINKS }, (_, link) => `ring${link}_addr`)]);

/** The node sections that have a name, an id or an address. */
export const memberSections = (root: Section): Section[] =>
  sectionsAt(root, ['nodelist', 'node']).filter((node) => [...valuesIn(node).keys()].some((key) => NODE_KEYS.has(key)));

export const membersOf = (root: Section): Member[] =>
  memberSections(root).map((node) => ({
    name: valueIn(node, 'name'),
    id: valueIn(node, 'nodeid'),
    addresses: new Map(
      Array.from({ length: LINKS }, (_, link) => [link, valueIn(node, `ring${link}_addr`)] as const).filter(
        (entry): entry is [number, string] => Boolean(entry[1]),
      ),
    ),
  }));

/**
 * The named options of a section.
 * @param prefix the prefix of their keys in corosync.conf
 */
function selectOptions(root: Section, section: string, names: readonly string[], prefix = ''): Options {
  const all = merged(sectionsIn(root, section));
  return new Map(
    [...all].flatMap(([key, value]) => {
      const name = key.startsWith(prefix) ? key.slice(prefix.length) : undefined;
      return name !== undefined && names.includes(name) ? [[name, value] as const] : [];
    }),
  );
}

export const quorumOptions = (root: Section): Options => selectOptions(root, 'quorum', NAMES.quorum);
export const totemOptions = (root: Section): Options => selectOptions(root, 'totem', NAMES.totem);
export const transportOptions = (root: Section): Options =>
  selectOptions(root, 'totem', transportOf(root) === 'knet' ? NAMES.knet : NAMES.udp);
export const cryptoOptions = (root: Section): Options => selectOptions(root, 'totem', NAMES.crypto, 'crypto_');
export const compressionOptions = (root: Section): Options =>
  selectOptions(root, 'totem', NAMES.compression, 'knet_compression_');

/** Options of links, by number. */
export function linkOptions(root: Section): ReadonlyMap<string, Options> {
  const isKnet = transportOf(root) === 'knet';
  const found = new Map<string, Map<string, string>>();
  for (const section of sectionsAt(root, ['totem', 'interface'])) {
    // The link number defaults to 0.
    const number = valueIn(section, 'linknumber') ?? '0';
    const options = found.get(number) ?? new Map<string, string>();
    for (const [key, value] of valuesIn(section)) {
      const name = isKnet ? LINK_NAMES.find(([, written]) => written === key)?.[0] : key;
      if (name === undefined || !(isKnet || NAMES.udpLink.includes(name))) continue;
      if (name !== 'broadcast') options.set(name, value);
      else if (value === 'yes') options.set(name, '1');
    }
    if (isKnet) options.set('linknumber', number);
    found.set(number, options);
  }
  return found;
}

const devices = (root: Section): Section[] => sectionsAt(root, ['quorum', 'device']);

export const deviceModel = (root: Section): string | undefined => quorumOption(root, 'device.model');

export interface Device {
  readonly model: string;
  readonly generic: Options;
  readonly options: Options;
  readonly heuristics: Options;
}

export function deviceOf(root: Section): Device | undefined {
  const model = deviceModel(root);
  if (model === undefined) return undefined;
  const generic = merged(devices(root));
  generic.delete('model');
  const part = (name: string): Options => merged(devices(root).flatMap((device) => sectionsIn(device, name)));
  return { model, generic, options: part(model), heuristics: part('heuristics') };
}
