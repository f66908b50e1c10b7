import t from 'tap';
import { fc } from '../../harness/property.js';
import { openCluster } from './cluster.js';
import { linesOf, tableCommands } from './commands.js';
import { meaningOf } from './meaning.js';
import { SpellingLaw } from './spelling.js';
import { SPELLINGS, type Spelling } from './spellings.js';

const { seed = 0 } = fc.readConfigureGlobal();
const ALL = Object.keys(SPELLINGS) as Spelling[];

const { cib, run } = await openCluster(t.testdir());
const law = new SpellingLaw(cib, run);

t.test('the scheduler reads every spelling alike', async (t) => {
  const plain = await meaningOf(cib);
  for (const spelling of ALL) {
    t.not(law.cibIn(spelling), cib, spelling);
    t.strictSame(await meaningOf(law.cibIn(spelling)), plain, spelling);
  }
});

t.test('lines that a quick run does not draw', async (t) => {
  for (const [line, spelling] of [
    ['crm configure modgroup web add ipmi', 'a shared pair'],
    ['crm_resource --get-parameter promoted-max --meta --resource db', 'a former name'],
    ['crm_resource --get-parameter promoted-max --meta --resource db-clone', 'a former name'],
  ] as const)
    t.strictSame(await law.violations(line, await run(line, cib), spelling), [], line);
});

t.test(`spelling does not matter (SEED=${seed})`, async (t) => {
  let turn = seed;
  for (const command of await tableCommands()) {
    const violations: string[] = [];
    let hasAnswered = false;
    for (const line of linesOf(command, seed)) {
      const plain = await run(line, cib);
      hasAnswered ||= plain.code === 0 || plain.stderr === '';
      // A quick run takes the spellings in turn, so that a command with several lines meets them all.
      for (const spelling of process.env['METRONOME_LONG'] ? ALL : [ALL[turn++ % ALL.length] as Spelling]) {
        const found = await law.violations(line, plain, spelling);
        violations.push(...found.slice(0, 3).map((text) => `${line}, with ${spelling}: ${text}`));
      }
    }
    t.ok(hasAnswered || process.env['METRONOME_LONG'], `${command.name} has a line that succeeds; see vocabulary.ts`);
    t.strictSame(violations, [], command.name);
  }
});
