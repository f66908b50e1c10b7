/** A `--force` that a tool requires accepts nothing. */
import t from 'tap';
import { withCall } from '../../lib/clients/cib/forced.js';
import { type MakeContext, runCommand } from '../../lib/command/run.js';
import { cibadmin } from '../../tools/cibadmin/main.js';
import { cibWith } from '../harness/cib.js';
import { inWorld } from '../harness/invoke.js';

t.test('only a chosen --force, or the override, writes without quorum', async (t) => {
  const file = `${t.testdir({ 'cib.xml': cibWith({}) })}/cib.xml`;
  for (const [line, CIB_override, expected] of [
    ['--delete-all --xpath //tag --force', '', false],
    ['--delete-all --xpath //tag --force', 'no-quorum', true],
    ['--delete-all --xpath //tag --force --override no-quorum', '', true],
    ['--bump --force', '', true],
    ['--bump', '', false],
  ] as const) {
    let isAllowed = false;
    const live =
      (make: MakeContext): MakeContext =>
      (...args) => {
        const context = make(...args);
        const cib = async () => {
          const client = await context.cib();
          const call: typeof client.call = (request) => {
            isAllowed ||= request.options?.withoutQuorum === true;
            return client.call(request);
          };
          return withCall(client, call, { backend: 'live' });
        };
        return { ...context, cib };
      };
    await inWorld('cibadmin', { env: { CIB_file: file, CIB_override } }, (make, streams) =>
      runCommand(cibadmin, 'cibadmin', line.split(' '), live(make), streams),
    );
    t.equal(isAllowed, expected, `${CIB_override} ${line}`);
  }
});
