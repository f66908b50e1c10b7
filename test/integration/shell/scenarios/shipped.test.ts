/** The test files of the lab and the recipes pass on the configurations in the manual, and need their constraints. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { adviceOn } from '../../../../lib/editing/checks/advice.js';
import { logicalLines } from '../../../../shell/grammar/words.js';
import { NOUNS } from '../../../../tools/pcs/nouns.js';
import { runLine } from '../../../../tools/pcs/run.js';
import { blocksOf } from '../../../harness/debian/manual.js';
import { CHECKOUT, readPage } from '../../../harness/examples.js';
import { inWorld } from '../../../harness/invoke.js';
import { clusterOf, POWER } from '../../../lib/scenarios/cluster.js';

const statementsOf = (page: string): string =>
  [...readPage(`docs/recipes/${page}.md`).matchAll(/^crm (?:--follow )?configure <<END\n(.*?)^commit/gms)]
    .map(([, text]) => text)
    .join('');

const bundleCommands = (heading: string): string[] =>
  blocksOf('recipes/bundles', heading)
    .flatMap(({ script }) => logicalLines(script))
    .flatMap(({ text }) => /^pcs (.*?)(?: --wait.*)?$/.exec(text)?.[1] ?? []);

function playbookCommands(): string[] {
  const [, objects = ''] = /objects:(.*?)tasks:/s.exec(readPage('docs/recipes/ansible.md')) ?? [];
  return objects
    .replace(/\{\{.*?\}\}/g, 'node1')
    .split(/\n {6}[\w-]+:(?: >-)?/)
    .slice(2);
}

/** What `cluster init -S` and the remote node itself set. */
const DISKLESS =
  'property have-watchdog=true stonith-watchdog-timeout=70s\nnode node3:remote attributes sbd-watchdog-timeout=35';
/** Two nodes need a delay, or they fence each other after a split. */
const DELAYED_POWER = `${POWER} pcmk_delay_max=30s`;
/** pcs takes it from the agent's metadata, which this test lacks. */
const GALERA_MONITOR = 'resource op add galera monitor interval=10s role=Promoted';

interface Shipped {
  readonly crm: string;
  readonly pcs?: readonly string[];
  readonly nodes?: number;
  /** A change that must fail the tests, beside the deletion of each constraint. */
  readonly mistake?: string;
  /** The mistakes for which the test file is refused before it runs, with the error. */
  readonly refusals?: Readonly<Record<string, RegExp>>;
}

const RECIPES: Readonly<Record<string, Shipped>> = {
  ansible: { crm: POWER, pcs: [...playbookCommands(), GALERA_MONITOR] },
  'bundles-galera': { crm: POWER, pcs: [...bundleCommands('A promotable bundle'), GALERA_MONITOR] },
  'bundles-mariadb': {
    crm: POWER,
    pcs: bundleCommands('One server on shared storage'),
    mistake: 'location home db inf: node1',
  },
  'diskless-sbd': { crm: statementsOf('diskless-sbd') + DISKLESS, nodes: 2 },
  'drbd-nfs': { crm: statementsOf('drbd-nfs') + POWER, nodes: 2 },
  galera: { crm: statementsOf('galera') + POWER },
  gfs2: { crm: statementsOf('gfs2') + DELAYED_POWER, nodes: 2, mistake: 'modgroup storage remove dlm' },
  // The address for reading is optional, so it has a file of its own.
  postgresql: { crm: statementsOf('postgresql').replace(/^.*vip-read.*\n/gm, '') + POWER },
  'postgresql-read': { crm: statementsOf('postgresql').replace(/^.*\bvip[ :].*\n/gm, '') + POWER },
};

const FILES: [string, Shipped][] = [
  ['examples/lab.test', { crm: readPage('examples/lab.crm') }],
  ...Object.entries(RECIPES).map(([name, recipe]): [string, Shipped] => [`docs/recipes/${name}.test`, recipe]),
];

for (const [file, { crm, pcs = [], nodes = 3, mistake, refusals }] of FILES) {
  t.test(file, async (t) => {
    const cluster = await clusterOf(t.testdir(), crm, { nodes });
    for (const line of pcs) {
      const argv = [
        '-f',
        cluster.file,
        ...line.trim().split(/\s+/),
        ...(/^\s*resource create/.test(line) ? ['--force'] : []),
      ];
      const world = { env: { OCF_ROOT: t.testdirName } };
      const ran = await inWorld('pcs', world, (make, streams) => runLine(NOUNS, argv, make, streams));
      t.equal(ran.code, 0, line, { ran });
    }
    const { ok, said } = await cluster.test(readPage(file));
    t.ok(ok, 'passes', { said });
    t.same(await adviceOn(parseXml(cluster.saved()), [], Date.UTC(2026, 0, 1)), [], 'needs no advice');
    const deletions = [...cluster.saved().matchAll(/<rsc_(?:location|colocation|order)\b[^>]* id="([^"]+)"/g)].map(
      ([, id]) => `delete ${id}`,
    );
    const mistakes = [...deletions, ...(mistake ? [mistake] : [])];
    t.ok(mistakes.length > 0);
    await cluster.run('configure');
    for (const line of mistakes) {
      t.match(await cluster.step(line), { ok: true });
      t.match(await cluster.test(readPage(file)), { ok: false, said: refusals?.[line] ?? /^FAIL /m }, line);
      await cluster.run('undo');
    }
  });
}

t.test('every recipe has a test file', async (t) => {
  const pages = readdirSync(join(CHECKOUT, 'docs/recipes')).filter((name) => /^[a-z].*\.md$/.test(name));
  for (const page of pages)
    t.ok(
      Object.keys(RECIPES).some((name) => readPage(`docs/recipes/${page}`).includes(`(${name}.test)`)),
      page,
    );
});
