import { CibError } from '../../../cib/result/error.js';
import { justUndoneTrial, pendingTrial } from '../../../lib/clients/cib/trial.js';
import { nothing } from '../../grammar/argument.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { withCluster } from '../cib/shadow.js';

export const CONFIRM = command({
  name: 'confirm',
  previews: false,
  edits: () => false,
  summary: 'Confirm a `commit confirm`, so that it is not rolled back',
  grammar: nothing,
  async run(_, session) {
    const remark = await withCluster(session, async (client) => {
      if (client.backend !== 'live') throw new CibError('ENOTCONN', 'this command needs a running cluster');
      const pending = await pendingTrial(client);
      // In 0.5.0 an undo left the trial pending, so scripts confirm it afterwards.
      const undone = pending ? undefined : await justUndoneTrial(client);
      if (undone) return `nothing to confirm: commit ${undone} was undone`;
      await client.call({ operation: 'confirm', options: { withoutQuorum: session.options.force } });
      return pending ? `commit ${pending.revision} by ${pending.user} confirmed` : 'commit confirmed';
    });
    return remarks(remark);
  },
});
