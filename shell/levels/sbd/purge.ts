import { CibError } from '../../../cib/result/error.js';
import { crashdumpSeconds, crashdumpSettings, settingOf } from '../../../lib/clients/sbd/sysconfig.js';
import { choice, optional } from '../../grammar/argument.js';
import { optionsAnd } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { actsUnlessDry } from '../shared-options.js';
import { applyChange, requireSbd, SBD_OPTIONS, sbdState } from './state.js';

export const PURGE = command({
  name: 'purge',
  summary: 'Remove SBD from the cluster',
  help: 'Disables the SBD service on all cluster nodes and removes its fence devices, except those that fence only remote nodes through a disk. If no other kind of fence device remains, fencing is disabled. With `crashdump`, only makes sbd reboot again instead of taking a crash dump; the longer fencing timeouts stay until `configure watchdog-timeout` recalculates them.',
  examples: ['purge', 'purge crashdump'],
  effect: actsUnlessDry,
  grammar: optionsAnd(SBD_OPTIONS, optional(choice('crashdump'))),
  async run(given, session): Promise<CommandResult<never>> {
    return applyChange(await sbdState(session), given, {
      command: `purge ${given.input ?? ''}`,
      tolerated: ['fencing-disabled', 'fencing-impossible'],
      async plan(local) {
        requireSbd(local);
        if (!given.input) return { service: 'disable', fences: false, summary: 'SBD is removed from the cluster' };
        if (!crashdumpSeconds(local) && !settingOf(local, 'SBD_TIMEOUT_ACTION')?.includes('crashdump'))
          throw new CibError('ENXIO', 'SBD crashdump is not configured');
        const settings = crashdumpSettings(local, 0);
        return { settings, fencesWithCrashdump: false, summary: 'Crash dump timeout removed' };
      },
    });
  },
});
