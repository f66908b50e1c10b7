/** The verdict on the start of a stopped cluster. */
import t from 'tap';
import { startLab } from '../../../harness/lab-shell.js';

const { sh } = await startLab(t, 2);
const RESTART = 'crm cluster stop --all; crm --follow cluster start --all';

t.test('every enabled service has to start', async (t) => {
  const setUp = 'crm configure property fencing-enabled=false; crm -w configure primitive a ocf:metronome:Dummy';
  t.match(await sh(`${setUp}; ${RESTART}`), { status: 0, output: /went as planned/ });
  t.match(await sh(`crm configure location net a rule -inf: not_defined net; ${RESTART}`), {
    status: 3,
    output: /not running: a /,
  });
});

t.test('a fencing before the stop is not reported', async (t) => {
  const fence = `crm configure delete net; crm configure primitive power stonith:fence_lab
    crm -w configure property fencing-enabled=true fencing-race-delay=0; crm --force --follow node fence node2
    until crm status | grep -q 'Online:.*node2'; do sleep 0.2; done; crm_resource --wait`;
  t.match(await sh(fence), { status: 0 });
  const { status, output } = await sh(RESTART);
  t.equal(status, 0, output);
  t.notMatch(output, /fenced/);
});
