import { CibError } from '../../../cib/result/error.js';
import { nothing } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { withCluster } from '../cib/shadow.js';

export const CONFIRM = command({
  name: 'confirm',
  edits: () => false,
  summary: 'Confirm a `commit confirm`, so that it is not rolled back',
  grammar: nothing,
  async run(_, session) {
    await withCluster(session, (client) => {
      if (client.backend !== 'live') throw new CibError('ENOTCONN', 'this command needs a running cluster');
      return client.call({ operation: 'confirm' });
    });
    return { messages: [{ level: 'info', text: 'commit confirmed' }] };
  },
});
