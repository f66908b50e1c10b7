import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CibError } from '../../../cib/result/error.js';
import { serialize } from '../../../cib/xml/serialize.js';
import type { InstalledScheduler } from '../cib/capabilities.js';
import type { Commands } from './commands.js';
import { requireSupported } from './minimum.js';

export const pacemakerScheduler = (commands: Commands): InstalledScheduler => ({
  async simulate(cib, args, isSanitized = false) {
    const directory = mkdtempSync(join(tmpdir(), 'simulate-'));
    const file = join(directory, 'cib.xml');
    try {
      writeFileSync(file, serialize(cib), { mode: 0o600 });
      // With --xml-file or --xml-pipe, it assumes masked secrets and misses the restart after a change of password.
      const source = isSanitized ? `--xml-file=${file}` : '--live-check';
      // It writes a working copy to the shadow directory, which by default is the one of the cluster's CIB.
      const env = { CIB_file: file, CIB_shadow_dir: directory, CIB_user: undefined };
      return await commands.run('crm_simulate', [source, ...args], { env });
    } catch (error) {
      const version = await commands.run('crm_simulate', ['--version']).catch(() => '');
      requireSupported(/\d+(?:\.\d+)+/.exec(version)?.[0], 'compare plans');
      // Its own message follows those of the XML library, of which there can be hundreds.
      const last = error instanceof CibError && error.details.at(-1);
      throw last
        ? new CibError(error.code, `Pacemaker's crm_simulate failed: ${last.replace(/^crm_simulate: /, '')}`)
        : error;
    } finally {
      rmSync(directory, { recursive: true, force: true });
    }
  },
});
