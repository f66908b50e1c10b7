import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import t from 'tap';
import { Sandbox } from './sandbox.js';

/** Records its arguments, and leaves a process with the same ones. */
const CRM_MON = `[ -z "$DETACHED" ] || while :; do sleep 0.1; done
printf '%s\\n' "$@" > "$2.arguments"
DETACHED=1 "$0" "$@" > /dev/null 2>&1 &
echo $! > "$2"`;

t.test('ClusterMon runs one crm_mon', async (t) => {
  const sandbox = new Sandbox(t);
  sandbox.mock('crm_mon', CRM_MON);
  const pidfile = sandbox.path('pid');
  const htmlfile = sandbox.path('a page.html');
  const user = sandbox.run(['id', '-un'], {}).stdout.trim();
  const parameters = { pidfile, htmlfile, user, update: '30', extra_options: '-r --html-title="$(date) & *"' };
  const status = (action: string) => sandbox.agent('ClusterMon', action, parameters).status;
  t.teardown(() => void status('stop'));

  t.same(['monitor', 'start', 'monitor'].map(status), [7, 0, 0]);
  t.same(readFileSync(`${pidfile}.arguments`, 'utf8').split('\n'), [
    '-p',
    pidfile,
    '--daemonize',
    '--interval',
    '30s',
    '--output-as=html',
    '--output-to',
    htmlfile,
    '-r',
    '--html-title=$(date) & *',
    '',
  ]);
  const pid = readFileSync(pidfile, 'utf8');
  t.same([status('start'), readFileSync(pidfile, 'utf8')], [0, pid], 'a second start changes nothing');
  t.same(['stop', 'monitor', 'stop'].map(status), [0, 7, 0]);

  const other = spawn('cat');
  t.teardown(() => void other.stdin.end());
  sandbox.write('pid', `${other.pid}\n`);
  t.same(['monitor', 'stop'].map(status), [7, 0], 'a stale file');
  t.equal(readFileSync(`/proc/${other.pid}/cmdline`, 'utf8'), 'cat\0', 'the other process lives');

  sandbox.mock('crm_mon', 'exit 64');
  t.equal(status('start'), 1);
});
