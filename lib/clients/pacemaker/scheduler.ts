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
      // With --xml-file or --xml-pipe, crm_simulate assumes masked secrets and misses restarts for password changes.
      const source = isSanitized ? `--xml-file=${file}` : '--live-check';
      // crm_simulate writes a working copy to the shadow directory, which defaults to the live CIB's directory.
      const env = { CIB_file: file, CIB_shadow_dir: directory, CIB_user: undefined };
      return await commands.run('crm_simulate', [source, ...args], { env });
    } catch (error) {
      const version = await commands.run('crm_simulate', ['--version']).catch(() => '');
      requireSupported(/\d+(?:\.\d+)+/.exec(version)?.[0], 'compare plans');
      // crm_simulate prints its own error last, after possibly hundreds of libxml2 messages.
      const last = error instanceof CibError && error.details.at(-1);
      throw last
        ? new CibError(error.code, `Pacemaker's crm_simulate failed: ${last.replace(/^crm_simulate: /, '')}`)
        : error;
    } finally {
      rmSync(directory, { recursive: true, force: true });
    }
  },
});
