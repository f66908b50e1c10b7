import { CibError } from '../../../cib/result/error.js';
import { commandFolder, installPrefix } from '../../../daemon/host/processes/subdaemon.js';
import { standing } from '../../../tools/setup/migration/status.js';
import { switchStacks } from '../../../tools/setup/migration/switch.js';
import { optionsHelp, withOptions } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { remarks } from '../../result.js';
import { setupFor } from './manner.js';
import { MANNER } from './setup.js';

const OPTIONS = {
  ...MANNER,
  status: { flags: ['--status'], summary: 'show the progress of the migration and the daemons on each node' },
  back: { flags: ['--back'], summary: 'migrate from metronome back to Pacemaker' },
  pacemaker: { flags: ['--pacemaker'], value: 'DIR', summary: "directory of Pacemaker's commands (/usr/sbin)" },
} as const;

export const MIGRATE = command({
  name: 'migrate',
  summary: 'Migrate a running cluster from Pacemaker, or back to it',
  help: `Resources and Corosync keep running. The cluster enters maintenance mode, the daemons are replaced on all nodes, and the new daemons probe the resources. Maintenance mode ends only if a simulation shows that no resource would be interrupted; otherwise the affected resources are listed.

metronome must be installed alongside Pacemaker on all nodes, and all nodes must be online. After an interruption, the cluster stays in maintenance mode: run the command again to resume, or use --back to revert. --status shows the progress.

Afterwards the \`pacemaker\` service starts the selected daemons, also at boot, and the commands in /usr/sbin connect to them.

${optionsHelp(OPTIONS)}`,
  examples: ['migrate', 'migrate --back'],
  grammar: withOptions(OPTIONS),
  misuse: 2,
  skill: 'administrator',
  async run({ options }, session): Promise<CommandResult<never>> {
    const prefix = installPrefix();
    const folder = prefix === undefined ? commandFolder() : `${prefix}/sbin`;
    const pacemaker = { name: 'Pacemaker', folder: options.pacemaker ?? '/usr/sbin' };
    if (folder === undefined || folder === pacemaker.folder)
      throw new CibError('EINVAL', `metronome must be installed alongside Pacemaker, not in ${pacemaker.folder}`);
    const metronome = { name: 'metronome', folder };
    const setup = await setupFor(session, { ...options, yes: options.yes || options.status });
    if (options.status) return remarks(...(await standing(setup, [metronome, pacemaker])));
    if (!(await setup.confirm('Replace the cluster daemons on all nodes? Resources keep running.'))) return {};
    await switchStacks(setup, pacemaker, metronome, options.back);
    await session.disconnect();
    return {};
  },
});
