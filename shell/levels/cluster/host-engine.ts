import { CibError } from '../../../cib/result/error.js';
import { Baseline } from '../../../lib/hosts/baseline.js';
import { configurationFile } from '../../../lib/hosts/corosync/file.js';
import { Interruption } from '../../../lib/hosts/interruption.js';
import { loginCommand } from '../../../lib/hosts/login-shell.js';
import { parseAddress, SSH_OPTIONS } from '../../../lib/hosts/runner.js';
import type { Setup } from '../../../lib/hosts/setup.js';
import { sshHosts } from '../../../lib/hosts/ssh-hosts.js';
import { isLab } from '../../../lib/os/lab.js';
import { servicesBy } from '../../../lib/os/processes/services.js';
import { shellLine } from '../../../lib/os/processes/shell-line.js';
import { withOwnInterruption } from '../../interruption.js';
import type { Preferences } from '../../preferences/preferences.js';
import { saysYes } from '../../questions.js';
import type { Session } from '../../session.js';
import { loginsIn } from '../../ssh.js';

export interface SetupOptions {
  readonly quiet: boolean;
  readonly yes: boolean;
  /** The operation is allowed in a lab, since it changes no file of the host. */
  readonly inLab?: boolean;
  readonly dryRun?: boolean;
  readonly noAgent?: boolean;
  readonly sharesConnection?: boolean;
  /** The operation validates its options first, and then calls `requireConfirmation` itself. */
  readonly validatesFirst?: boolean;
}

/**
 * Creates the host engine for a command.
 * @throws CibError `ENOTSUP` if confirmation is needed and there is no terminal
 */
export async function setupFor(session: Session, options: SetupOptions): Promise<Setup> {
  const { quiet, inLab, dryRun = false, sharesConnection = false } = options;
  const yes = options.yes || dryRun;
  const requireConfirmation = (): void => {
    if (yes || session.canAsk || saysYes(session.options)) return;
    throw new CibError('ENOTSUP', 'No pseudo-tty detected! Use -t option to ssh if calling remotely.', {}, [
      'Confirmation requires a terminal: use --yes',
    ]);
  };
  if (!options.validatesFirst) requireConfirmation();
  // In a lab, the operation would change the real host's files.
  if (!inLab && isLab(session.env)) {
    throw new CibError(
      'ENOTSUP',
      "not available in this lab: use 'crm lab add' or 'pcs cluster node remove', or start the lab with 'crm lab up --netns'",
    );
  }
  const preferences = await session.preferences();
  const interruption = new Interruption(withOwnInterruption);
  const runner = interruption.guard(await session.runner({ sharesConnection }));
  const services = servicesBy(runner);
  const lockTimeoutSeconds = Number(preferences.get('core.lock_timeout'));
  if (!(lockTimeoutSeconds >= 0))
    throw new CibError('EINVAL', 'Invalid core.lock_timeout: expected a number of seconds');
  const { runInTerminal } = session.console;
  return {
    context: session,
    runner,
    services,
    hosts: sshHosts(session, runner, services),
    baseline: new Baseline(configurationFile(session.env)),
    interruption,
    isDryRun: dryRun,
    isForced: session.options.force,
    usesAgent: Boolean(session.env['SSH_AUTH_SOCK']) && !options.noAgent,
    requireConfirmation,
    ...loginSettings(preferences),
    warn: (text) => session.say('warning', text),
    note: (text) => {
      if (!quiet) session.say('info', text);
    },
    confirm: async (question) => yes || session.ask(question),
    lockTimeoutSeconds,
    makesKeys: !preferences.isOn('core.no_generating_ssh_key'),
    ...(runInTerminal && {
      runWithPassword: (node: string, argv: readonly string[]) =>
        runInTerminal('ssh', [...SSH_OPTIONS, '--', node, loginCommand(shellLine(argv))]),
    }),
  };
}

/** Root is the default login, so it is written to core.hosts only to replace the host's existing entry. */
function loginSettings(preferences: Preferences): Pick<Setup, 'setLogin' | 'saveLogins'> {
  let isChanged = false;
  return {
    setLogin(host, user) {
      const before = loginsIn(preferences);
      const otherLogins = before.filter((entry) => parseAddress(entry).host !== host);
      if (user === 'root' && otherLogins.length === before.length) return;
      preferences.set('core.hosts', [...otherLogins, `${user}@${host}`].join(', '));
      isChanged = true;
    },
    saveLogins() {
      if (isChanged) preferences.save();
    },
  };
}
