import { type Args, UsageError } from '../../lib/os/arguments/parse.js';
import { SECTIONS, type Section } from '../../lib/status/view.js';
import type { Name } from './options.js';

export const SUMMARY: readonly Section[] = ['stack', 'dc', 'times', 'counts', 'maint-mode'];
const FENCING: readonly Section[] = ['fencing-failed', 'fencing-pending', 'fencing-succeeded'];
const FAILED_FENCING: readonly Section[] = ['fencing-failed', 'fencing-pending'];

/** Names that stand for several sections. */
const GROUPS = new Map(Object.entries({ fencing: FENCING, summary: SUMMARY }));

const sectionsNamed = (name: string): readonly Section[] => {
  const lower = name.toLowerCase();
  return GROUPS.get(lower) ?? SECTIONS.filter((section) => section === lower);
};

type Format = 'text' | 'html' | 'xml' | 'none';

const allSections = (format: Format): readonly Section[] =>
  format === 'text' ? SECTIONS.filter((section) => section !== 'options') : SECTIONS;

function defaultSections(format: Format): readonly Section[] {
  if (format === 'xml') return SECTIONS;
  return format === 'none' ? [] : [...SUMMARY, 'nodes', 'resources', 'failures'];
}

export interface SectionSelection {
  readonly sections: ReadonlySet<Section>;
  readonly banPrefix: string | undefined;
}

/** The inclusions and exclusions on the command line, in order. */
function choices(args: Args<Name>): {
  readonly explicit: readonly SectionFilter[];
  readonly implied: readonly SectionFilter[];
} {
  const explicit: SectionFilter[] = [];
  const implied: SectionFilter[] = [include(FAILED_FENCING.join(','))];
  for (const { name, value } of args.given) {
    if (name === 'include') explicit.push(include(value ?? ''));
    else if (name === 'exclude') explicit.push(exclude(value ?? ''));
    else if (name === 'hide-headers') explicit.push(exclude('summary'));
    else if (name === 'failcounts') explicit.push(include('failcounts'));
    else if (name === 'operations') explicit.push(include('failcounts,operations'));
    else if (name === 'timing-details') explicit.push(include('operations'));
    else if (name === 'tickets') explicit.push(include('tickets'));
    else if (name === 'show-node-attributes') explicit.push(include('attributes'));
    else if (name === 'neg-locations') explicit.push(include(value === undefined ? 'bans' : `bans:${value}`));
    else if (name === 'fence-history') implied.push(fenceHistory(value));
    else if (name === 'watch-fencing') implied.push(fenceHistory('0'));
  }
  if (args.has('quiet')) implied.push(exclude('times'));
  return { explicit, implied };
}

interface SectionFilter {
  readonly include: boolean;
  readonly names: readonly string[];
}

const include = (names: string): SectionFilter => ({ include: true, names: names.split(',') });
const exclude = (names: string): SectionFilter => ({ include: false, names: names.split(',') });

export const BAD_HISTORY = 'Fence history must be 0-3';

function fenceHistory(text: string | undefined): SectionFilter {
  switch (text === undefined ? 2 : Math.max(0, Number.parseInt(text, 10) || 0)) {
    case 0:
      return exclude('fencing');
    case 1:
      return include(FAILED_FENCING.join(','));
    case 2:
    case 3:
      return include('fencing');
    default:
      throw new UsageError(BAD_HISTORY);
  }
}

/**
 * The sections to show: the format's defaults, then the implied changes, then the explicit ones.
 * @throws UsageError for an unknown section
 */
export function chooseSections(args: Args<Name>, format: Format): SectionSelection {
  const sections = new Set(defaultSections(format));
  let banPrefix: string | undefined;
  const { explicit, implied } = choices(args);
  for (const choice of [...implied, ...explicit]) {
    for (const name of choice.names.filter(Boolean)) {
      if (choice.include && name.startsWith('bans'))
        banPrefix = name.length > 5 && name[4] === ':' ? name.slice(5) : undefined;
      apply(choice, name, sections, format);
    }
  }
  return { sections, banPrefix };
}

const LISTED =
  'counts, dc, failcounts, failures, fencing, fencing-failed, fencing-pending, fencing-succeeded, maint-mode, nodes';

function apply(choice: SectionFilter, name: string, sections: Set<Section>, format: Format): void {
  const named = sectionsNamed(name);
  const add = (some: readonly Section[]): void => some.forEach((section) => void sections.add(section));
  if (choice.include) {
    if (name === 'all') add(allSections(format));
    else if (name.startsWith('bans')) sections.add('bans');
    else if (name === 'default' || name === 'defaults') add(defaultSections(format));
    else if (name === 'none') sections.clear();
    else if (named.length > 0) add(named);
    else {
      const text = `--include options: all, attributes, bans[:PREFIX], ${LISTED.replace('dc, ', 'dc, default, ')}, none, operations, options, resources, stack, summary, tickets, times`;
      throw new UsageError(text);
    }
  } else if (name === 'all') sections.clear();
  else if (name === 'none') {
    sections.clear();
    add(allSections(format));
  } else if (named.length > 0) for (const section of named) sections.delete(section);
  else {
    const text = `--exclude options: all, attributes, bans, ${LISTED}, none, operations, options, resources, stack, summary, tickets, times`;
    throw new UsageError(text);
  }
}
