import { DETAIL, type Section, type Show } from '../../lib/status/view.js';
import { type Name, OPTIONS } from './options.js';
import { SUMMARY } from './sections.js';
import type { DisplayOptions } from './status.js';

const FENCING: readonly (readonly Section[])[] = [
  [],
  ['fencing-failed', 'fencing-pending'],
  ['fencing-failed', 'fencing-pending', 'fencing-succeeded'],
  ['fencing-failed', 'fencing-pending', 'fencing-succeeded'],
];

/** Keys that show or hide a section. */
const SECTIONS: Readonly<Record<string, Section>> = {
  c: 'tickets',
  f: 'failcounts',
  o: 'operations',
  A: 'attributes',
  L: 'bans',
};

/** Keys that turn a detail on or off. */
const DETAILS: Readonly<Record<string, keyof Show>> = {
  n: 'byNode',
  r: 'inactive',
  b: 'brief',
  j: 'pending',
  t: 'timing',
};

/** The state of the console, which shows either the status or the key help. */
export interface Screen extends DisplayOptions {
  readonly fencing: number;
  readonly help: boolean;
}

export const screenOf = (choice: DisplayOptions): Screen => ({
  ...choice,
  fencing: fencingLevel(choice.sections),
  help: false,
});

function fencingLevel(sections: ReadonlySet<Section>): number {
  if (FENCING[3]?.every((section) => sections.has(section))) return 3;
  if (sections.has('fencing-succeeded')) return 2;
  return FENCING[1]?.some((section) => sections.has(section)) ? 1 : 0;
}

/** Apply a key press. An unbound key only closes the help. */
export function press(key: string, screen: Screen): Screen {
  if (key === '?') return { ...screen, help: true };
  const changed = change(key, screen);
  return changed ?? { ...screen, help: false };
}

function change(key: string, screen: Screen): Screen | undefined {
  const section = SECTIONS[key];
  if (section) {
    const hidesOperations = key === 'o' && screen.sections.has('operations');
    const show = hidesOperations ? { ...screen.show, timing: false } : screen.show;
    return { ...screen, show, sections: toggled(screen.sections, section) };
  }
  const detail = DETAILS[key];
  if (detail) {
    const show = { ...screen.show, [detail]: !screen.show[detail] };
    // Timing details are part of the operations section.
    const sections =
      show.timing && key === 't' ? new Set([...screen.sections, 'operations' as const]) : screen.sections;
    return { ...screen, show, sections };
  }
  if (key === 'R') return { ...screen, show: { ...screen.show, ...toggledDetails(screen.show) } };
  if (key === 'D') return { ...screen, sections: summaryToggled(screen.sections) };
  if (key !== 'm') return undefined;
  const fencing = (screen.fencing + 1) % FENCING.length;
  const otherSections = [...screen.sections].filter((each) => !each.startsWith('fencing-'));
  return { ...screen, fencing, sections: new Set([...otherSections, ...(FENCING[fencing] ?? [])]) };
}

const toggledDetails = (show: Show): Show =>
  Object.fromEntries(Object.keys(DETAIL).map((name) => [name, show[name as keyof Show] !== true]));

function toggled(sections: ReadonlySet<Section>, section: Section): Set<Section> {
  const changed = new Set(sections);
  if (!changed.delete(section)) changed.add(section);
  return changed;
}

/** If any of the summary is shown, hide it all; else show it all. */
function summaryToggled(sections: ReadonlySet<Section>): Set<Section> {
  const shown = SUMMARY.some((section) => sections.has(section));
  const otherSections = [...sections].filter((section) => !SUMMARY.includes(section) && section !== 'options');
  return new Set(shown ? otherSections : [...otherSections, ...SUMMARY]);
}

/** The options that have a key, in the order of the help. */
const OPTIONS_WITH_KEYS: readonly Name[] = [
  'tickets',
  'failcounts',
  'group-by-node',
  'operations',
  'inactive',
  'timing-details',
  'show-node-attributes',
  'neg-locations',
  'hide-headers',
  'show-detail',
  'brief',
  'pending',
];

/** The key help, with the enabled options marked. */
export function helpText(screen: Screen): string {
  const lines = OPTIONS_WITH_KEYS.map((name) => {
    const option: { readonly short?: string; readonly help: string } = OPTIONS[name];
    return `${isOn(option.short ?? '', screen) ? '*' : ' '} ${option.short}: \t${option.help}`;
  });
  const fencing = `${screen.fencing} m: \t${OPTIONS['fence-history'].help}`;
  const footer = 'Press a letter to change what is shown, any other key to go back';
  return `Display option change mode\n${[...lines, fencing].join('\n')}\n\n${footer}\n`;
}

function isOn(key: string, { sections, show }: Screen): boolean {
  const section = SECTIONS[key];
  const detail = DETAILS[key];
  if (section) return sections.has(section);
  if (detail) return show[detail] === true;
  if (key === 'R') return show.cloneDetail === true;
  return key === 'D' && !SUMMARY.some((each) => sections.has(each));
}
