/** The visible questions of a single command. */
import { CLUSTER } from '../../../../shell/levels/cluster.js';
import { ctrl, ENTER, scene } from './person.js';

const QUESTION = '(y/n)? ';
/** It asks whether to start a member too, and starts the group after either answer. */
const START = ['resource', 'start', 'g'];

scene('Ctrl-C ends the command, also if it would go on after a no', async (t, person) => {
  for (const args of [START, ['configure', 'primitive', 'new', 'ocf:missing:Agent']]) {
    const terminal = person.start({ args });
    await terminal.shows(QUESTION);
    terminal.type(ctrl('c'));
    t.equal(await terminal.ended, 1);
    t.match(terminal.everything, /\^C\nERROR: .*Interrupted$/);
    t.equal(person.saved, CLUSTER);
  }
});

scene('other text repeats the question, and Ctrl-D answers no', async (t, person) => {
  const terminal = person.start({ args: START });
  await terminal.shows(QUESTION);
  await terminal.dialogue([`é${ENTER}`, /é\n.*\(y\/n\)\? $/]);
  terminal.type(ctrl('d'));
  t.equal(await terminal.ended, 0);
  t.match(person.saved, 'value="Started"');
  t.match(person.saved, 'value="Stopped"');
});

scene('Backspace removes a whole character', async (t, person) => {
  const terminal = person.start({ args: START });
  await terminal.shows(QUESTION);
  terminal.type(`é\u007fy${ENTER}`);
  t.equal(await terminal.ended, 0);
  t.notMatch(person.saved, 'value="Stopped"');
});
