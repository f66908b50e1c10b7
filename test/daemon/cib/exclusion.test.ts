import t, { type Test } from 'tap';
import { enforcingAgreements } from '../../../daemon/cib/exclusion.js';
import { readCompatibility } from '../../../lib/clients/cib/compatibility.js';
import { aloneMembership } from '../../../lib/clients/membership/alone.js';

const offer = (node: number, min: number, max = min) => ({ node, pid: 1, since: 0, min, max });
const problem = (node: string, versions: string) =>
  `Node ${node} cannot join: its protocol version is ${versions}, the cluster's is 3. Start it on the build that the other nodes run`;

function enforcing(t: Test) {
  const before = process.env['METRONOME_DIR'];
  process.env['METRONOME_DIR'] = t.testdir();
  t.teardown(() => {
    if (before === undefined) delete process.env['METRONOME_DIR'];
    else process.env['METRONOME_DIR'] = before;
  });
  const log: string[] = [];
  const enforce = enforcingAgreements(aloneMembership({ id: 2, name: 'me' }, 1), (level, text) => {
    log.push(`${level}: ${text}`);
  });
  return { log, agree: (...members: ReturnType<typeof offer>[]) => enforce({ version: 3, members }) };
}

t.test('an incompatible peer is reported until it rejoins on a compatible build', async (t) => {
  const { log, agree } = enforcing(t);
  agree(offer(2, 3), offer(5, 1, 2));
  t.same(log.splice(0), [`error: ${problem('5', '1-2')}`, 'info: Cluster protocol version is 3']);
  agree(offer(2, 3));
  t.same(readCompatibility(process.env), { version: 3, problems: [problem('5', '1-2')] });
  agree(offer(2, 3), offer(5, 2, 3));
  t.same(readCompatibility(process.env), { version: 3, problems: [] });
  t.same(log, []);
});

t.test('an incompatible node stops for good, and leaves the reason', async (t) => {
  const { log, agree } = enforcing(t);
  t.capture(process, 'exit', (status: unknown) => {
    throw new Error(`exit ${status}`);
  });
  t.throws(() => agree(offer(1, 3), offer(2, 4)), { message: 'exit 100' });
  t.same(log, [`crit: ${problem('me', '4')}`]);
  t.same(readCompatibility(process.env), { problems: [problem('me', '4')] });
});
