import t from 'tap';
import { resetHost } from '../../../lib/os/processes/reset.js';

function callsFor(action: string): string[] {
  const calls: string[] = [];
  const sysrq = (key: string) => {
    calls.push(key);
    throw new Error('EROFS');
  };
  const libc = { sync: () => calls.push('sync'), reboot: (command: number) => calls.push(command.toString(16)) };
  resetHost(action, { sysrq, libc }, () => {});
  return calls;
}

t.test('reboot(2) follows a SysRq that fails, and a sync comes first', async (t) => {
  t.same(callsFor('sync-crash'), ['sync', 'c', '1234567']);
  t.same(callsFor('off'), ['o', '4321fedc']);
  t.same(callsFor('unknown'), ['b', '1234567']);
});
