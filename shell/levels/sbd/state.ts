import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import type { SbdReport } from '../../../lib/clients/sbd/node.js';
import { devicesOf, readSettings, type Settings } from '../../../lib/clients/sbd/sysconfig.js';
import { corosyncNodes } from '../../../lib/hosts/members.js';
import type { Runner } from '../../../lib/hosts/runner.js';
import { type Services, servicesBy } from '../../../lib/os/processes/services.js';
import { changeSbd, type SbdOperation } from '../../../lib/setup/sbd/change.js';
import type { OptionsAnd } from '../../grammar/options.js';
import type { CommandResult } from '../../level.js';
import { remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { setupFor } from '../cluster/host-engine.js';
import { DRY_RUN } from '../shared-options.js';

/** The local SBD configuration, and the cluster's nodes. */
export interface SbdState {
  readonly session: Session;
  readonly runner: Runner;
  readonly services: Services;
  readonly settings: Settings;
  /** Empty for diskless SBD. */
  readonly devices: readonly string[];
  readonly nodes: readonly string[];
}

/** @throws CibError `ENOENT` if this node has no SBD configuration file */
export async function sbdState(session: Session): Promise<SbdState> {
  const runner = await session.runner();
  const settings = await readSettings(runner, undefined);
  if (!settings.exists) throw new CibError('ENOENT', `SBD configuration file ${settings.path} not found`);
  const nodes = (await corosyncNodes(session).catch(ignoreCibError)) ?? [session.host];
  return { session, runner, services: servicesBy(runner), settings, devices: devicesOf(settings), nodes };
}

export function requireSbd({ running, configured }: SbdReport): void {
  if (!running && !configured) throw new CibError('ENOTCONN', 'sbd.service is not active');
}

export const SBD_OPTIONS = {
  force: { flags: ['-F', '--force'], summary: 'restart the cluster to apply the change' },
  dryRun: DRY_RUN,
} as const;

/** With --force, the cluster is restarted to apply the change. */
export async function applyChange(
  { session, nodes }: SbdState,
  { options }: OptionsAnd<typeof SBD_OPTIONS, unknown>,
  operation: Omit<SbdOperation, 'nodes' | 'restarts'>,
): Promise<CommandResult<never>> {
  const { dryRun } = options;
  const force = options.force || session.options.force;
  const setup = await setupFor(session, { quiet: false, yes: true, inLab: true, dryRun });
  const summary = await changeSbd(setup, { ...operation, nodes, restarts: force });
  if (summary === undefined) return remarks('No change in SBD configuration');
  if (dryRun) return remarks('Dry run: nothing was changed');
  if (!force)
    session.say('warning', 'Restart the cluster to apply the change: run `cluster restart --all`, or use --force');
  return remarks(summary);
}
