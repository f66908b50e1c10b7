/**
 * The web UI on a lab of three nodes, in Chromium: the time until the page answers a click, and from the end of a
 * command until the page shows its change. The resources run in groups of four.
 *
 *   node bench/page.mjs [--resources N] [--runs N]
 */
import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs, promisify } from 'node:util';
import { chromium } from 'playwright-core';
import { at } from '../build/bootstrap.mjs';
import { buildAll } from '../build/compile.mjs';

await buildAll();

const { values } = parseArgs({
  options: { resources: { type: 'string', default: '1000' }, runs: { type: 'string', default: '7' } },
});
const home = mkdtempSync(join(tmpdir(), 'bench-page-'));
const env = { PATH: `${at('dist', 'bin')}:${process.env.PATH}`, HOME: home, METRONOME_LAB: join(home, 'lab') };
const lab = async (...words) => (await promisify(execFile)('crm', ['lab', ...words], { env })).stdout;
const sh = (script) => lab('sh', 'node1', 'sh', '-ec', script);

function group(_, i) {
  const members = [...'abcd'].map((letter) => `g${i}-${letter}`);
  return [...members.map((id) => `primitive ${id} ocf:metronome:Dummy`), `group g${i} ${members.join(' ')}`];
}

async function millisecondsOf(work) {
  const start = performance.now();
  await work();
  return Math.round(performance.now() - start);
}

function report(label, times) {
  times.sort((a, b) => a - b);
  console.log(`${label}: median ${times[times.length >> 1]} ms, at most ${times.at(-1)} ms`);
}

const executablePath = ['/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'].find(existsSync);
const browser = await chromium.launch({ executablePath });
try {
  const groups = Array.from({ length: Number(values.resources) / 4 }, group).flat();
  const settings = ['property fencing-enabled=false', 'rsc_defaults resource-stickiness=100'];
  writeFileSync(join(home, 'cluster.crm'), [...settings, ...groups].join('\n'));
  await lab('up', '3');
  await sh(`crm configure load update ${home}/cluster.crm; crm_resource --wait`);
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  await page.goto(/http:\S+/.exec(await lab('page'))[0]);
  await page.locator('.place').first().waitFor();
  const loads = [];
  const changes = [];
  for (let run = 0; run < Number(values.runs); run++) {
    const load = async () => {
      await page.reload();
      await page.locator('.fold').first().click();
      await page.locator('.depth1').first().waitFor();
    };
    loads.push(await millisecondsOf(load));
    await sh(`crm resource stop g${run}`);
    const held = page.locator(`tr:has(.chip) a[href="#/resource/g${run}"]`);
    changes.push(await millisecondsOf(() => held.waitFor()));
    await sh('crm_resource --wait');
  }
  report('usable', loads);
  report('change shown', changes);
} finally {
  await browser.close();
  await lab('down', '--delete');
  rmSync(home, { recursive: true, force: true });
}
