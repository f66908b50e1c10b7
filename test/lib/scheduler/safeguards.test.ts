/**
 * Pacemaker's cases test the scheduler without its safeguards, but a live cluster always runs with them. This runs the
 * cases both ways, and compares the differences with a golden file that gives a reason for each.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import type { Action } from '../../../cib/cluster/model/action.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import type { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { graphKey } from '../../../lib/scheduler/graph/key.js';
import { stallOf } from '../../../lib/scheduler/graph/stall.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { NEEDS_CASES, repository } from '../../harness/repository.js';
import { findSuite } from './cases.js';

const GOLDEN = join(repository(process.cwd()), 'test', 'golden', 'safeguards.txt');
/** For the cases that do not say when they were calculated. */
const DEFAULT_TIME_MS = Date.UTC(2026, 0, 1);
const TIMEOUT_MS = 300_000;

const suite = findSuite();
const skip = suite === undefined && NEEDS_CASES;
t.setTimeout(TIMEOUT_MS);

const nameOf = (action: Action): string => [graphKey(action), action.node?.name].filter(Boolean).join(' on ');

function transitionOf(cib: Element, safeguards: boolean) {
  const now = Number(cib.get('execution-date')) * 1000 || DEFAULT_TIME_MS;
  const cluster = schedule(cib, { now, sanitized: true, safeguards });
  const synapses = cluster.graph?.synapses ?? [];
  const inputs = new Map(synapses.map(({ action, inputs }) => [nameOf(action), inputs.map(nameOf)]));
  return { inputs, stalls: stallOf(cluster) !== undefined };
}

/** Actions that only one side has, and changed orderings between those that both have. */
function differences(without: ReadonlyMap<string, string[]>, withThem: ReadonlyMap<string, string[]>): string[] {
  const only = (sign: string, ours: typeof without, theirs: typeof without) =>
    [...ours].flatMap(([action, inputs]) => {
      const others = theirs.get(action);
      if (!others) return [`${sign} ${action}`];
      const extra = inputs.filter((input) => theirs.has(input) && !others.includes(input));
      return extra.length > 0 ? [`${sign} ${action} after ${extra.sort().join(', ')}`] : [];
    });
  return [...only('-', without, withThem).sort(), ...only('+', withThem, without).sort()];
}

t.test(
  'the safeguards change only what has been reviewed, and stall no transition',
  { timeout: TIMEOUT_MS, skip },
  async (t) => {
    if (!suite) return;
    const golden = readFileSync(GOLDEN, 'utf8');
    const reasons = new Map([...golden.matchAll(/^(\S+): (.+)$/gm)].map(([, name, reason]) => [name, reason]));
    const sections: string[] = [];
    for (const name of suite.names) {
      await setImmediate();
      const text = readFileSync(join(suite.folder, 'xml', `${name}.xml`), 'utf8');
      const { root } = await upgradeConfigured(parseXml(text), {});
      const without = transitionOf(root, false);
      const withThem = transitionOf(root, true);
      const lines = differences(without.inputs, withThem.inputs);
      if (lines.length === 0) continue;
      t.notOk(withThem.stalls && !without.stalls, `${name} can complete`);
      t.ok(reasons.has(name), `${name} has a reason`);
      sections.push(`${name}: ${reasons.get(name) ?? ''}\n${lines.map((line) => `  ${line}\n`).join('')}`);
    }
    if (process.env['UPDATE_GOLDEN']) writeFileSync(GOLDEN, sections.join('\n'));
    t.equal(sections.join('\n'), readFileSync(GOLDEN, 'utf8'));
  },
);
