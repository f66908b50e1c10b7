/** `changed` for the commands that act through the attribute manager and the controller. */
import t from 'tap';
import { startLab } from '../../../harness/lab-shell.js';

const { sh } = await startLab(t, 1);
await sh('crm configure property stonith-enabled=false; crm -w configure primitive web ocf:pacemaker:Dummy');

t.test('each command, twice', async (t) => {
  for (const line of [
    'node status-attr node1 set a 1',
    'node status-attr node1 delete a',
    'resource failcount web set node1 2 monitor 10',
    'resource cleanup web',
    'resource meta web set priority 1',
    'node standby node1 reboot',
    'node online node1',
  ]) {
    for (const changed of [true, false])
      t.has(JSON.parse((await sh(`crm -w -o json ${line}`)).output), { changed, status: { code: 0 } }, line);
  }
});
