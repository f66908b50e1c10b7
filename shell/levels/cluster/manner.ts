import { CibError } from '../../../cib/result/error.js';
import { isLab } from '../../../daemon/host/lab.js';
import { servicesBy } from '../../../daemon/host/processes/services.js';
import { shellLine } from '../../../tools/hosts/runner.js';
import type { Setup } from '../../../tools/hosts/setup.js';
import type { Session } from '../../session.js';

export interface Manner {
  readonly quiet: boolean;
  readonly yes: boolean;
  /** It changes nothing but what a lab has, too. */
  readonly inLab?: boolean;
}

/**
 * How nodes are set up, as the user wants it.
 * @throws CibError `ENOTSUP` if there are questions and nobody to answer them
 */
export async function setupFor(session: Session, { quiet, yes, inLab }: Manner): Promise<Setup> {
  if (!yes && !session.canAsk && !session.options.force) {
    throw new CibError('ENOTSUP', 'No pseudo-tty detected! Use -t option to ssh if calling remotely.', {}, [
      'Confirmation requires a terminal: use --yes',
    ]);
  }
  // It would change the host's own files.
  if (!inLab && isLab(session.env)) {
    throw new CibError(
      'ENOTSUP',
      "not available in this lab: use 'crm lab add' or 'pcs cluster node remove', or start the lab with 'crm lab up --netns'",
    );
  }
  const [runner, preferences] = await Promise.all([session.runner(), session.preferences()]);
  const lockTimeoutSeconds = Number(preferences.get('core.lock_timeout'));
  if (!(lockTimeoutSeconds >= 0))
    throw new CibError('EINVAL', 'Invalid core.lock_timeout: expected a number of seconds');
  const { runInTerminal } = session.console;
  return {
    context: session,
    runner,
    services: servicesBy(runner),
    note: (text) => {
      if (!quiet) session.say('info', text);
    },
    confirm: async (question) => yes || session.ask(question),
    lockTimeoutSeconds,
    makesKeys: !preferences.isOn('core.no_generating_ssh_key'),
    ...(runInTerminal && {
      runWithPassword: (node: string, argv: readonly string[]) =>
        runInTerminal('ssh', ['-o', 'StrictHostKeyChecking=accept-new', '--', node, shellLine(argv)]),
    }),
  };
}
