/**
 * The OCF_* variables of every kind of action, in a lab. `expected.txt` holds what the same agent and steps gave on
 * Pacemaker 2.1.5, so it is never rewritten from our output.
 */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { runBuiltCrm } from '../../../harness/crm.js';
import { repository } from '../../../harness/repository.js';

const GOLDEN = join(repository(import.meta.dirname), 'test', 'golden', 'agent-variables');
/** These depend on the installation and the version. */
const IGNORED = /^OCF_(?:ROOT|RESKEY_crm_feature_set)=/;
/** Pacemaker lists these nodes in the order of a hash table. */
const UNORDERED = /^(\w+_(?:available|all)_uname=)(.*)$/;

function describe(file: string): string {
  const variables = readFileSync(file, 'utf8')
    .split('\n')
    .filter((line) => line !== '' && !IGNORED.test(line))
    .map((line) => line.replace(UNORDERED, (_, name, nodes: string) => name + nodes.split(' ').sort().join(' ')));
  // The bar shows trailing blanks: an empty list is a single one.
  return variables
    .sort()
    .map((line) => `  ${line}|\n`)
    .join('');
}

t.test('agents get the variables that Pacemaker gives them', async (t) => {
  const directory = mkdtempSync(join(tmpdir(), 'metronome-variables-'));
  const lab = (...words: string[]) => runBuiltCrm({ METRONOME_LAB: join(directory, 'lab') }, ['lab', ...words]);
  t.teardown(async () => {
    await lab('down');
    rmSync(directory, { recursive: true, force: true });
  });
  const saved = join(directory, 'env');
  const provider = join(directory, 'lab', 'ocf', 'resource.d', 'twin');
  for (const path of [saved, provider, join(directory, 'state')]) mkdirSync(path, { recursive: true });
  const agent = readFileSync(join(GOLDEN, 'agent.sh'), 'utf8').replaceAll('@DIR@', directory);
  writeFileSync(join(provider, 'Service'), agent, { mode: 0o755 });
  await lab('up', '2');
  await lab('sh', 'node1', 'sh', join(GOLDEN, 'steps.sh'));
  const actions = readdirSync(saved).sort();
  const found = actions.map((name) => `${name}\n${describe(join(saved, name))}`).join('');
  t.equal(found, readFileSync(join(GOLDEN, 'expected.txt'), 'utf8'));
});
