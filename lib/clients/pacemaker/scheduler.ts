import { CibError } from '../../../cib/result/error.js';
import { serialize } from '../../../cib/xml/serialize.js';
import type { InstalledScheduler } from '../cib/capabilities.js';
import type { Commands } from './commands.js';
import { requireSupported } from './minimum.js';

const INPUT_FILE = 'cib.xml';

export const pacemakerScheduler = (commands: Commands): InstalledScheduler => ({
  async simulate(cib, args, isSanitized = false, outputFile?: string) {
    try {
      // With --xml-file or --xml-pipe, crm_simulate assumes masked secrets and misses restarts for password changes.
      const source = isSanitized ? `--xml-file=${INPUT_FILE}` : '--live-check';
      // crm_simulate writes a working copy to the shadow directory, which defaults to the live CIB's directory.
      const env = { CIB_file: INPUT_FILE, CIB_shadow_dir: '.', CIB_user: undefined };
      return await commands.run('crm_simulate', [source, ...args], {
        env,
        input: serialize(cib),
        inputFile: INPUT_FILE,
        outputFile,
      });
    } catch (error) {
      const version = await commands.run('crm_simulate', ['--version']).catch(() => '');
      requireSupported(/\d+(?:\.\d+)+/.exec(version)?.[0], 'compare plans');
      // crm_simulate prints its own error last, after possibly hundreds of libxml2 messages.
      const last = error instanceof CibError && error.details.at(-1);
      throw last
        ? new CibError(error.code, `Pacemaker's crm_simulate failed: ${last.replace(/^crm_simulate: /, '')}`)
        : error;
    }
  },
});
