/** The options of the corosync-* tools that control or follow an engine. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import t from 'tap';
import type { Command } from '../../../lib/command/command.js';
import { TOOLS } from '../../../tools/registry.js';
import { built, MAIN } from '../../harness/crm.js';
import { invoke } from '../../harness/invoke.js';
import { Processes } from '../daemon/membership/processes.js';

t.test('corosync tools', { timeout: 180_000 }, async (t) => {
  const engines = await Processes.start({ command: built('corosync'), token: 10_000, firstPort: 5721 });
  t.teardown(() => engines.close());
  const directory = t.testdir({
    keys: '# comment\n^exercise.missing\nexercise.a u8 1\r\nexercise.b str x\n^exercise.b\n',
  });
  const run = async (line: string, node = 1) => {
    const [name, ...args] = line.split(' ');
    return invoke((await TOOLS[`corosync-${name}`]?.()) as Command, args, { env: engines.environment(node) });
  };
  const start = (line: string) => {
    const child = spawn(process.execPath, [MAIN, ...`corosync-${line}`.split(' ')], { env: engines.environment(1) });
    t.teardown(() => child.kill());
    let output = '';
    child.stdout.on('data', (chunk) => {
      output += chunk;
    });
    const printed = (text: string) => engines.until(text, () => output.includes(text));
    return { stdin: child.stdin, exited: once(child, 'exit'), printed };
  };

  await t.test('cmapctl', async (t) => {
    const trackers = [start('cmapctl -t exercise.a'), start('cmapctl -T exercise.')];
    const tracked = (text: string) => Promise.all(trackers.map(({ printed }) => printed(text)));
    await tracked('to finish');
    t.match(await run(`cmapctl -p ${directory}/keys`), { code: 0, stderr: /Can't delete key exercise.missing/ });
    t.equal((await run('cmapctl exercise.')).stdout, 'exercise.a (u8) = 1\n');
    await tracked('create> exercise.a (u8) = 1');
    const setter = start('cmapctl -s exercise.a bin -');
    setter.stdin.end(Buffer.of(255, 0));
    await tracked('modify> exercise.a (bin)');
    t.equal((await run('cmapctl -b exercise.')).stdout, 'exercise.a (bin) = \\xFF\\x00\n');
    await run('cmapctl -d exercise.a');
    await tracked('delete> exercise.a');
    for (const { stdin, exited } of trackers) {
      stdin.write('q\n');
      t.same(await exited, [0, null]);
    }
    t.match(await run('cmapctl -C all'), { code: 0 });
    t.equal((await run('cmapctl stats.')).stdout, '', 'clearing statistics adds no key');
    t.match(await run('cmapctl -d runtime.config.totem.token'), { code: 1, stderr: /read-only/ });
  });

  await t.test('cpgtool lists each group once', async (t) => {
    for (const node of [1, 2]) {
      const membership = await engines.connect(node);
      for (const group of ['a', 'b'])
        await new Promise((changed) => void membership.join(group, { changed, received() {} }));
    }
    t.same((await run('cpgtool', 2)).stdout.match(/^[ab]$/gm), ['a', 'b']);
  });

  await t.test('keygen', async (t) => {
    await run(`keygen -l -k ${directory}/key`);
    t.equal(statSync(`${directory}/key`).size, 256);
    t.match((await run(`keygen -k ${directory}/key -r ${directory}/missing`)).stderr, /missing: No such file/);
  });

  await t.test('cfgtool and quorumtool', async (t) => {
    const monitor = start('quorumtool -m');
    await monitor.printed('Nodes:            3');
    t.match(await run('cfgtool -L -r'), { code: 0, stdout: /^$/ });
    t.match(await run('quorumtool -f -s'), { code: 0, stdout: /Total votes: +3/ });
    t.match(await run('quorumtool -v 2 -n 2'), { code: 1, stderr: /set quorum_votes/ });
    const file = `${engines.directory}/corosync.conf`;
    writeFileSync(file, readFileSync(file, 'utf8').replace('name: node2', '$&\n quorum_votes: 2'));
    await run('cfgtool -R');
    await monitor.printed('Total votes:      4');
    t.match((await run(`cfgtool -k ${2 ** 32 + 3}`)).stderr, /invalid number/);
    t.match(await run('cfgtool -k 3'), { code: 0 });
    await monitor.printed('Nodes:            2');
    await (await engines.connect(2)).vetoShutdown?.();
    t.match(await run('cfgtool -H', 2), { code: 1, stderr: /Pacemaker is running/ });
    t.match(await run('cfgtool -H --force', 2), { code: 0 });
    await monitor.printed('Nodes:            1');
    t.equal((await run('quorumtool -s')).code, 2);
    t.equal((await run('quorumtool -l')).code, 0, 'listing needs no quorum');
  });
});
