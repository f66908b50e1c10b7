/** A law: Tab offers every word that a command's usage spells out. */
import t from 'tap';
import { complete } from '../../../shell/complete/complete.js';
import { type Command, isLevel, type Level } from '../../../shell/level.js';
import { ROOT } from '../harness.js';
import { clusterBench, installAgent } from '../levels/cluster.js';

const directory = t.testdir();
installAgent(directory);
const { session, run } = clusterBench(directory);
await run('configure role readers read cib');

/** What a user could type for a placeholder that has no completions. */
const FREE_WORDS = ['new', 'new:', '1'];
/** The prose between the definitions of a usage's placeholders. */
const PROSE = /\b(?:where|and) (<\w+>) is\b|or a short name:/g;
const MAX_LINES = 150;
const MAX_WORDS = 9;

/** The words of a usage that are no placeholders, nor parts of one. Its further lines define the placeholders. */
const spelledOut = (usage: string): string[] =>
  [
    ...new Set(
      usage
        .replace(PROSE, '')
        .replace(/<[^>]*>/g, '@')
        .match(/(?<=^|[\s[{|(])-{0,2}[a-zA-Z][\w-]*(?=[=:]|[\s\]}|)]|$)/g),
    ),
  ].filter((word) => word !== word.toUpperCase());

/** Extends the line by what is offered, breadth first, until nothing is missing. Equal offers are followed once. */
async function neverOffered(path: string, { grammar }: Command): Promise<string[]> {
  const missing = new Set(spelledOut(grammar.usage));
  const seen = new Set<string>();
  const lines = [path];
  for (const line of lines) {
    if (missing.size === 0 || seen.size > MAX_LINES) break;
    const [plain, dashed] = [await complete(session, `${line} `), await complete(session, `${line} -`)];
    const offered = [...plain.candidates, ...dashed.candidates];
    // These words go on after a sign, as in `n1:remote` and `loss-policy=stop`.
    for (const start of [
      'new:',
      ...plain.candidates.flatMap(({ text, open }) => (open && grammar.usage.includes(text) ? text : [])),
    ])
      offered.push(...(await complete(session, `${line} ${start}`)).candidates);
    for (const { text } of offered) for (const part of text.split(/[=:]/)) missing.delete(part);
    const key = JSON.stringify([line.split(' ').length, plain.expected, plain.candidates.map(({ text }) => text)]);
    if (seen.has(key) || plain.expected.length === 0 || line.split(' ').length > MAX_WORDS) continue;
    seen.add(key);
    const words = plain.candidates.flatMap(({ text, open }) => (open || text.startsWith('-') ? [] : text));
    const inUsage = words.filter((word) => grammar.usage.includes(word) && word.length > 1);
    const others = words.filter((word) => !inUsage.includes(word));
    for (const word of [...inUsage, ...others.slice(0, 1), ...others.slice(-1), ...FREE_WORDS])
      lines.push(`${line} ${word}`);
  }
  return [...missing].map((word) => `${path}: ${word}`);
}

async function gapsIn(level: Level, path: readonly string[]): Promise<string[]> {
  const gaps: string[] = [];
  for (const entry of level.entries) {
    const names = [...path, entry.name];
    if (isLevel(entry)) {
      if (path.length < 2) gaps.push(...(await gapsIn(await entry.load(), names)));
    } else if (!entry.hidden && !entry.argumentCompletion) gaps.push(...(await neverOffered(names.join(' '), entry)));
  }
  return gaps;
}

t.test('every word of every usage completes', async (t) => {
  t.same(await gapsIn(ROOT, []), []);
});
