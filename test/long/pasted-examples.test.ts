/** The tutorials work when they are pasted: each page runs as one script, and only its own commands wait. */
import t from 'tap';
import { outputPattern } from '../harness/examples.js';
import { maskOf, missingProgram, shellCommands, startTutorialLab, TUTORIALS } from '../integration/docs/tutorials.js';

const SEPARATOR = 'end of example';

for (const page of TUTORIALS)
  t.test(page, { skip: missingProgram(page) }, async (t) => {
    const mask = maskOf(page);
    const { sh } = await startTutorialLab(t);
    const examples = shellCommands(page);
    const script = examples.map(({ command }) => `${command}\necho ${SEPARATOR}\n`).join('');
    const outputs = (await sh(`set +e\n${script}`)).output.split(`${SEPARATOR}\n`);
    for (const [at, example] of examples.entries())
      t.match(mask(outputs[at] ?? ''), outputPattern(example, mask), example.command);
  });
