/** The pages whose examples build on each other, and the lab that they run in. */
import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tap';
import { CHECKOUT, type Example, examplesOf, PROMOTE_ON_NODE1, stable } from '../../harness/examples.js';
import { startLab } from '../../harness/lab-shell.js';

/** These show revisions, and placements that can differ between runs. */
const GUIDES = ['docs/configuration-in-git.md', 'docs/scripting.md', 'docs/shadow-copies.md', 'docs/shell.md'];

/** Each of these begins in a new lab. */
export const TUTORIALS = [
  'docs/configuration-in-git.md',
  'docs/scripting.md',
  'docs/configuration.md',
  'docs/crm-and-pcs.md',
  'docs/grammar.md',
  'docs/operations.md',
  'docs/remote-nodes.md',
  'docs/secrets.md',
  'docs/tools.md',
  'docs/xpath.md',
];

/** @returns the reason to skip a page, if its examples need a program that this host lacks */
export function missingProgram(page: string): string | false {
  const words = examplesOf(page).flatMap(({ command }) => command.split(' '));
  const missing = ['git', 'jq'].find((name) => words.includes(name) && spawnSync(name, ['--version']).status !== 0);
  return missing !== undefined && `${missing} is not installed`;
}

/** Masks what an incident and an alert show differently in each run. Other node names are part of the lesson. */
const maskTimes = (text: string): string =>
  text
    .replace(/^ERROR: lab: .*\n/m, '')
    .replace(/^resource node\d:/gm, 'resource NODE:')
    .replace(/\d\d:\d\d:\d\d/g, 'TIME');

export const maskOf = (page: string): ((text: string) => string) =>
  GUIDES.includes(page) ? (text) => maskTimes(stable(text)) : maskTimes;

/** The commands of a page for a POSIX shell. Lines that it types in one crm shell are joined. */
export function shellCommands(page: string): Example[] {
  const examples = examplesOf(page);
  const commands: Example[] = [];
  let session: Example[] = [];
  for (const [at, example] of examples.entries()) {
    if (example.prompt === '$') commands.push(example);
    if (!example.prompt.startsWith('crm')) continue;
    session.push(example);
    if (examples[at + 1]?.prompt.startsWith('crm')) continue;
    const lines = session.map(({ command }) => command).join('\n');
    const output = session.map(({ output }) => output).join('');
    commands.push({ prompt: '$', command: `crm <<'END'\n${lines}\nEND`, output });
    session = [];
  }
  return commands;
}

/** A new lab with the configuration of `npm start`. */
export async function startTutorialLab(t: Test) {
  const { directory, env, lab, sh } = await startLab(t, 3);
  // Under root, the alert agent runs as hacluster, which may have no access to the checkout
  cpSync(join(CHECKOUT, 'examples'), join(directory, 'examples'), { recursive: true });
  chmodSync(directory, 0o755);
  writeFileSync(join(directory, '.gitconfig'), '[user]\nname = test\nemail = test@example.org\n');
  t.match(await sh('crm -w configure load update examples/lab.crm'), { status: 0 });
  t.match(await sh(PROMOTE_ON_NODE1), { status: 0 });
  return { directory, env, lab, sh };
}
