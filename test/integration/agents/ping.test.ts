import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import t from 'tap';

const AGENT = fileURLToPath(new URL('../../../../../agents/pacemaker/ping', import.meta.url));

t.test('ping gets its timeout in seconds', async (t) => {
  const directory = t.testdir();
  for (const name of ['ping', 'attrd_updater'])
    writeFileSync(join(directory, name), '#!/bin/sh\necho "$@" >&2\n', { mode: 0o755 });
  const common = {
    PATH: `${directory}:${process.env['PATH']}`,
    HA_VARRUN: directory,
    OCF_RESKEY_host_list: '127.0.0.1',
  };
  for (const [timeout, seconds] of [
    ['', 2],
    ['0', 2],
    ['0.5', 0.5],
    ['5s', 5],
    ['2500ms', 3],
    ['1min', 60],
  ] as const) {
    const { stderr } = spawnSync(AGENT, ['start'], {
      env: { ...common, OCF_RESKEY_timeout: timeout },
      encoding: 'utf8',
    });
    t.match(stderr, `-W ${seconds} `, timeout);
  }
});

t.test("the operations that Pacemaker's agents advertise are supported", async (t) => {
  const directory = t.testdir();
  for (const name of ['ping', 'attrd_updater']) writeFileSync(join(directory, name), '#!/bin/sh\n', { mode: 0o755 });
  const env = { PATH: `${directory}:${process.env['PATH']}`, HA_VARRUN: directory, OCF_RESKEY_host_list: '127.0.0.1' };
  const operations = { ping: ['reload-agent'], attribute: ['reload', 'migrate_to', 'migrate_from'] };
  for (const [agent, actions] of Object.entries(operations)) {
    const run = (action: string) => spawnSync(join(AGENT, '..', agent), [action], { env, encoding: 'utf8' });
    for (const action of actions) {
      t.match(run('meta-data').stdout, `<action name="${action}" `);
      t.equal(run(action).status, 0, `${agent} ${action}`);
    }
  }
});
