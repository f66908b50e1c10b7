/** The program that test/system/machine-code.test.ts compiles: `cases`, or `seeds FIRST COUNT`. It prints each result. */
import { comparable, expected, findSuite, OUTPUTS, produced } from '../lib/scheduler/cases.js';
import { Run } from '../simulator/stack/run.js';

async function runCases(): Promise<void> {
  const suite = findSuite();
  if (!suite) throw new Error("Pacemaker's scheduler cases are missing");
  for (const name of suite.names) {
    const got = await produced(suite, name);
    const isRight = OUTPUTS.every(
      (output) => comparable(output, got[output]).join('\n') === expected(suite, name, output).join('\n'),
    );
    console.log(`${isRight ? 'passed' : 'failed'} ${name}`);
  }
}

async function runSeeds(first: number, count: number): Promise<void> {
  for (let seed = first; seed < first + count; seed++) {
    await new Run(seed).play();
    console.log(`passed ${seed}`);
  }
}

const [kind, first, count] = process.argv.slice(2);
await (kind === 'cases' ? runCases() : runSeeds(Number(first), Number(count)));
