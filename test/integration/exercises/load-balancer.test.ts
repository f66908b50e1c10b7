/** The options of `ipvsadm` and `ldirectord`, on fakes of the kernel's tools. */

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import t, { type Test } from 'tap';
import { ipvsadm } from '../../../tools/ipvsadm/main.js';
import { ldirectord } from '../../../tools/ldirectord.js';
import { Recorder } from '../../daemon/director/recorder.js';
import { MAIN } from '../../harness/crm.js';
import { invoke } from '../../harness/invoke.js';

/** Logs scripts, and lists the chains that they have left, with their comments and counters. */
const NFT = String.raw`#!/bin/sh
[ "$1" = -f ] && exec cat >> "$LOG"
awk '/^delete chain/ { delete rules[$5] }
  /^add rule.* comment / { rules[$5] = $0; packets[$5] = 123456789 }
  /^reset counter/ { packets[$5] = 0 }
  END { for (name in rules)
    printf "\tcounter %s {\n\t\tpackets %d bytes 0\n\tchain %s {\n%s\n", name, packets[name], name, rules[name] }' "$LOG"
`;

const IPVSADM = `#!/bin/sh
echo "$*" > "$LOG"
[ "$1" != -S ] || printf '%s\\n' '-A -f 1 -s rr' '-A -f 2 -s rr'
`;

function fakeHost(t: Test, programs: Readonly<Record<string, string>>) {
  const directory = t.testdir({ ...programs, log: '' });
  for (const name of Object.keys(programs)) chmodSync(`${directory}/${name}`, 0o755);
  const env = { PATH: `${directory}:/usr/bin:/bin`, LOG: `${directory}/log` };
  return { log: env.LOG, run: (line: string, stdin = '') => invoke(ipvsadm, line.split(' '), { env, stdin }) };
}

const IPVS_ONLY = [
  '-L -c',
  '-L --persistent-conn',
  '-L --tun-info',
  '-L --timeout',
  '-L --daemon',
  '--set 1 2 3',
  '--start-daemon master --syncid 1 --sync-maxlen 900',
  '--start-daemon backup --mcast-interface lo --mcast-group 224.0.0.81 --mcast-port 8848 --mcast-ttl 1',
  '--stop-daemon master',
  '-A -f 1 --pe sip',
];

t.test('ipvsadm on nftables', async (t) => {
  const { run } = fakeHost(t, { nft: NFT, ipvsadm: '#!/bin/sh\nexit 2\n' });
  const web = '-t 127.0.0.9:80';
  // Real servers are local, so that IP forwarding is not enabled.
  const server = `${web} -r 127.0.0.2:80`;
  for (const line of [
    `-A ${web} -s rr`,
    `-E ${web} -s sh -p 5 -M 255.255.255.0 -b sh-port`,
    '-A -u 127.0.0.9:53 -s rr -o',
    '-A --sctp-service 127.0.0.9:90 -s rr',
    '-A -f 7 -6 -s rr',
    `-a ${server} -g -w 1`,
    `-e ${server} -i -w 2`,
    `-e ${server} -m -w 3 -x 9 -y 4`,
  ]) {
    await run(line);
    t.match((await run('-S -n')).stdout, `${line.replace('-E', '-A').replace('-e', '-a')}\n`, line);
  }
  const saved = (await run('-S')).stdout;
  const listings = {
    '-L --sort': /TCP.*UDP.*SCTP.*FWM/s,
    '-L --nosort --thresholds': /127.0.0.2:80 +9 +4 /,
    '-L --stats': /:80 +123456K/,
    '-L --stats -X': /:80 +123456789/,
    '-L --rate': /CPS.*:80 +0 /s,
    '-v': /\d\.\d/,
  };
  for (const [line, expected] of Object.entries(listings)) t.match((await run(line)).stdout, expected, line);
  for (const line of IPVS_ONLY) t.match(await run(line), { code: 2, stderr: /requires IPVS/ }, line);
  for (const line of [
    `-D ${server}`,
    `-C ${web}`,
    '-L -C',
    `-S -D ${web}`,
    '-A -f 4294967296',
    `-a ${web} -r [::1] -m`,
  ]) {
    t.equal((await run(line)).code, 2, line);
    t.equal((await run('-S')).stdout, saved, 'the table is unchanged');
  }
  await run('-Z');
  t.notMatch((await run('-L --stats')).stdout, /123456/);
  await run(`-d ${server}`);
  await run('-D -f 7 -6');
  t.notMatch((await run('-S')).stdout, /-r |-f /);
  await run('-C');
  t.equal((await run('-S')).stdout, '');
  await run('-R', saved);
  t.equal((await run('-S')).stdout, saved);
  t.match(await run('-A -f 8 -b a"b'), { code: 2, stderr: /invalid scheduler flags/ });
});

