import { CibError } from '../../../cib/result/error.js';
import { word } from '../../grammar/argument.js';
import { foreign } from '../../grammar/expectation.js';
import { splitWhole } from '../../grammar/verbatim.js';
import { command } from '../../level.js';

export const WATCH = command({
  name: 'watch',
  later: true,
  summary: 'Redraw the output of a command when the cluster changes',
  help:
    'Runs at any level, until q or Ctrl-C is pressed. The command must be one that only reports, and may be followed ' +
    'by `| PROGRAM`. On a file or shadow copy it runs every two seconds.\n\n' +
    'The arrows, Page Up, Page Down, Home and End scroll. `/` searches, and n and N go to the next and previous match.',
  examples: ['watch status', 'watch resource why vip', 'watch status | grep Stopped'],
  effect: 'session',
  grammar: word(foreign('<command>')),
  raw: true,
  split: splitWhole,
  everywhere: true,
  async run(line, session) {
    if (!session.audience.isOnTerminal) throw new CibError('ENOTSUP', 'this command needs a terminal');
    await (await import('../../terminal/watch.js')).watch(session, line);
  },
});
