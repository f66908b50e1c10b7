/** The reference page of crm.conf, from the table of preferences. */
import type { Preference } from '../shell/preferences/preference.js';
import { PREFERENCES, SAFETY_OPTIONS } from '../shell/preferences/table.js';
import { code, escaped, inlineCode, table } from './markdown.js';

const INTRODUCTION = [
  '`crm` takes each option from the first of these that sets it:',
  [
    '1. `-o SECTION.NAME=VALUE` on the command line.',
    "2. The user's file: `$CRM_CONFIG_FILE`, or else `crm/crm.conf` in `$XDG_CONFIG_HOME` (by default `~/.config`).",
    "3. The system's file: `$CRM_SYSTEM_CONFIG_FILE`, or else `/etc/crm/crm.conf`, or else `/etc/crm/crmsh.conf`.",
  ].join('\n'),
  code('[core]\nwait = yes\ndelete_running = refuse'),
  "`crm options set core.wait yes` writes the user's file, and `crm options show all` lists the current values. " +
    '`ignore_advice` is read only from the two files, whose entries apply together. ' +
    'So is `obscure_pattern` for previews, the journal and the web UI: **`-o` does not mask there.** ' +
    'Unknown options, and those that have no effect, are accepted for compatibility with crmsh.',
  'Commands that change the cluster are refused while a file has a syntax error, or an invalid value of ' +
    `${SAFETY_OPTIONS.map((name) => inlineCode(name.replace('core.', ''))).join(', ')}. ` +
    'Correct the file, or override the value with `crm options set` or `-o`. ' +
    'Any other invalid choice, boolean or timeout is ignored with a warning.',
];

const listed = (values: readonly string[] = []): string => values.map(inlineCode).join(', ');

function acceptedValues({ kind, values }: Preference): string {
  if (kind === 'boolean') return listed(['yes', 'no']);
  if (kind === 'choice') return listed(values);
  return kind === 'choices' ? `comma-separated: ${listed(values)}` : kind;
}

function defaultValue({ kind, value, values = [], variables = [] }: Preference): string {
  if (kind !== 'program') return value && inlineCode(value);
  const programs = `${values.length > 1 ? 'the first installed of ' : ''}${listed(values)}`;
  return variables.length > 0 ? `${listed(variables.map((name) => `$${name}`))}, or ${programs}` : programs;
}

function sectionBlocks(section: string): string[] {
  const options = PREFERENCES.filter(({ name }) => name.startsWith(`${section}.`));
  const color = options.find(({ kind }) => kind === 'color');
  const rows = options.map((option) => [
    inlineCode(option.name.slice(section.length + 1)),
    acceptedValues(option),
    defaultValue(option),
    escaped(option.summary),
  ]);
  return [
    `## ${section}`,
    ...(color ? [`A color is one or more of these words, separated by spaces: ${listed(color.values)}.`] : []),
    table(['Option', 'Values', 'Default', 'Meaning'], rows),
  ];
}

export function crmConfBlocks(): string[] {
  const sections = new Set(PREFERENCES.map(({ name }) => name.slice(0, name.indexOf('.'))));
  return [...INTRODUCTION, ...[...sections].flatMap(sectionBlocks)];
}