t.test("ipvsadm on IPVS calls the distribution's", async (t) => {
  const { run, log } = fakeHost(t, { ipvsadm: IPVSADM });
  const tunnel = '-a -f 1 -r 127.0.0.2 -i --tun-type gue --tun-port 6080';
  for (const line of [...IPVS_ONLY, ...['nocsum', 'csum', 'remcsum'].map((mode) => `${tunnel} --tun-${mode}`)]) {
    await run(line);
    t.equal(readFileSync(log, 'utf8'), `${line}\n`, line);
  }
  t.same((await run('-L -f 2 --output-as xml')).stdout.match(/address="\d"/g), ['address="2"']);
});

t.test('ldirectord --debug logs to standard output, and cleans up at a signal', async (t) => {
  const directory = t.testdir({ 'exercise.cf': 'virtual=7\n real=127.0.0.2 gate\n' });
  const kernel = new Recorder();
  await kernel.install(directory);
  const env = { ...process.env, PATH: `${directory}:${process.env['PATH']}` };
  const child = spawn(process.execPath, [MAIN, 'ldirectord', '-d', `${directory}/exercise.cf`, 'start'], { env });
  const exited = once(child, 'exit');
  for await (const line of createInterface(child.stdout)) if (line.includes('Added real server')) child.kill();
  t.same(await exited, [0, null]);
  t.same(kernel.commands, ['-A -f 7 -s wrr', '-a -f 7 -r 127.0.0.2:0 -g -w 1', '-D -f 7']);
  t.match((await invoke(ldirectord, ['-v'])).stdout, /\d\.\d/);
});

t.test('ldirectord runs fallback commands through the shell', async (t) => {
  const directory = t.testdir({
    hook: 'echo "$1" >&2; exit 1',
    'exercise.cf': `virtual=7
 real=127.0.0.2 gate
 checktype=external
 fallbackcommand=sh hook 'two words'
`,
  });
  await new Recorder().install(directory);
  const env = { ...process.env, PATH: `${directory}:${process.env['PATH']}` };
  const child = spawn(process.execPath, [MAIN, 'ldirectord', '-d', 'exercise.cf', 'start'], { env, cwd: directory });
  const failures: string[] = [];
  for await (const line of createInterface(child.stdout)) {
    const [failure] = /\w+ 7 fwm failed.*/.exec(line) ?? [];
    if (failure && failures.push(failure) === 2) child.kill();
  }
  t.same(failures, ['start 7 fwm failed: two words', 'stop 7 fwm failed: two words']);
});

t.test('ldirectord runs its queued fallback commands in order before it exits', async (t) => {
  const directory = t.testdir({
    // The start blocks until the daemon shuts down, so the stop is still queued then.
    hook: '[ "$1" = stop ] || cat gate; echo "$1" >> calls',
    calls: '',
    'exercise.cf': 'virtual=7\n real=127.0.0.2 gate\n checktype=external\n fallbackcommand=sh hook\n',
  });
  execFileSync('mkfifo', [`${directory}/gate`]);
  await new Recorder().install(directory);
  const env = { ...process.env, PATH: `${directory}:${process.env['PATH']}` };
  const child = spawn(process.execPath, [MAIN, 'ldirectord', '-d', 'exercise.cf', 'start'], { env, cwd: directory });
  const exited = once(child, 'exit');
  for await (const line of createInterface(child.stdout)) {
    if (/(Added|Restored) real server/.test(line)) child.kill();
    if (line.includes('Purged virtual server (stop)')) await writeFile(`${directory}/gate`, '');
  }
  await exited;
  t.equal(readFileSync(`${directory}/calls`, 'utf8'), 'start\nstop\n');
});
