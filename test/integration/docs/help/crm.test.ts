/** Runs the examples in crm's help, each on a fresh simulated cluster. `crm-setup.ts` supplies what they presume. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { isLevel } from '../../../../shell/level.js';
import { ROOT } from '../../../../shell/levels/root/root.js';
import { allEntries } from '../../../../shell/lookup.js';
import { checkUsage } from '../command-tables.js';
import { NOT_SIMULATED, SETUP, stopCibDaemon } from './crm-setup.js';
import { installAgents, openSite, type Site } from './site.js';

const top = mkdtempSync(join(tmpdir(), 'help-'));
const start = process.cwd();
t.teardown(async () => {
  await stopCibDaemon();
  process.chdir(start);
  rmSync(top, { recursive: true, force: true });
});
const agents = installAgents(top);

async function tryExample(t: Test, site: Site, line: string): Promise<void> {
  const [, reason] = NOT_SIMULATED.find(([pattern]) => pattern.test(line)) ?? [];
  if (reason) return void (await t.resolves(checkUsage(`crm ${line}`, site.session), `only parsed: ${reason}`));
  for (const [, ...steps] of SETUP.filter(([pattern]) => pattern.test(line))) {
    for (const step of steps) {
      if (typeof step !== 'string') await step(site);
      else if (!(await site.run(step))) t.fail(`setup: ${step}`, { output: site.output() });
    }
  }
  site.output();
  // Files of this machine stay untouched.
  t.ok(await site.run(line.replace(/ \/(?=tmp\/|var\/)/g, ` ${site.directory}/`)), line, { output: site.output() });
}

const entries = await allEntries(ROOT);
const lines = entries.flatMap(({ path, entry }) =>
  isLevel(entry) ? [] : (entry.examples ?? []).map((example) => [...path.slice(0, -1), example].join(' ')),
);
for (const [at, line] of lines.entries()) {
  t.test(line, async (t) => {
    const directory = join(top, String(at));
    mkdirSync(directory);
    process.chdir(directory);
    const site = openSite(directory, agents);
    await tryExample(t, site, line).finally(() => site.session.disconnect());
  });
}
