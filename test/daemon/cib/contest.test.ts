import t from 'tap';
import type { Reply } from '../../../daemon/cib/acknowledgements.js';
import { Contest } from '../../../daemon/cib/contest.js';
import type { Contested } from '../../../daemon/cib/ordering.js';

t.test('a waiting client learns that a fencing prolongs its wait', async (t) => {
  const cause = (awaitsFencing: boolean) =>
    ({ absent: ['n2'], isFenceable: true, awaitsFencing }) as unknown as Contested;
  const contest = new Contest(cause(false));
  t.match(contest.withhold([{ job: {} } as Reply]), [{ reason: /up to 5s/ }]);
  contest.object(cause(true));
  t.match(contest.tick(), [{ reason: /up to 89s/ }]);
  t.same(contest.tick(), []);
});
