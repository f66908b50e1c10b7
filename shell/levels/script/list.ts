import { CibError } from '../../../cib/result/error.js';
import { either, list, object, text, type ValueOf } from '../../../lib/shape/shape.js';
import { choice, many } from '../../grammar/argument.js';
import { command, type Message } from '../../level.js';
import { catalogOf } from './catalog.js';
import { prettyCategory } from './describe.js';

/** The category of scripts that exist only to be included. */
const INTERNAL = 'script';

const ENTRY = object({ name: text(), category: text(), shortdesc: text('Short description') });
type Entry = ValueOf<typeof ENTRY>;

export const LIST = command({
  name: 'list',
  summary: 'List the scripts',
  help: 'Lists scripts by category. `all` includes subscripts, and `names` prints only the names.',
  examples: ['list', 'list all names'],
  effect: 'reads',
  grammar: many(choice('all', 'names')),
  async run(words, session) {
    const catalog = await catalogOf(session);
    const all = words.includes('all');
    if (all && words.includes('names')) return { value: catalog.names };
    const messages: Message[] = [];
    const found: Entry[] = [];
    for (const name of catalog.names) {
      try {
        const { category, shortdesc } = await catalog.load(name);
        if (all || category.toLowerCase() !== INTERNAL)
          found.push({ name, category: category.toLowerCase(), shortdesc });
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        messages.push({ level: 'error', text: error.message });
      }
    }
    return { messages, value: words.includes('names') ? found.map(({ name }) => name) : found };
  },
  output: either(list('name', text()), list('script', ENTRY)),
  render: { text: (found: readonly string[] | readonly Entry[]) => listText(found) },
});

function listText(found: readonly string[] | readonly Entry[]): string {
  const categories = new Map<string, string[]>();
  let names = '';
  for (const entry of found) {
    if (typeof entry === 'string') {
      names += `${entry}\n`;
      continue;
    }
    const title = prettyCategory(entry.category);
    const lines = categories.get(title) ?? [];
    categories.set(title, [...lines, `${entry.name.padEnd(16)} ${entry.shortdesc}`]);
  }
  const blocks = [...categories.entries()].sort(([a], [b]) => (a < b ? -1 : 1));
  return names + blocks.map(([title, lines]) => `${title}:\n\n${lines.sort().join('\n')}\n\n`).join('');
}
