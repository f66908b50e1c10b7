import { CibError } from '../../../cib/result/error.js';
import { pendingTrial } from '../../../lib/clients/cib/trial.js';
import { nothing } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { withCluster } from '../cib/shadow.js';

export const CONFIRM = command({
  name: 'confirm',
  summary: 'Confirm a `commit confirm`, so that it is not rolled back',
  effect: 'acknowledges',
  grammar: nothing,
  async run(_, session) {
    const trial = await withCluster(session, async (client) => {
      if (client.backend !== 'live') throw new CibError('ENOTCONN', 'this command needs a running cluster');
      const pending = await pendingTrial(client);
      await client.call({ operation: 'confirm', options: { withoutQuorum: session.options.force } });
      return pending;
    });
    return remarks(trial ? `commit ${trial.revision} by ${trial.user} confirmed` : 'commit confirmed');
  },
});
