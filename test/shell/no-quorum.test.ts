/** The override that the refusal of a partition without quorum names works for every way to write. */
import t from 'tap';
import { isChange } from '../../cib/operations/table.js';
import { CibError } from '../../cib/result/error.js';
import { withCall } from '../../lib/clients/cib/forced.js';
import { bench } from './harness.js';

t.test('--override no-quorum', async (t) => {
  for (const line of ['resource stop web', 'cib commit draft', 'configure confirm'])
    for (const option of ['', '--override no-quorum', '--force']) {
      const directory = t.testdir();
      const drafting = bench(directory);
      const client = await drafting.session.cib();
      t.ok(await drafting.run('cib new draft', 'resource stop web'), drafting.output());
      let isAllowed = false;
      const call: typeof client.call = async (request) => {
        if (request.operation === 'query') return client.call(request);
        // No commit is on trial.
        if (!isChange(request.operation) && request.operation !== 'confirm')
          return { version: (await client.call({ operation: 'query' })).version };
        isAllowed ||= request.options?.withoutQuorum === true;
        throw new CibError('no_quorum');
      };
      const cib = async () =>
        withCall(client, call, { backend: 'live', history: async () => [] } as Partial<typeof client>);
      const { run, output } = bench(directory, { outside: { cib } });
      await run(`${line} ${option}`);
      t.equal(isAllowed, option !== '', `${line} ${option}: ${output()}`);
    }
});
