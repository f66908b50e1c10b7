import { dirname } from 'node:path';
import { CibError } from '../../cib/result/error.js';

/** A section of corosync.conf. Edits preserve comments, empty lines and the order of entries. */
export interface Section {
  readonly kind: 'section';
  readonly name: string;
  readonly entries: Entry[];
  /** The line number in the source, from 1. */
  readonly line?: number;
}

export interface Pair {
  readonly kind: 'pair';
  readonly key: string;
  value: string;
  readonly line?: number;
}

/** A comment or an empty line. */
interface Other {
  readonly kind: 'other';
  readonly text: string;
}

type Entry = Section | Pair | Other;

/** @throws CibError `EINVAL`, with the line at fault */
export function parseDocument(text: string, file?: string): Section {
  const root: Section = { kind: 'section', name: '', entries: [] };
  const open = [root];
  const place = file === undefined ? {} : { file };
  for (const [index, raw] of text.replace(/\r\n?/g, '\n').replace(/\n$/, '').split('\n').entries()) {
    const line = raw.trim();
    const fail = (problem: string): never => {
      throw new CibError('EINVAL', problem, { line: index + 1, ...place });
    };
    const { entries } = open.at(-1) as Section;
    const [, name, key, value = ''] = /^(?:([\w.-]+)\s*\{|([\w./-]+)\s*:\s*(.*))$/.exec(line) ?? [];
    if (line === '' || line.startsWith('#')) entries.push({ kind: 'other', text: line });
    else if (line === '}') {
      if (open.length === 1) fail('Unbalanced brace');
      open.pop();
    } else if (name !== undefined) {
      const section: Section = { kind: 'section', name, entries: [], line: index + 1 };
      entries.push(section);
      open.push(section);
    } else if (key !== undefined) entries.push({ kind: 'pair', key, value, line: index + 1 });
    else fail(`Malformed line: ${line}`);
  }
  const last = open.at(-1) as Section;
  if (last.line !== undefined)
    throw new CibError('EINVAL', `section ${last.name} is not closed`, { line: last.line, ...place });
  return root;
}

/** Empty for a missing or malformed file, for callers that leave the error to Corosync. */
export function parseLeniently(text = ''): Section {
  try {
    return parseDocument(text);
  } catch {
    return parseDocument('');
  }
}

export function writeDocument({ entries }: Section, depth = 0): string {
  const indent = '\t'.repeat(depth);
  return entries
    .map((entry) => {
      if (entry.kind === 'section') return `${indent}${entry.name} {\n${writeDocument(entry, depth + 1)}${indent}}\n`;
      if (entry.kind === 'pair') return `${indent}${entry.key}: ${entry.value}\n`;
      return entry.text === '' ? '\n' : `${indent}${entry.text}\n`;
    })
    .join('');
}

export const sectionsIn = (section: Section, name: string): Section[] =>
  section.entries.filter((entry): entry is Section => entry.kind === 'section' && entry.name === name);

const pairsIn = (section: Section, key: string): Pair[] =>
  section.entries.filter((entry): entry is Pair => entry.kind === 'pair' && entry.key === key);

/** All sections that match a path. */
export const sectionsAt = (root: Section, path: readonly string[]): Section[] =>
  path.reduce<Section[]>((sections, name) => sections.flatMap((section) => sectionsIn(section, name)), [root]);

/** Every value of a path, such as `nodelist.node.name`. */
export function valuesAt(root: Section, path: string): string[] {
  const names = path.split('.');
  const key = names.pop() as string;
  return sectionsAt(root, names).flatMap((section) => pairsIn(section, key).map(({ value }) => value));
}

/** The directories of the log files. Corosync fails to start without them, and some packages do not create them. */
export const logDirectories = (root: Section): string[] =>
  valuesAt(root, 'logging.logfile').map((file) => dirname(file));

/** Corosync uses the last value of a repeated key. */
export const valueIn = (section: Section, key: string): string | undefined => pairsIn(section, key).at(-1)?.value;

/** An undefined value removes the key. */
export function setValue(section: Section, key: string, value: string | undefined): void {
  const [first, ...others] = pairsIn(section, key);
  for (const pair of value === undefined && first ? [first, ...others] : others) {
    section.entries.splice(section.entries.indexOf(pair), 1);
  }
  if (value === undefined) return;
  if (first) first.value = value;
  else section.entries.push({ kind: 'pair', key, value });
}

export const valuesIn = (section: Section): Map<string, string> =>
  new Map(section.entries.flatMap((entry) => (entry.kind === 'pair' ? [[entry.key, entry.value] as const] : [])));

export function addSection(parent: Section, name: string): Section {
  const section: Section = { kind: 'section', name, entries: [] };
  parent.entries.push(section);
  return section;
}

export function removeSection(parent: Section, section: Section): void {
  const at = parent.entries.indexOf(section);
  if (at >= 0) parent.entries.splice(at, 1);
}

/** Each of these sections is an item of a list. Corosync merges other sections of one name. */
const LISTS = new Set(['totem.interface', 'nodelist.node', 'logging.logger_subsys', 'uidgid']);

/**
 * Sets the value at a path, and creates missing sections.
 * @param index selects an item of a list, from 0; the next unused index appends one
 * @throws CibError `EINVAL`
 */
export function setAt(root: Section, path: string, value: string, index = 0): void {
  if (!/^([\w-]+\.)*[\w/-]+$/.test(path))
    throw new CibError('EINVAL', `Invalid path '${path}': expected names with dots, such as totem.token`);
  const names = path.split('.');
  const key = names.pop() as string;
  const listDepth = names.findIndex((_, depth) => LISTS.has(names.slice(0, depth + 1).join('.')));
  if (index > (listDepth < 0 ? 0 : sectionsAt(root, names.slice(0, listDepth + 1)).length))
    throw new CibError('EINVAL', `Index ${index} out of range at path "${path}"`);
  let sections = [root];
  for (const [depth, name] of names.entries()) {
    const all = sections.flatMap((section) => sectionsIn(section, name));
    const found = depth === listDepth ? all.slice(index, index + 1) : all;
    sections = found.length > 0 ? found : [addSection(sections.at(-1) as Section, name)];
  }
  for (const section of sections) setValue(section, key, section === sections.at(-1) ? value : undefined);
}

/** All paths that have a value, sorted. */
export function pathsOf(section: Section, prefix = ''): string[] {
  const found = section.entries.flatMap((entry) => {
    if (entry.kind === 'section') return pathsOf(entry, `${prefix}${entry.name}.`);
    return entry.kind === 'pair' ? [`${prefix}${entry.key}`] : [];
  });
  return [...new Set(found)].sort();
}
