import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import t from 'tap';
import { connectFencer } from '../../../../lib/clients/fencer/live.js';
import { startTimeOf } from '../../../../lib/os/processes/process.js';
import { built } from '../../../harness/crm.js';
import { eventually } from '../../../harness/eventually.js';

/** It waits for its device until the directory is removed. */
const AGENT = `#!/bin/sh
cd "\${0%/*}"
wait_for_device() { echo $$ >new; mv new pid; while [ -e pid ]; do sleep 0.1; done; }
case $(cat) in
*action=metadata*) echo '<resource-agent><actions><action name="on"/><action name="off"/></actions></resource-agent>' ;;
*action=off*) [ -e remapped ] || wait_for_device ;;
*) wait_for_device ;;
esac
`;

for (const [action, signal, survives] of [
  ['off', 'SIGKILL', false],
  ['off', 'SIGTERM', false],
  ['on', 'SIGKILL', false],
  ['reboot', 'SIGKILL', true],
] as const)
  t.test(
    `the last agent of '${action}' ${survives ? 'continues' : 'ends'} after a ${signal} of its fencer`,
    async (t) => {
      const directory = mkdtempSync(join(tmpdir(), 'orphans-'));
      t.teardown(() => rmSync(directory, { recursive: true, force: true, maxRetries: 5 }));
      writeFileSync(join(directory, 'fence_slow'), AGENT, { mode: 0o755 });
      const env = { PATH: process.env['PATH'], METRONOME_DIR: directory, METRONOME_FENCE_AGENTS: directory };
      const launch = async () => {
        const [program, ...args] = built('pacemaker-fenced');
        const daemon = spawn(program, [...args, '--stand-alone'], { env, stdio: 'ignore' });
        t.teardown(() => daemon.kill('SIGKILL'));
        await eventually('the fencer listens', async () => {
          const client = await connectFencer(env, 'test').catch(() => undefined);
          client?.close();
          return client !== undefined;
        });
        return daemon;
      };
      const daemon = await launch();
      const fencer = await connectFencer(env, 'test');
      await fencer.register({ id: 'slow', agent: 'fence_slow', parameters: { pcmk_host_list: 'victim' } });
      if (action === 'reboot') {
        // With two devices in a level, a reboot ends with their `on`.
        writeFileSync(join(directory, 'remapped'), '');
        await fencer.register({ id: 'other', agent: 'fence_slow', parameters: { pcmk_host_list: 'victim' } });
        await fencer.registerLevel({ target: { kind: 'name', name: 'victim' }, index: 1, devices: ['slow', 'other'] });
      }
      fencer.fence({ target: 'victim', action, timeout: 600_000 }).catch(() => {});
      await eventually('the agent runs', () => existsSync(join(directory, 'pid')));
      // A reply shows that the fencer has recorded the agent's process.
      await fencer.devices();
      await Promise.all([once(daemon, 'exit'), daemon.kill(signal)]);
      if (signal === 'SIGKILL') await launch();
      const isRunning = () => startTimeOf(readFileSync(join(directory, 'pid'), 'utf8').trim()) !== undefined;
      await t.resolves(eventually('the agent is in the expected state', () => isRunning() === survives));
    },
  );
