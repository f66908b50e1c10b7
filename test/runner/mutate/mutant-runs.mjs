// @ts-check
/** Runs the tests that reach one mutant, until one of them fails. */
import { writeFileSync } from 'node:fs';
import { batchesOf } from '../schedule.mjs';
import { nameOf } from '../selection.mjs';
import { runBatch } from './batch.mjs';
import { withMutant } from './sites.mjs';

/**
 * @typedef {import('./reach.mjs').Test} Test
 * @typedef {import('./sites.mjs').Mutant} Mutant
 * @typedef {{ verdict: 'killed' | 'timeout' | 'survived' | 'unreached', detail: string }} Outcome
 */

const TIMEOUT_FACTOR = 4;
const TIMEOUT_MARGIN_SECONDS = 20;
/** Added to each file's time, for loading it. */
const LOAD_SECONDS = 0.2;
/** How many times likelier a test is to kill a mutant for each directory that their paths share. */
const NEARNESS_WEIGHT = 5;

/**
 * Lower for a cheap test near the mutant.
 * @param {Test} test
 * @param {Mutant} mutant
 */
function rank({ file, cpuSeconds }, { module }) {
  const source = module.source.replace(/\.ts$/, '').split('/');
  const name = nameOf(file).replace(/^integration\//, '');
  const differsAt = name.split('/').findIndex((part, index) => part !== source[index]);
  // The simulations have the strictest oracles for the daemons.
  const shared = name.startsWith('simulator/') && source[0] === 'daemon' ? 2 : differsAt;
  return (cpuSeconds + LOAD_SECONDS) / NEARNESS_WEIGHT ** (shared < 0 ? source.length : shared);
}

export class MutantRuns {
  #tests;
  #budgetSeconds;
  /** Batches that have passed without a mutant. @type {Set<string>} */
  #sound = new Set();

  /**
   * @param {readonly Test[]} tests
   * @param {number} budgetSeconds the measured CPU time of one mutant's tests, at most
   */
  constructor(tests, budgetSeconds) {
    this.#tests = new Map(tests.map((test) => [test.file, test]));
    this.#budgetSeconds = budgetSeconds;
  }

  /**
   * @param {Mutant} mutant
   * @returns {Promise<Outcome>}
   */
  async run(mutant) {
    const reaching = [...this.#tests.values()].filter(({ reached }) => reached.has(mutant.id));
    if (reaching.length === 0) return { verdict: 'unreached', detail: '' };
    const files = this.#withinBudget(reaching.sort((a, b) => rank(a, mutant) - rank(b, mutant)));
    for (const batch of batchesOf(files).sort(([a = ''], [b = '']) => files.indexOf(a) - files.indexOf(b))) {
      const { begun, failure } = await this.#runMutated(batch, mutant);
      if (!failure) continue;
      if (!(await this.#passesWithoutMutant(begun))) return this.run(mutant);
      const killer = nameOf(begun.at(-1) ?? '');
      if (failure === 'timeout') return { verdict: 'timeout', detail: killer };
      return { verdict: 'killed', detail: `${killer}: ${failure}` };
    }
    return { verdict: 'survived', detail: `ran ${files.length} of the ${reaching.length} test files that reach it` };
  }

  /** @param {readonly Test[]} tests */
  #withinBudget(tests) {
    let spent = 0;
    return tests.flatMap(({ file, cpuSeconds }) => {
      if (spent > 0 && spent + cpuSeconds > this.#budgetSeconds) return [];
      spent += cpuSeconds + LOAD_SECONDS;
      return [file];
    });
  }

  /**
   * A busy machine can also cause a timeout, so only a second one counts.
   * @param {readonly string[]} files
   * @param {Mutant} mutant
   */
  async #runMutated(files, mutant) {
    writeFileSync(mutant.module.path, withMutant(mutant));
    let result = await this.#runBatch(files);
    if (result.failure === 'timeout') result = await this.#runBatch(files);
    writeFileSync(mutant.module.path, mutant.module.text);
    return result;
  }

  /** @param {readonly string[]} files */
  #runBatch(files) {
    /** @param {string} file */
    const timeoutSeconds = (file) => TIMEOUT_FACTOR * (this.#tests.get(file)?.seconds ?? 0) + TIMEOUT_MARGIN_SECONDS;
    return runBatch(files, { bails: true, timeoutSeconds });
  }

  /**
   * A test that fails anyway kills nothing, and is not run again.
   * @param {readonly string[]} files
   */
  async #passesWithoutMutant(files) {
    if (this.#sound.has(files.join())) return true;
    const { begun, failure } = await this.#runBatch(files);
    if (failure) {
      console.error(`Leaving out ${nameOf(begun.at(-1) ?? '')}, which fails without a mutant: ${failure}`);
      this.#tests.delete(begun.at(-1) ?? '');
      return false;
    }
    for (const index of files.keys()) this.#sound.add(files.slice(0, index + 1).join());
    return true;
  }
}
