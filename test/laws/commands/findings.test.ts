/** The same edit gets the same finding codes by every route. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { documentClient } from '../../../lib/clients/cib/document.js';
import { crmShadow } from '../../../tools/crm_shadow/main.js';
import { review } from '../../../web/change/review.js';
import { invoke } from '../../harness/invoke.js';
import { pcs } from '../../harness/pcs.js';
import { fc } from '../../harness/property.js';
import { scaled } from '../../harness/scale.js';
import { bench } from '../../shell/harness.js';
import { Random } from '../../simulator/random.js';
import { NOW, openCluster } from './cluster.js';
import { linesOf, tableCommands } from './commands.js';

const { seed: SEED = 0 } = fc.readConfigureGlobal();
const top = t.testdir();
const { cib: BASE, agents } = await openCluster(top);
// The web UI finds agents as pcsd does.
const { OCF_ROOT, METRONOME_FENCE_AGENTS } = agents;
t.intercept(process, 'env', { value: { ...process.env, OCF_ROOT, METRONOME_FENCE_AGENTS } });

interface Finding {
  readonly code: string;
  readonly text?: string;
  readonly severity?: string;
}

/** Side effects depend on what a command names; `unannounced.test.ts` has their law. */
const codesOf = (findings: readonly Finding[]): string[] =>
  [...new Set(findings.map(({ code }) => code))].filter((code) => !code.startsWith('side-effect')).sort();

/** A directory with the base as its CIB file. */
function site() {
  const home = mkdtempSync(join(top, 'site-'));
  const env = { ...agents, HOME: home, CIB_shadow_dir: home, CIB_file: join(home, 'cib.xml'), METRONOME_NODE: 'n1' };
  const options = { format: 'json', force: true, settings: [] } as const;
  const { run, stdout, saved } = bench(home, { cib: BASE, env, now: NOW.getTime(), options });
  const crm = async (line: string) => {
    await run(line);
    return JSON.parse(stdout() || '{}');
  };
  return { home, env, crm, saved };
}

/** @returns the codes that a command reports, its output, and the CIB that it leaves */
async function byCommand(line: string) {
  const { env, crm, saved } = site();
  if (line.startsWith('crm ')) {
    const { findings = [] } = await crm(line.slice(4));
    return { codes: codesOf(findings), warns: findings.length > 0, cib: saved() };
  }
  const { stderr } = await pcs(`--debug ${line.slice(4)}`, { env, now: NOW });
  const codes = codesOf([...stderr.matchAll(/^Finding: (.*)/gm)].map(([, code = '']) => ({ code })));
  return { codes, warns: /Warning: /.test(stderr), cib: saved() };
}

async function byCheck(cib: string): Promise<string[]> {
  const { home, env, crm } = site();
  writeFileSync(env.CIB_file, cib);
  await crm(`configure save ${home}/cluster.crm`);
  const { result } = await crm(`check ${home}/cluster.crm`);
  return codesOf(result.filter(({ severity }: Finding) => severity !== 'note'));
}

/** The codes for replacing the base with this CIB, by the routes that take a whole configuration. */
async function byOtherRoutes(cib: string, all: boolean): Promise<Record<string, string[]>> {
  const { home, env, crm } = site();
  await crm('cib new s');
  await crm('cib use live');
  writeFileSync(join(home, 'shadow.s'), cib);
  const { findings = [] } = await crm('cib plan s');
  if (!all) return { 'cib plan': codesOf(findings) };
  const { stderr } = await invoke(crmShadow, ['--commit', 's', '--merge', '--dry-run'], { env, now: NOW });
  const draft = { commands: [], remarks: [], edits: { base: parseXml(BASE), cib: parseXml(cib) } };
  const { verdict } = await review(documentClient(parseXml(BASE), 0), draft, { now: () => NOW.getTime() });
  await crm('cib use s');
  await crm(`configure save ${home}/cluster.crm`);
  const codesBy = async (line: string) => codesOf((await crm(line)).findings ?? []);
  const inCopy = { plan: await codesBy('configure plan'), impact: await codesBy('configure impact') };
  await crm('cib use live');
  const routes = {
    ...inCopy,
    'cib plan': codesOf(findings),
    crm_shadow: codesOf(findings.filter(({ text = '' }: Finding) => stderr.includes(text))),
    web: codesOf(verdict.findings),
    check: (await byCheck(cib)).filter((code) => !KNOWN.includes(code)),
    'apply --plan': await codesBy(`configure apply ${home}/cluster.crm --plan`),
    '--dry-run': await codesBy('cib commit s --dry-run'),
    'cib commit': await codesBy('cib commit s'),
  };
  t.not(readFileSync(env.CIB_file, 'utf8'), BASE);
  return routes;
}

const KNOWN = await byCheck(BASE);

/** A code, and the spellings of one edit that deserves it. */
const MISTAKES = [
  [
    'parameter-unknown',
    'crm resource param vip set prot 1',
    'crm configure set vip.params.prot 1',
    'pcs resource update vip prot=1 --force',
  ],
  [
    'value-invalid',
    'crm resource meta vip set priority high',
    'crm configure set vip.meta.priority high',
    'pcs resource meta vip priority=high',
  ],
  ['ordering-cycle', 'crm configure order back Mandatory: web db-clone', 'pcs constraint order web then db-clone'],
  ['constraint-ignored', 'crm configure location l ping -inf: n1', 'pcs constraint location ping avoids n1 --force'],
  ['node-unknown', 'crm configure location l vip 5: n9', 'pcs constraint location vip prefers n9=5 --force'],
  [
    'timeout-short',
    'crm configure set vip.monitor.timeout 1s',
    'pcs resource update vip op monitor interval=10s timeout=1s',
  ],
];

for (const [code = '', ...lines] of MISTAKES)
  t.test(`every route reports ${code}`, async (t) => {
    const first = await byCommand(lines[0] as string);
    t.ok(first.codes.includes(code), first.codes.join());
    for (const line of lines.slice(1)) {
      const { codes, warns } = await byCommand(line);
      t.same({ codes, warns }, { codes: first.codes, warns: true }, line);
    }
    for (const [route, codes] of Object.entries(await byOtherRoutes(first.cib, true)))
      t.same(codes, first.codes, route);
  });

t.test('a command of the tables reports what the plan of its result does', async (t) => {
  const random = new Random(SEED);
  const found: string[] = [];
  let edits = 0;
  const added = (codes: readonly string[] = []): string => codes.filter((code) => !KNOWN.includes(code)).join();
  for (const command of (await tableCommands()).filter(({ name }) => /^(?:crm|pcs) /.test(name))) {
    const lines = linesOf(command, SEED).filter((line) => !/--wait|\$HOME/.test(line));
    for (const line of new Set(Array.from({ length: Math.min(lines.length, scaled(1)) }, () => random.pick(lines)))) {
      const { codes, cib } = await byCommand(line);
      if (cib === BASE) continue;
      edits++;
      const planned = added((await byOtherRoutes(cib, false))['cib plan']);
      if (added(codes) !== planned) found.push(`${line}: '${added(codes)}', but the plan has '${planned}'`);
    }
  }
  t.same(found, [], `SEED=${SEED}`);
  t.ok(edits > 50, `${edits} edits`);
});
