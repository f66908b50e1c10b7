import { maskedValue } from '../../../cib/options/secrets.js';
import { type Blamed, blame, gapsIn, gapText, readJournal, revisionOf } from '../../../lib/editing/journal.js';
import { noSuchObject } from '../../../lib/editing/objects.js';
import { Configuration } from '../../../lib/editing/workspace.js';
import { list, maybe, object, text } from '../../../lib/shape/shape.js';
import { word } from '../../grammar/argument.js';
import { fromSources, orAnyName } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { loadTables, table } from '../../terminal/table.js';
import { journalOf } from '../cib/log.js';
import { secretNames } from '../secrets.js';

export const BLAME = command({
  name: 'blame',
  later: true,
  summary: 'Show the last change to each part of an object, with user and time',
  help: 'Takes an ID, or the path of one value as for `set`. Shows the committed object, and follows it across renames. Limited to the changes that are still in the journal. `cib show` shows the configuration at a revision, and `cib undo` reverts its change.',
  examples: ['blame vip'],
  effect: 'reads',
  grammar: word(orAnyName(fromSources('<id>|<path>', (sources) => sources.ids()))),
  async run(id, session) {
    const secret = await secretNames(session);
    const journal = await readJournal(await journalOf(session), {}, secret);
    const configuration = new Configuration(journal.cib);
    const value = configuration.find(id) ? undefined : await (await import('./paths/stored.js')).storedAt(session, id);
    const found = configuration.find(value?.id ?? id);
    if (!found) throw noSuchObject(id);
    await loadTables(session);
    const masked = (part: Blamed): Blamed =>
      part.value === undefined ? part : { ...part, value: maskedValue(part.name ?? part.element, part.value, secret) };
    const parts = blame([found.element], journal).filter((part) => !value || part.id === value.element.id);
    for (const gap of gapsIn(journal.entries))
      if (parts.some(({ by }) => by?.revision === revisionOf(gap.sync.to))) session.say('warning', gapText(gap));
    const shown = parts.map(masked);
    return { value: shown, onTerminal: () => table(HEADINGS, shown.map(row)) };
  },
  output: list(
    'part',
    object({
      element: text(),
      id: text(),
      name: maybe(text('Attribute name')),
      value: maybe(text()),
      by: maybe(
        object(
          {
            revision: text(),
            time: text('ISO 8601, UTC'),
            user: text(),
            command: text('Command line, or the client name'),
          },
          'Absent if the last change predates the journal',
        ),
      ),
    }),
  ),
  render: {
    text: (parts) => parts.map(line).join(''),
  },
});

const HEADINGS = ['PART', 'REVISION', 'TIME (UTC)', 'USER', 'COMMAND'];

function row({ element, id, name, value, by }: Blamed): [string, string, string, string, string] {
  const part = element === 'nvpair' ? `${name}=${value}` : `${element} ${id}`;
  if (!by) return [part, '-', '-', '-', '(before the journal)'];
  return [part, by.revision, by.time.slice(0, 19).replace('T', ' '), by.user, by.command];
}

function line(blamed: Blamed): string {
  const [part, revision, time, user, origin] = row(blamed);
  const change = blamed.by ? [revision.padEnd(12), time, user.padEnd(10)] : [];
  return `${[part.padEnd(40), ...change, origin].join('  ')}\n`;
}
