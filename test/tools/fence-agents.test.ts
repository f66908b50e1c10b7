import { chmodSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { parseXml } from '../../cib/xml/parse.js';
import { traitsOf } from '../../lib/fencing/device.js';
import { fenceLab } from '../../tools/fence_lab.js';
import { fenceLegacy } from '../../tools/fence_legacy.js';
import { fenceWatchdog } from '../../tools/fence_watchdog.js';
import { invoke } from '../harness/invoke.js';

t.test('the fencer can parse the metadata of the built-in agents', async (t) => {
  for (const agent of [fenceLab, fenceLegacy, fenceWatchdog]) {
    const { code, stdout } = await invoke(agent, ['-o', 'metadata']);
    t.equal(code, 0);
    t.match(traitsOf(parseXml(stdout)), { actions: /off/, targetParameter: /plug|port/, unfences: false }, agent.name);
  }
});

t.test('only the cluster can initiate watchdog fencing', async (t) => {
  t.match(await invoke(fenceWatchdog, [], { stdin: 'action=off\nnodename=node1\n' }), {
    code: 1,
    stderr: /only by the cluster/,
  });
});

t.test("cluster-glue's stonith gets the plugin's parameters by its environment", async (t) => {
  const stonith = join(t.testdir(), 'stonith');
  writeFileSync(stonith, '#!/bin/sh\necho "$@ hostlist=$hostlist"\n[ "$hostlist" ]\n');
  chmodSync(stonith, 0o755);
  const run = (...lines: string[]) =>
    invoke(fenceLegacy, [], { stdin: [`stonith=${stonith}`, ...lines, ''].join('\n') });
  const rows: [lines: string[], code: number, stdout: string][] = [
    [
      ['plugin=external/ssh', 'hostlist=n1', 'action=reboot', 'nodename=n1'],
      0,
      '-t external/ssh -E -T reset n1 hostlist=n1\n',
    ],
    [['plugin=external/ssh', 'hostlist=n1', 'action=list'], 0, '-t external/ssh -E -l hostlist=n1\n'],
    [['plugin=external/ssh', 'action=monitor'], 1, '-t external/ssh -E -S hostlist=\n'],
    [['plugin=x', 'hostlist=n1', 'nodename=n1', 'passwd=', 'action=status'], 0, '-t x -E -S hostlist=n1\n'],
    [['action=off', 'nodename=n1'], 1, ''],
  ];
  for (const [lines, code, stdout] of rows) t.match(await run(...lines), { code, stdout }, lines.join(' '));
});

t.test('a plugin stays in the process group of fence_legacy, which the fencer kills at a timeout', async (t) => {
  const stonith = join(t.testdir(), 'stonith');
  writeFileSync(stonith, '#!/bin/sh\nread -r stat </proc/$$/stat\necho "$stat"\n', { mode: 0o755 });
  const groupOf = (stat: string) => stat.replace(/.*\) /, '').split(' ')[2];
  const { stdout } = await invoke(fenceLegacy, [], { stdin: `stonith=${stonith}\nplugin=x\nnodename=n1\n` });
  t.equal(groupOf(stdout), groupOf(readFileSync('/proc/self/stat', 'utf8')));
});
