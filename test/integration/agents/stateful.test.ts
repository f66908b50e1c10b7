import { join } from 'node:path';
import t from 'tap';
import { AGENTS, Sandbox } from './sandbox.js';

t.test('a probe of Stateful restores a promotion score that is missing', async (t) => {
  const sandbox = new Sandbox(t);
  const monitor = (role: string, interval: string, queryStatus: number): unknown[] => {
    sandbox.mock('crm_attribute', `case "$*" in *--query) exit ${queryStatus} ;; esac; exec updates "$@"`);
    const { status } = sandbox.run([join(AGENTS, 'ocf/metronome/Stateful'), 'monitor'], {
      OCF_RESKEY_CRM_meta_interval: interval,
      OCF_RESKEY_state: sandbox.write('state', role),
    });
    return [status, ...sandbox.calls('updates').map((words) => words.at(-1))];
  };
  sandbox.recorder('updates');
  t.same(monitor('promoted', '0', 105), [8, '10']);
  t.same(monitor('unpromoted', '0', 105), [0, '5']);
  t.same(monitor('', '0', 105), [7], 'stopped');
  t.same(monitor('promoted', '0', 0), [8], 'it has a score');
  t.same(monitor('promoted', '10000', 105), [8], 'a recurring monitor');
});
