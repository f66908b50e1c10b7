import { execFileSync } from 'node:child_process';
import { closeSync, existsSync, openSync, readdirSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { type ProgramOptions, startProgram } from '../../../../lib/os/processes/program.js';
import { eventually } from '../../../harness/eventually.js';

const OPTIONS = { env: process.env, timeout: 60_000, stdout: 'data' } as const;
const sh = (line: string, more: Partial<ProgramOptions> = {}) =>
  startProgram('sh', ['-c', line], { ...OPTIONS, ...more }).ended;

t.test('the standard streams can be opened by name, and carry more than a pipe holds', async (t) => {
  const input = 'ä'.repeat(200_000);
  const { stdout, stderr } = await sh('cat /dev/stdin | tee /dev/stderr >/dev/stdout', { input });
  t.ok(stdout === input && stderr === input);
  t.match(await sh('exit 3', { input }), { kind: 'exited', status: 3 }, 'input need not be read');
});

t.test('data is complete, or an error', async (t) => {
  const MIB = 1024 * 1024;
  const zeros = (count: number) => sh(`head -c ${count} /dev/zero; echo done >&2`);
  const whole = await zeros(64 * MIB);
  t.same([whole.kind, whole.stdout.length], ['exited', 64 * MIB]);
  const { kind, stdout, stderr } = await zeros(64 * MIB + 1);
  t.same([kind, stdout.length, stderr], ['overflow', 0, 'done\n'], 'the program runs to its end');
});

t.test('of long diagnostics, the end is kept after a notice, and the exit status counts', async (t) => {
  const end = await sh('(head -c 70000000 /dev/zero; echo end) | tee /dev/stderr', { stdout: 'diagnostics' });
  t.equal(end.kind, 'exited');
  for (const text of [end.stdout, end.stderr])
    t.ok(text === `[68951428 bytes of earlier output omitted]\n${'\0'.repeat(1024 * 1024 - 4)}end\n`);
});

t.test('limits apply to that program alone', async (t) => {
  const line = 'echo $(umask) $(ulimit -n)';
  const before = await sh(line);
  t.match(await sh(line, { limits: { umask: 0o026, openFiles: 512 } }), { stdout: '0026 512\n' });
  t.same(await sh(line), before);
});

t.test('a program that is being written is started once it is complete', async (t) => {
  const file = join(t.testdir(), 'agent');
  const fd = openSync(file, 'w', 0o755);
  const patient = startProgram(file, [], OPTIONS);
  const hasty = await startProgram(file, [], { ...OPTIONS, timeout: 1 }).ended;
  writeSync(fd, 'exit 7');
  closeSync(fd);
  const skip = hasty.kind !== 'refused' && 'this kernel executes files that are open for writing';
  t.match([hasty, await patient.ended], [{ code: 'ETXTBSY' }, { kind: 'exited', status: 7 }], 'retried', { skip });
});

t.test('a spawn is retried while descriptors are exhausted', async (t) => {
  const script = `
    import { closeSync, openSync } from 'node:fs';
    import { startProgram } from '${new URL('../../../../lib/os/processes/program.js', import.meta.url)}';
    const run = (timeout) => startProgram('/bin/true', [], { env: {}, timeout, stdout: 'data' }).ended;
    await run(60000);
    const taken = [];
    try { for (;;) taken.push(openSync('/dev/null')); } catch {}
    const patient = run(60000);
    const { code } = await run(1);
    for (const fd of taken) closeSync(fd);
    console.log(code, (await patient).kind);`;
  const line = 'ulimit -n 128; exec "$0" --input-type=module -e "$1"';
  t.equal(execFileSync('sh', ['-c', line, process.execPath, script], { encoding: 'utf8' }), 'EMFILE exited\n');
});

t.test('no outcome leaks a descriptor', async (t) => {
  const before = readdirSync('/proc/self/fd').length;
  t.match(await startProgram('/no/such/program', [], { ...OPTIONS, input: 'x' }).ended, { code: 'ENOENT' });
  t.match(await sh('x'.repeat(3_000_000)), { code: 'E2BIG' });
  t.match(await sh('exec tail -f /dev/null', { timeout: 1 }), { kind: 'timeout' });
  const parent = await sh('yes >&2 & echo $!');
  t.match(parent, { kind: 'exited' }, 'a child that keeps the pipe is not waited for');
  process.kill(Number.parseInt(parent.stdout, 10));
  const cancelled = startProgram('true', [], OPTIONS);
  cancelled.kill();
  t.match(await cancelled.ended, { code: 'ECANCELED' });
  await eventually('all pipes are closed', () => readdirSync('/proc/self/fd').length === before);
});

t.test('a background child may print after the program has exited', async (t) => {
  const directory = t.testdir();
  await sh(
    `cd ${directory}; (until [ -e go ]; do sleep 0.05; done; head -c 200000 /dev/zero && echo >&2 && touch done) &`,
  );
  writeFileSync(join(directory, 'go'), '');
  await t.resolves(eventually('the child has finished', () => existsSync(join(directory, 'done'))));
});
