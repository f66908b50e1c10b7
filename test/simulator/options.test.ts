import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CLUSTER_OPTIONS } from '../../cib/options/cluster.js';
import { PRIMITIVE_META } from '../../cib/options/primitive.js';
import { CLONE_META } from '../../lib/editing/checks/attributes.js';
import { vocabularyOf } from '../../shell/syntax/vocabulary.js';
import { repository } from '../harness/repository.js';
import { Random } from './random.js';
import { configure } from './stack/configuration.js';
import { drawFeatures } from './stack/features.js';
import { EXCLUDED_VARIABLES } from './stack/node-settings.js';
import { EXCLUDED, isExcluded, SWITCHED } from './stack/options.js';

const SEEDS = 1000;

const features = Array.from({ length: SEEDS }, (_, seed) => drawFeatures(new Random(seed), true));
const cibs = features.map((each) => configure(each).cib).join('');
const drawn = new Set([
  ...[...cibs.matchAll(/<nvpair id="[^"]*" name="([^"]*)" value="([^"]*)"/g)].flatMap(([, name, value]) => [
    name,
    `${name}=${value}`,
  ]),
  ...[...cibs.matchAll(/<op ([^>]*)>/g)].flatMap(([, attributes]) => attributes?.match(/[\w-]+(?==)/g) ?? []),
]);

/** Every option, and every value of those that are drawn from a list. */
const known = [
  ...[...CLUSTER_OPTIONS.options, ...PRIMITIVE_META.options].flatMap(({ name, values = [] }) => [
    name,
    ...(drawn.has(name) ? values.map((value) => `${name}=${value}`) : []),
  ]),
  ...CLONE_META,
  ...vocabularyOf(undefined).opAttributes,
];

t.test('every option is drawn, or excluded with a reason in stack/options.ts', async (t) => {
  t.same(
    known.filter((setting) => !drawn.has(setting) && !SWITCHED.includes(setting) && !isExcluded(setting)),
    [],
  );
});

t.test('no exclusion is stale', async (t) => {
  t.same(
    Object.values(EXCLUDED)
      .flat()
      .filter((setting) => drawn.has(setting) || !known.includes(setting)),
    [],
  );
});

t.test('every documented variable is either drawn or excluded with a reason in stack/node-settings.ts', async (t) => {
  const page = readFileSync(join(repository(import.meta.dirname), 'docs', 'node.md'), 'utf8');
  const documented = page.match(/^\| `PCMK_[^|]*/gm)?.flatMap((cell) => cell.match(/PCMK_\w+/g) ?? []);
  const variables = new Set(features.flatMap(({ nodeSettings }) => nodeSettings.flatMap(Object.keys)));
  t.same([...variables, ...Object.values(EXCLUDED_VARIABLES).flat()].sort(), documented?.sort());
});
