import { drawCase } from '../draw/case.js';
import { runCase } from './flows.js';
import { report, sizeOf } from './report.js';
import { Site } from './site.js';
import { Tally } from './tally.js';

export interface Findings {
  readonly tally: Tally;
  /** One line for each violated property. */
  readonly failures: readonly string[];
  readonly examples: readonly string[];
}

/** @param examples how many to give of each violated property; 0 stops at the first failure, and gives that */
export async function search(firstSeed: number, seeds: number, examples: number): Promise<Findings> {
  const site = new Site();
  const tally = new Tally();
  const failed = new Map<string, { seed: number; size: number }[]>();
  let seed = firstSeed;
  try {
    for (; seed < firstSeed + seeds && (examples > 0 || failed.size === 0); seed++) {
      const given = await drawCase(site, seed);
      const verdict = await runCase(site, given);
      tally.add(given.flow, verdict);
      for (const { property } of verdict.violations) {
        failed.set(property, [...(failed.get(property) ?? []), { seed, size: sizeOf(verdict) }]);
      }
    }
    const reports: string[] = [];
    for (const [property, cases] of failed) {
      for ({ seed } of cases.toSorted((a, b) => a.size - b.size).slice(0, examples || 1)) {
        const given = await drawCase(site, seed);
        reports.push(await report(site, seed, given, await runCase(site, given), property));
      }
    }
    const failures = [...failed].map(
      ([property, cases]) => `${property}: ${cases.length}, first SEED=${cases[0]?.seed}`,
    );
    return { tally, failures, examples: reports };
  } catch (cause) {
    throw new Error(`SEED=${seed} could not be run`, { cause });
  } finally {
    site.remove();
  }
}
