import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Test } from 'tap';
import { DaemonProcess } from '../../../../daemon/cib/process.js';
import { bench } from '../../../../shell/harness.js';

/** A CIB daemon and a directory for shadow copies. Every line runs in a session of its own, as in a script. */
export async function startSite(t: Test) {
  const home = mkdtempSync(join(tmpdir(), 'shadow-'));
  const env = { CIB_file: '', METRONOME_DIR: join(home, 'd'), CIB_shadow_dir: join(home, 'shadows') };
  for (const directory of [env.METRONOME_DIR, env.CIB_shadow_dir]) mkdirSync(directory);
  const daemon = await DaemonProcess.start(env.METRONOME_DIR);
  t.teardown(async () => {
    await daemon.kill('SIGTERM');
    rmSync(home, { recursive: true, force: true });
  });
  const run = async (line: string, more: Record<string, string>, succeeds: boolean): Promise<string> => {
    const { run, output, session } = bench(home, { env: { ...env, ...more }, now: 1_000_000 });
    const ok = await run(line);
    await session.disconnect();
    if (ok !== succeeds) throw new Error(`'${line}' ${ok ? 'succeeded' : 'failed'}: ${output()}`);
    return output();
  };
  const crm = (line: string, more = {}): Promise<string> => run(line, more, true);
  return {
    home,
    env,
    crm,
    /** Run a line in the shadow copy `s`. */
    copy: (line: string, more = {}): Promise<string> => crm(line, { ...more, CIB_shadow: 's' }),
    refused: (line: string, more = {}): Promise<string> => run(line, more, false),
    show: (selector = ''): Promise<string> => crm(`configure show ${selector}`),
  };
}
