/**
 * Plays days of random steps, and judges `crm history incidents` by the steps and by what the agents recorded.
 * With INCIDENT_DAYS=DIR the data of each seed is kept there, and a later run judges it again without a cluster.
 */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Test } from 'tap';
import { runCrm } from '../../../harness/crm.js';
import { FIRST_SEED } from '../../../simulator/seeds.js';
import { playDay } from './day.js';
import { FINDINGS, type Finding, judge, type Reported } from './oracle.js';
import type { Site } from './site.js';

const STEPS = Number(process.env['STEPS'] ?? 25);

async function judgeDay(directory: string) {
  const steps = JSON.parse(readFileSync(join(directory, 'steps.json'), 'utf8'));
  const words = ['-H', join(directory, 'report'), '-o', 'json', 'history', 'incidents'];
  const incidents: { interruptions: Reported[] }[] = JSON.parse(
    (await runCrm({ HOME: directory }, words)).stdout,
  ).result;
  const reports = incidents
    .flatMap(({ interruptions }) => interruptions)
    .sort((a, b) => a.start.localeCompare(b.start));
  const findings = judge(steps, readFileSync(join(directory, 'records/log'), 'utf8'), reports);
  return { steps: steps.length - 1, interruptions: reports.length, findings };
}

/** @returns the share of the interruptions whose cause is unknown */
export async function testDays(t: Test, days: number, siteIn: (directory: string) => Site): Promise<number> {
  const kept = process.env['INCIDENT_DAYS'];
  const top = kept ?? mkdtempSync(join(tmpdir(), 'days-'));
  if (kept === undefined) t.teardown(() => rmSync(top, { recursive: true, force: true }));
  const total = { steps: 0, interruptions: 0, findings: [] as Finding[] };
  for (let seed = FIRST_SEED; seed < FIRST_SEED + days; seed++) {
    await t.test(`SEED=${seed}`, async (t) => {
      const directory = join(top, String(seed));
      if (!existsSync(join(directory, 'steps.json'))) {
        rmSync(directory, { recursive: true, force: true });
        mkdirSync(directory, { recursive: true });
        await playDay(siteIn(directory), seed, STEPS);
      }
      const { steps, interruptions, findings } = await judgeDay(directory);
      total.steps += steps;
      total.interruptions += interruptions;
      total.findings.push(...findings);
      for (const { kind, text } of findings) t.comment(`${kind}: ${text}`);
      t.equal(findings.filter(({ kind }) => kind !== 'unknown').length, 0, 'false statements');
    });
  }
  const count = (kind: string): number => total.findings.filter((each) => each.kind === kind).length;
  const counts = FINDINGS.map((kind) => `${kind}: ${count(kind)}`).join(', ');
  t.comment(`${total.steps} steps, ${total.interruptions} interruptions; ${counts}`);
  t.ok(total.interruptions > 0, 'services were interrupted');
  return count('unknown') / total.interruptions;
}
