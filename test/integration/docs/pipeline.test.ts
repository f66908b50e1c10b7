/** examples/pipeline.sh on a lab. A script stands in for ssh; like that, it leaves the command running if it is killed. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CHECKOUT } from '../../harness/examples.js';
import { type ShellRun, startLab } from '../../harness/lab-shell.js';

const skip = spawnSync('git', ['--version']).status !== 0 && 'git is not installed';

t.test('the pipeline of the git guide', { skip }, async (t) => {
  const { directory, env: labEnv, sh } = await startLab(t, 3);
  const cwd = join(directory, 'runner');
  mkdirSync(join(cwd, 'conf'), { recursive: true });
  const ssh = '#!/bin/bash\nset -o pipefail\nnode=$1; shift\nsetsid crm lab sh "$node" sh -c "cd /; $*" 2>&1 | cat\n';
  writeFileSync(join(cwd, 'ssh'), ssh, { mode: 0o755 });
  const env = { ...labEnv, PATH: `${cwd}:${labEnv.PATH}`, NODE: 'node2', SOAK: '1s' };
  const git = (line: string) => execFileSync('git', line.split(' '), { cwd, env, encoding: 'utf8' });
  git('init -q');
  git('-c user.name=test -c user.email=test@example.org commit -q --allow-empty -m first');

  /** @param cancelAt the job is cancelled once it has printed this */
  const job = (words: string, cancelAt?: RegExp): Promise<ShellRun> =>
    new Promise((resolve) => {
      const script = `${join(CHECKOUT, 'examples/pipeline.sh')} ${words} 2>&1`;
      const child = spawn('sh', ['-c', script], { cwd, env, detached: true, stdio: ['ignore', 'pipe', 'ignore'] });
      let output = '';
      child.stdout.on('data', (chunk) => {
        const wasCancelled = cancelAt?.test(output);
        output += chunk;
        if (!wasCancelled && cancelAt?.test(output)) process.kill(-(child.pid as number), 'SIGTERM');
      });
      child.on('close', (status) => resolve({ status, output }));
    });
  const plan = async (parameters: string): Promise<string> => {
    writeFileSync(join(cwd, 'conf/wiki.crm'), `primitive wiki ocf:metronome:Dummy params ${parameters}`);
    const { status, output } = await job('plan');
    t.equal(status, 0, output);
    return /^Plan id: (\w+)/m.exec(output)?.[1] ?? '';
  };
  const delayOf = async () => (await sh('crm expect wiki started; crm resource param wiki show delay')).output.trim();
  writeFileSync(join(cwd, 'conf/cluster.crm'), 'primitive power stonith:fence_lab\nlocation home wiki inf: node1');

  writeFileSync(join(cwd, 'conf/wiki.crm'), '\n');
  t.match(await job('plan'), { status: 1, output: /wiki.crm is empty/ });
  const first = await plan('delay=0');
  t.match(await job(`deploy ${first}`), { status: 0, output: /is confirmed/ });
  t.match((await sh('crm cib log')).output, git('rev-parse --short HEAD').trim());
  t.match(await job(`deploy ${first}`), { status: 0 }, 'a repeated job succeeds');

  const second = await plan('delay=1');
  t.match(await job(`deploy ${first}`), { status: 1 }, 'another plan is refused');
  t.equal(await delayOf(), '0');
  t.not((await job(`deploy ${second}`, /(?:stop|reload\S*) +wiki/)).status, 0);
  t.match(await job(`deploy ${second}`), { status: 0 }, 'a cancelled job can be repeated at once');
  t.equal(await delayOf(), '1');

  const bad = await plan('state=/nonexistent/wiki');
  t.not((await job(`deploy ${bad}`, /(?:stop|reload\S*) +wiki/)).status, 0);
  t.match(await job(`deploy ${bad}`), { status: 3, output: /rolled back/i });
  t.equal(await delayOf(), '1');
});
