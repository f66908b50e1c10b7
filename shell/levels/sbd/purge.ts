import { CibError } from '../../../cib/result/error.js';
import { clusterOptions } from '../../../tools/configuration/make.js';
import { configure } from '../../../tools/configuration/workspace/configure.js';
import { remove } from '../../../tools/configuration/workspace/remove.js';
import { onEach } from '../../../tools/hosts/fanout.js';
import { settingOf } from '../../../tools/setup/sbd/sysconfig.js';
import { choice, optional } from '../../grammar/argument.js';
import { type CommandResult, command } from '../../level.js';
import { remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { editNow } from '../edits.js';
import { dumpOptions } from './configure.js';
import { hostOf, needsRunning, restartFor, type SbdState, sbdState, withForce, writeSettings } from './state.js';

export const PURGE = command({
  name: 'purge',
  summary: 'Remove SBD from the cluster',
  help: 'Disables the SBD service on all nodes and removes its fence devices. If no other fence device remains, fencing is disabled. With `crashdump`, removes only the crash dump timeout.',
  examples: ['purge', 'purge crashdump'],
  grammar: withForce(optional(choice('crashdump'))),
  async run({ input: what, force }, session): Promise<CommandResult<never>> {
    const state = await sbdState(session);
    await needsRunning(state, 'sbd');
    if (what === 'crashdump') {
      if (!settingOf(state.settings, 'SBD_TIMEOUT_ACTION')?.includes('crashdump')) {
        throw new CibError('ENXIO', 'SBD crashdump is not configured');
      }
      await writeSettings(state, {
        SBD_OPTS: dumpOptions(state.settings, undefined, false),
        SBD_TIMEOUT_ACTION: undefined,
      });
    } else await purge(state);
    await restartFor(state, force);
    return remarks(what === 'crashdump' ? 'Crash dump timeout removed' : 'SBD is removed from the cluster');
  },
});

async function purge(state: SbdState): Promise<void> {
  const { session, services, nodes } = state;
  const results = await onEach(nodes, (node) => services.disable(hostOf(state, node), 'sbd'));
  for (const result of results) if (!result.ok) throw result.error;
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
