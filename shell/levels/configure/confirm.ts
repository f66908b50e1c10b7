/** The commands that end a trial. */

import { CibError } from '../../../cib/result/error.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { confirmTrial, pendingTrial, pendingTrialContent } from '../../../lib/clients/cib/trial.js';
import { withClient } from '../../../lib/clients/with-client.js';
import { EXIT_FAILED_CHANGE } from '../../change/options.js';
import { changed } from '../../change/steps.js';
import { optional, word } from '../../grammar/argument.js';
import type { Expectation } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { withCluster } from '../cib/shadow.js';

const TRIAL: Expectation = {
  title: '<revision>',
  async find({ session }) {
    const trial = await withCluster(session, pendingTrial);
    return trial ? [{ text: trial.revision, about: `on trial, by ${trial.user}` }] : [];
  },
};

function requireCluster({ backend }: CibClient): void {
  if (backend !== 'live') throw new CibError('ENOTCONN', 'this command needs a running cluster');
}

export const CONFIRM = command({
  name: 'confirm',
  later: true,
  summary: 'Confirm a `commit confirm`, so that it is not rolled back',
  help: 'With a revision, it confirms only that commit. A commit that was made with --rollback-on-failure needs its revision, so that no other job confirms it by accident.',
  effect: 'acknowledges',
  grammar: optional(word(TRIAL)),
  async run(revision, session) {
    const trial = await withCluster(session, async (client) => {
      requireCluster(client);
      const pending = await pendingTrial(client);
      if (revision !== undefined) await confirmTrial(client, revision);
      else await client.call({ operation: 'confirm' });
      return pending;
    });
    return remarks(trial ? `commit ${trial.revision} by ${trial.user} confirmed` : 'commit confirmed');
  },
});

export const ROLLBACK = command({
  name: 'rollback',
  later: true,
  summary: 'Roll back a `commit confirm` now',
  help: 'Reverts the commit that awaits confirmation, and ends its trial. With a revision, it rolls back only that commit. Later changes stay: if a later constraint names a resource that the commit created, both are kept, whereas the timer would delete both. A resource that it removes is stopped first; if that fails, the rollback is recorded as failed. It is refused while edits are staged: `refresh` discards those. To revert a confirmed change, use `cib undo`.',
  effect: 'operates',
  skill: 'administrator',
  grammar: optional(word(TRIAL)),
  async run(revision, session) {
    if (session.openWorkspace?.isChanged)
      throw new CibError('EBUSY', 'edits are staged, and `rollback` reverts only a commit: `refresh` discards them');
    if (session.env['CIB_shadow'])
      throw new CibError('EINVAL', 'a shadow copy is in use, and `rollback` acts on the cluster: run `cib use live`');
    try {
      return await withClient(session.openCib(session.env, { warnsOfTrials: false }), (client) =>
        rollBackPending(session, client, revision),
      );
    } finally {
      session.dropWorkspace();
    }
  },
});

async function rollBackPending(session: Session, client: CibClient, revision: string | undefined) {
  requireCluster(client);
  const trial = await pendingTrialContent(client);
  if (!trial || (revision ?? trial.revision) !== trial.revision) {
    const problem = revision === undefined ? 'no change is' : `commit ${revision} is not`;
    throw new CibError('ENXIO', `${problem} awaiting confirmation; \`cib undo\` reverts a confirmed change`);
  }
  const [{ rollBackNow }, { trialLines }, { followerContext }] = await Promise.all([
    import('../../../lib/outcome/abandoned-lease.js'),
    import('../../../lib/outcome/outcome.js'),
    import('../../change/reporting.js'),
  ]);
  const subject = `commit ${trial.revision} by ${trial.user}`;
  const end = await rollBackNow(client, trial, await followerContext(session, { client }));
  session.change.add(changed());
  if (!end) return remarks(`the cluster is rolling back ${subject}`);
  const [heading = '', ...details] = trialLines(end).map((line) => session.mask.hide(line));
  if (end.state !== 'rolled-back')
    throw new CibError('EBUSY', `cannot roll back ${subject}, which stays in effect`, {}, details);
  const result = remarks([`${subject}: ${heading}`, ...details].join('\n'));
  return end.recovered === false ? { ...result, status: EXIT_FAILED_CHANGE } : result;
}
