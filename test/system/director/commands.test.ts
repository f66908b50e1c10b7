/** `ipvsadm` and `ldirectord` end to end, on the engine that this kernel supports. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import t from 'tap';
import { inNamespace } from '../../harness/namespace.js';

const BIN = fileURLToPath(new URL('../../../../bin', import.meta.url));
const FILE = '/run/test.cf';

function run(line: string, input = '', env = process.env) {
  const [name, ...words] = line.split(' ');
  return spawnSync(`${BIN}/${name}`, words, { input, env, encoding: 'utf8' });
}

const COMMANDS = `-A -f 3 -6
-A -t [2001:DB8:0::1]:80
-a -t [2001:db8::1]:80 -r [2001:db8::2]:81 -m -w3
-A -u 10.0.0.1:53 -s sh -b sh-port -p
-At 10.0.0.10:0 -p 5
`;

/** As ipvsadm 1.31 shows it, below its headings. */
const LISTING = `TCP  10.0.0.10:0 wlc persistent 5
UDP  10.0.0.1:53 sh (sh-port) persistent 360
TCP  [2001:db8::1]:80 wlc
  -> [2001:db8::2]:81             Masq    3      0          0${' '.repeat(9)}
FWM  3 IPv6 wlc
`;

if (!existsSync(`${BIN}/ipvsadm`)) t.test('the commands', { skip: `${BIN} is missing` }, async () => {});
else if (inNamespace(['nft'])) {
  t.setTimeout(300_000);

  t.test('a table is made, shown, saved and restored', async (t) => {
    t.match(run('ipvsadm -R', COMMANDS), { status: 0 });
    const saved = run('ipvsadm -Sn').stdout;
    run('ipvsadm -C');
    t.equal(run('ipvsadm -R', saved).stderr, '');
    t.match(run('ipvsadm -ln').stdout, LISTING);
    t.match(run('ipvsadm -ln -f 3 -6 --stats').stdout, /^Prot.*\n.*\nFWM {2}3 IPv6( +0){5}\n$/);
    const statuses = { '-Z': 0, '-ln -f 8': 1, '-A -t 10.0.0.1:0': 2, '-D -f 8': 255, '-C': 0 };
    for (const [words, status] of Object.entries(statuses)) t.equal(run(`ipvsadm ${words}`).status, status, words);
  });

  t.test('a wrapper of our ipvsadm is not mistaken for the upstream program', async (t) => {
    mkdirSync('/run/bin');
    const script = `#!/bin/sh\nmkdir /run/called || exit 0\nexec ${BIN}/ipvsadm "$@"\n`;
    writeFileSync('/run/bin/ipvsadm', script, { mode: 0o755 });
    t.match(run('ipvsadm -ln', '', { PATH: `/run/bin:${process.env['PATH']}` }).stdout, 'IP Virtual Server');
  });

  const hasIpvs = existsSync('/proc/net/ip_vs') && existsSync('/sbin/ipvsadm');
  t.test('a director that cannot enable forwarding', { skip: hasIpvs && 'IPVS needs no forwarding' }, async (t) => {
    writeFileSync('/proc/sys/net/ipv4/ip_forward', '0');
    spawnSync('mount', ['--bind', '-o', 'ro', '/proc/sys', '/proc/sys']);
    t.teardown(() => spawnSync('umount', ['/proc/sys']));
    writeFileSync(FILE, 'logfile="/run/log"\nvirtual=10.0.0.1:80\n real=10.0.0.2:80 masq\n');
    const { status, stderr } = run(`ldirectord ${FILE} start`);
    t.not(status, 0);
    t.match(stderr, /^ldirectord: Cannot enable IPv4 forwarding \(EROFS\).*\n$/);
    t.equal(run('ipvsadm -Sn').stdout, '');
  });

  t.test('a director with an invalid file keeps running, and can be stopped', async (t) => {
    const order = (word: string) => run(`ldirectord ${FILE} ${word}`).status;
    writeFileSync(FILE, 'logfile="/run/log"\nvirtual=7\n');
    t.same(['try-restart', 'status', 'reload', 'start', 'try-restart', 'reload'].map(order), [0, 3, 1, 0, 0, 0]);
    appendFileSync(FILE, 'wrong=yes\n');
    t.same(['reload', 'restart', 'status', 'stop', 'start'].map(order), [2, 2, 0, 0, 2]);
    t.equal(run('ipvsadm -Sn').stdout, '');
  });

  const PID_FILE = '/run/ldirectord.test.cf.pid';
  const stop = (timeoutMs: number) =>
    spawnSync(`${BIN}/ldirectord`, [FILE, 'stop'], {
      env: { ...process.env, OCF_RESKEY_CRM_meta_timeout: String(timeoutMs) },
      timeout: 30_000,
    }).status;

  t.test('a suspended director stops', async (t) => {
    writeFileSync(FILE, 'logfile="/run/log"\nvirtual=7\n');
    run(`ldirectord ${FILE} start`);
    const pid = Number(readFileSync(PID_FILE, 'utf8'));
    process.kill(pid, 'SIGSTOP');
    if (!t.same([stop(600_000), run('ipvsadm -Sn').stdout], [0, ''])) process.kill(pid, 'SIGKILL');
  });

  t.test(
    'the stop of a director that must be killed does not read the file, whose names may not resolve',
    async (t) => {
      writeFileSync(FILE, 'logfile="/run/log"\nvirtual=7\nvirtual=8\n cleanstop=no\n');
      run(`ldirectord ${FILE} start`);
      process.kill(Number(readFileSync(PID_FILE, 'utf8')), 'SIGKILL');
      const child = spawn('sh', ['-c', 'trap "" TERM; echo; read line', 'ldirectord', FILE, 'start']);
      await once(child.stdout, 'data');
      writeFileSync(PID_FILE, `${child.pid}\n`);
      appendFileSync(FILE, 'virtual=unknown.invalid:80\n');
      t.same([stop(400), run('ipvsadm -Sn').stdout.match(/\d+/g)], [0, ['8']]);
      run('ipvsadm -C');
    },
  );

  for (const [title, words, left] of [
    ['kills a director that ignores SIGTERM, and removes its virtual servers', [FILE, 'start'], ['8']],
    ['spares another director that has reused the PID', ['/run/other.cf', 'start'], ['7', '8']],
    ['spares an agent that has reused the PID', ['stop'], ['7', '8']],
  ] as const)
    t.test(`a stop ${title}`, async (t) => {
      writeFileSync(FILE, 'virtual=7\nvirtual=8\n cleanstop=no\n');
      run('ipvsadm -R', '-A -f 7\n-A -f 8\n');
      const child = spawn('sh', ['-c', 'trap "" TERM; echo; read line', 'ldirectord', ...words]);
      await once(child.stdout, 'data');
      writeFileSync(PID_FILE, `${child.pid}\n`);
      t.same([stop(400), run('ipvsadm -Sn').stdout.match(/\d+/g)], [0, left]);
      run('ipvsadm -C');
      child.kill('SIGINT');
      t.same(await once(child, 'exit'), [null, left.length === 1 ? 'SIGKILL' : 'SIGINT']);
    });

  t.test(
    'a supervised director stays in the foreground; maintenance withdraws servers that are not checked',
    async (t) => {
      const service = 'virtual=10.0.0.1:80\n real=10.0.0.2:80 gate\n checktype=on\n checkport=81\n';
      writeFileSync(FILE, `supervised=yes\ncheckinterval=1\nmaintenancedir=/run/away\n${service}`);
      const director = spawn(`${BIN}/ldirectord`, [FILE, 'start']);
      t.teardown(() => director.kill());
      const ended = once(director, 'exit');
      const log: string[] = [];
      for await (const line of createInterface(director.stdout)) {
        log.push(line);
        if (line.includes('Added real')) mkdirSync('/run/away/10.0.0.2:80', { recursive: true });
        if (line.includes('Deleted real')) director.kill();
      }
      t.match(log.join('\n'), 'Server in maintenance');
      t.same(await ended, [0, null]);
    },
  );
}
