/**
 * The commands that `why`, the health check and findings suggest can be pasted line by line, at the prompt and in `sh`,
 * and change only what the text says. The oracle reads the XML with patterns of its own.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { runTyped } from '../../../shell/terminal/repl.js';
import { built } from '../../harness/crm.js';
import { fc } from '../../harness/property.js';
import { scaled } from '../../harness/scale.js';
import { bench } from '../../shell/harness.js';
import { Random } from '../../simulator/random.js';
import { drawTrouble, SHAPES, TROUBLES } from './troubles.js';

const { seed: SEED = 0 } = fc.readConfigureGlobal();
const top = t.testdir();

const ENTITIES: Readonly<Record<string, string>> = { quot: '"', apos: "'", amp: '&', lt: '<', gt: '>' };
const decoded = (text: string): string => text.replace(/&(\w+);/g, (_, name) => ENTITIES[name] ?? '');

const OWNERS =
  /^(primitive|group|clone|node|node_state|op|rsc_(location|colocation|order)|ticket_state|fencing-level)$/;

/** Each object by its name, and each of its settings as `OBJECT NAME`. Options belong to `cluster`. */
function factsOf(xml: string): Map<string, string> {
  const facts = new Map<string, string>();
  const owners = ['cluster'];
  for (const [, closes, tag = '', rest = '', isEmpty] of xml.matchAll(
    /<(\/?)([\w-]+)((?:\s+[\w-]+="[^"]*")*)\s*(\/?)>/g,
  )) {
    if (closes) {
      owners.pop();
      continue;
    }
    const pairs = [...rest.matchAll(/([\w-]+)="([^"]*)"/g)].map(([, name, value = '']) => [name, decoded(value)]);
    const { id, uname, name, value } = Object.fromEntries(pairs);
    const outer = owners.at(-1) as string;
    const owner = OWNERS.test(tag) ? (uname ?? id) : outer;
    if (tag === 'nvpair') facts.set(`${owner} ${name}`, value);
    else if (OWNERS.test(tag) && tag !== 'node_state')
      facts.set(owner, `${tag} in ${outer}: ${pairs.filter(([key]) => key !== 'last-granted').sort()}`);
    if (!isEmpty) owners.push(owner);
  }
  return facts;
}

function changesOf(before: string, after: string): string[] {
  const old = factsOf(before);
  const now = factsOf(after);
  return [...new Set([...old.keys(), ...now.keys()])].filter((key) => old.get(key) !== now.get(key)).sort();
}

async function atPrompt(cib: string, lines: readonly string[]) {
  const answers = Array.from({ length: 20 }, () => true);
  const shell = bench(mkdtempSync(join(top, 'prompt-')), { cib, answers, rows: 200, now: Date.now() });
  let ok = true;
  for (const line of lines) ok = (await runTyped(shell.session, line)).ok && ok;
  await shell.session.close();
  return { ok, output: shell.output(), cib: shell.saved() };
}

/** PATH is empty, so a word that the shell takes for a program is an error. */
function inSh(cib: string, lines: readonly string[]) {
  const HOME = mkdtempSync(join(top, 'sh-'));
  const file = join(HOME, 'cib.xml');
  writeFileSync(file, cib);
  writeFileSync(join(HOME, 'crm.conf'), '[core]\nignore_missing_metadata = yes\n');
  const env = { HOME, PATH: HOME, CIB_file: file, CRM_CONFIG_FILE: join(HOME, 'crm.conf'), METRONOME_DIR: HOME };
  const words = built('crm').map((word) => `'${word}'`);
  const script = [`crm() { ${words.join(' ')} "$@"; }`, ...lines].join('\n');
  const { status, stdout, stderr } = spawnSync('/bin/sh', ['-ec', script], { env, cwd: HOME, encoding: 'utf8' });
  return { ok: status === 0, output: stdout + stderr, cib: readFileSync(file, 'utf8') };
}

const matchesIn = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, line = '']) => line);

/** The lines that a user would copy, in one list for each suggestion. */
const suggestionsIn = (output: string): string[][] => [
  ...matchesIn(output, /^Suggested change: .*\n((?: {2}.*\n)+)/gm).map((text) => text.trim().split(/\n +/)),
  ...matchesIn(output, /^(?:Fix: +|To move: )(?:.*, then run `)?(crm [^`\n]*)/gm).map((line) => line.split('; ')),
  ...matchesIn(output, /((?:^ +fix: .*\n)+)/gm).map((text) => matchesIn(text, /fix: (.*)/g)),
  ...matchesIn(output, /(?:(?<!, then )run|as in|did you mean) `(.*?)`/g).map((line) => [
    line.replace(/^(?!crm )/, 'crm '),
  ]),
];

const random = new Random(SEED);

for (const [name, trouble] of Object.entries(TROUBLES))
  t.test(name, async (t) => {
    let count = 0;
    for (const shape of Array.from({ length: scaled(1) }, () => SHAPES).flat()) {
      const { cib, questions, allowed } = drawTrouble(trouble, shape, random);
      const suggestions = new Map<string, string[]>();
      for (const question of questions)
        for (const lines of suggestionsIn((await atPrompt(cib, [question])).output))
          suggestions.set(lines.join('\n'), lines);
      for (const [text, lines] of suggestions) {
        const about = `${text} (${shape}, SEED=${SEED})`;
        const typed = await atPrompt(cib, lines);
        const run = inSh(cib, lines);
        const changes = changesOf(cib, typed.cib);
        t.ok(typed.ok, `at the prompt: ${about}`, { output: typed.output });
        t.ok(run.ok, `in sh: ${about}`, { output: run.output });
        t.same(changesOf(typed.cib, run.cib), [], `both have the same result: ${about}`);
        t.not(changes.length, 0, `it changes something: ${about}`);
        t.same(
          changes.filter((key) => !allowed.includes(key)),
          [],
          `and nothing else: ${about}`,
        );
        count++;
      }
    }
    t.ok(count > 0, 'something is suggested');
  });
