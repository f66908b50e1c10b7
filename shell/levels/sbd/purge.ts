import { CibError } from '../../../cib/result/error.js';
import { clusterOptions } from '../../../tools/configuration/make.js';
import { configure } from '../../../tools/configuration/workspace/configure.js';
import { remove } from '../../../tools/configuration/workspace/remove.js';
import type { SbdChange } from '../../../tools/setup/sbd/change.js';
import { crashdumpSettings, hasCrashdump } from '../../../tools/setup/sbd/crashdump.js';
import { choice, optional } from '../../grammar/argument.js';
import { type CommandResult, command } from '../../level.js';
import type { Session } from '../../session.js';
import { editNow } from '../edits.js';
import { applyChange, needsRunning, sbdState, withForce } from './state.js';

export const PURGE = command({
  name: 'purge',
  summary: 'Remove SBD from the cluster',
  help: 'Disables the SBD service on all nodes and removes its fence devices. If no other fence device remains, fencing is disabled. With `crashdump`, only makes sbd reboot again instead of taking a crash dump; the longer fencing timeouts stay until `configure watchdog-timeout` recalculates them.',
  examples: ['purge', 'purge crashdump'],
  grammar: withForce(optional(choice('crashdump'))),
  async run(given, session): Promise<CommandResult<never>> {
    const state = await sbdState(session);
    const plan = async (): Promise<SbdChange> => {
      await needsRunning(state, 'sbd');
      if (given.input !== 'crashdump') return { disables: true, summary: 'SBD is removed from the cluster' };
      if (!hasCrashdump(state.settings)) throw new CibError('ENXIO', 'SBD crashdump is not configured');
      const settings = crashdumpSettings(state.settings, undefined, false);
      return { settings, fencesWithCrashdump: false, summary: 'Crash dump timeout removed' };
    };
    return applyChange(state, given, {
      command: `purge ${given.input ?? ''}`,
      plan,
      unconfigure: () => unconfigure(session),
    });
  },
});

async function unconfigure(session: Session): Promise<void> {
  const others = await dropDevices(session);
  const fencing = others ? {} : { 'stonith-enabled': 'false' };
  await configure(await session.cib(), [clusterOptions({ 'stonith-watchdog-timeout': '0', ...fencing })]);
}

const AGENTS = ['fence_sbd', 'external/sbd'];

/** Remove fence devices by SBD. @returns whether there are others */
async function dropDevices(session: Session): Promise<boolean> {
  let others = false;
  await editNow(session, (workspace) => {
    const devices = workspace.objects.filter(({ element }) => element.get('class') === 'stonith');
    const ours = devices.filter(({ element }) => AGENTS.includes(element.get('type') ?? '')).map(({ id }) => id);
    others = ours.length < devices.length;
    workspace.edit((editor) => {
      if (ours.length > 0) remove(editor, ours, () => {});
      return [];
    });
    return ours.length > 0;
  });
  return others;
}
