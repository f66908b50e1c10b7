/**
 * Edits corosync.conf for crm and pcs, which handle validation and defaults. A section may occur several
 * times and the last value counts, so a value is set in the last one and removed from the others.
 */
import {
  addSection,
  removeSection,
  type Section,
  sectionsAt,
  sectionsIn,
  setValue,
  valueIn,
  valuesIn,
} from '../../corosync/document.js';

export const MAX_LINKS = 8;

/** Names and values, in the order to write them. An empty or undefined value removes the name. */
export type Values = Iterable<readonly [name: string, value: string | undefined]>;

/** Returns the subsections with this name, creating one if there is none. */
export function ensureSections(parent: Section, name: string): [Section, ...Section[]] {
  const found = sectionsIn(parent, name);
  return (found.length > 0 ? found : [addSection(parent, name)]) as [Section, ...Section[]];
}

const appendTo = (root: Section, parent: string, name: string): Section =>
  addSection(ensureSections(root, parent).at(-1) as Section, name);

function deleteFrom(root: Section, parent: string, sections: readonly Section[]): void {
  for (const holder of sectionsIn(root, parent)) {
    for (const section of sections) if (holder.entries.includes(section)) removeSection(holder, section);
  }
}

export function setValues(sections: readonly Section[], values: Values): void {
  for (const [name, value] of values) {
    for (const section of sections.slice(0, -1)) setValue(section, name, undefined);
    setValue(sections.at(-1) as Section, name, value || undefined);
  }
}

export const nodeSections = (root: Section): Section[] => sectionsAt(root, ['nodelist', 'node']);

export const addressKey = (link: number | string): string => `ring${link}_addr`;

/** The numbers of the links that the nodes have addresses for. They need not be consecutive. */
export function linkNumbers(root: Section): number[] {
  const keys = new Set(nodeSections(root).flatMap((node) => [...valuesIn(node).keys()]));
  return [...keys]
    .flatMap((key) => /^ring(\d+)_addr$/.exec(key)?.[1] ?? [])
    .map(Number)
    .sort((a, b) => a - b);
}

/**
 * Adds a node with the lowest free id.
 * @param addresses one for each link, in the order of their numbers
 */
export function insertNode(root: Section, name: string | undefined, addresses: readonly string[]): void {
  const ids = new Set(nodeSections(root).map((node) => Number(valueIn(node, 'nodeid'))));
  let id = 1;
  while (ids.has(id)) id++;
  const links = linkNumbers(root);
  const node = appendTo(root, 'nodelist', 'node');
  let link = -1;
  for (const address of addresses) {
    link = links.shift() ?? link + 1;
    setValue(node, addressKey(link), address);
  }
  setValue(node, 'name', name);
  setValue(node, 'nodeid', String(id));
}

export const deleteNodes = (root: Section, nodes: readonly Section[]): void => deleteFrom(root, 'nodelist', nodes);

/** An interface section without a link number belongs to link 0. */
export const interfacesOf = (root: Section, link: number | string): Section[] =>
  sectionsAt(root, ['totem', 'interface']).filter(
    (section) => (valueIn(section, 'linknumber') ?? valueIn(section, 'ringnumber') ?? '0') === String(link),
  );

/** The last value of a link's option. */
export const linkOption = (root: Section, link: number, name: string): string | undefined =>
  interfacesOf(root, link)
    .flatMap((section) => valueIn(section, name) ?? [])
    .at(-1);

/** Sets a link's options, and removes its interface section if no option remains. */
export function setLinkOptions(root: Section, link: number | string, options: Values): void {
  const sections = interfacesOf(root, link);
  const values = new Map(options);
  if (sections.length === 0) {
    sections.push(appendTo(root, 'totem', 'interface'));
    if (!values.has('linknumber')) setValues(sections, [['linknumber', String(link)]]);
  }
  setValues(sections, values);
  const isBare = (section: Section): boolean =>
    !section.entries.some(({ kind }) => kind === 'section') &&
    [...valuesIn(section).keys()].every((key) => key === 'linknumber');
  deleteFrom(root, 'totem', sections.filter(isBare));
}

export function deleteLink(root: Section, link: number | string): void {
  deleteFrom(root, 'totem', interfacesOf(root, link));
  for (const node of nodeSections(root)) setValue(node, addressKey(link), undefined);
}

/**
 * Configures the quorum device, replacing any other.
 * @param subsections the model's options and the heuristics
 */
export function replaceDevice(root: Section, values: Values, subsections: Readonly<Record<string, Values>>): void {
  deleteDevice(root);
  const device = appendTo(root, 'quorum', 'device');
  setValues([device], values);
  for (const [name, options] of Object.entries(subsections)) setValues([addSection(device, name)], options);
}

export const deleteDevice = (root: Section): void => deleteFrom(root, 'quorum', sectionsAt(root, ['quorum', 'device']));
