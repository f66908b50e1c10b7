import { CibError } from '../../../cib/result/error.js';
import { commandFolder, installPrefix } from '../../../daemon/host/processes/subdaemon.js';
import { standing } from '../../../tools/setup/migration/standing.js';
import { switchStacks } from '../../../tools/setup/migration/switch.js';
import { optionsHelp, withOptions } from '../../grammar/options.js';
import { type CommandResult, command } from '../../level.js';
import { remarks } from '../../result.js';
import { setupFor } from './manner.js';
import { MANNER } from './setup.js';

const OPTIONS = {
  ...MANNER,
  status: { flags: ['--status'], summary: 'show the progress of the migration and the daemons on each node' },
  back: { flags: ['--back'], summary: 'from metronome to Pacemaker' },
  pacemaker: { flags: ['--pacemaker'], value: 'DIR', summary: 'where the commands of Pacemaker are (/usr/sbin)' },
} as const;

export const MIGRATE = command({
  name: 'migrate',
  summary: 'Migrate a running cluster from Pacemaker, or back to it',
  help: `The services of the cluster go on meanwhile. It leaves them alone (maintenance-mode), Pacemaker's daemons are replaced on all nodes, Corosync stays, the new ones find what runs, and the cluster is in charge again. Before that it is asked what it would do: if anything would be interrupted, it stays in maintenance, and says what.

metronome has to be installed on all nodes, beside Pacemaker and not in its place, and all nodes have to be online. If this is interrupted, the cluster leaves its services alone until it is done again: it goes on from where it stopped, and --back leads back from there, too. --status tells how things are.

From then on the service \`pacemaker\` starts the chosen daemons, also with the system, and Pacemaker's commands in /usr/sbin reach them.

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
      throw new CibError('EINVAL', `metronome must be installed beside Pacemaker, and not in ${pacemaker.folder}`);
    const metronome = { name: 'metronome', folder };
    const setup = await setupFor(session, { ...options, yes: options.yes || options.status });
    if (options.status) return remarks(...(await standing(setup, [metronome, pacemaker])));
    if (!(await setup.confirm('Replace the cluster daemons on all nodes, while services go on?'))) return {};
    await switchStacks(setup, pacemaker, metronome, options.back);
    await session.disconnect();
    return {};
  },
});
