/** What `fencing-loop-limit` needs from systemd: who has started the node, its stop, and its start for quorum. */
import { execFile } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { promisify } from 'node:util';
import { HOLD, unitsToStart } from '../../lib/corosync/stack.js';
import { readConfiguration } from '../../lib/hosts/corosync/file.js';
import { awaitQuorumCall } from '../../lib/hosts/corosync/quorum-call.js';
import { HELD_HERE } from '../../lib/hosts/held.js';
import type { Environment } from '../../lib/os/environment.js';
import { isLab } from '../../lib/os/lab.js';
import type { Log } from '../../lib/os/logging/log.js';
import { commandFor } from '../../lib/os/processes/subdaemon.js';
import { writeAll } from '../../lib/os/stdio.js';

/** Absent until the first start in a boot. It holds `CALLED` from a call until the start that follows. */
const START_MARK = '/run/metronome-started';
const CALLED = 'called';
const SYSTEMD_TIMEOUT_MS = 30_000;

async function run(program: string, ...args: string[]): Promise<string> {
  return (await promisify(execFile)(program, args, { timeout: SYSTEMD_TIMEOUT_MS })).stdout;
}

/** A target is reached only after the units that it wants have begun to start. */
async function isPartOfBoot(): Promise<boolean> {
  const timeOf = async (unit: string, property: string): Promise<number> =>
    Number(await run('systemctl', 'show', '--value', `--property=${property}TimestampMonotonic`, unit));
  const bootedAt = await timeOf('multi-user.target', 'ActiveEnter');
  return bootedAt === 0 || bootedAt >= (await timeOf('pacemaker.service', 'InactiveExit'));
}

/** Whether systemd has started the launcher at boot, or after a call. In any doubt it was an operator. */
export async function isAutomaticStart(env: Environment): Promise<boolean> {
  if (env['INVOCATION_ID'] === undefined || isLab(env)) return false;
  try {
    const mark = existsSync(START_MARK) ? readFileSync(START_MARK, 'utf8') : undefined;
    writeFileSync(START_MARK, '');
    return mark === undefined ? await isPartOfBoot() : mark === CALLED;
  } catch {
    return false;
  }
}

/** Starts the unit that waits for a call. Its conflict stops Corosync and sbd now, and itself at their next start. */
export async function beginHold(log: Log): Promise<boolean> {
  const properties = ['Conflicts=corosync.service', 'After=corosync.service', 'Restart=on-failure', 'RestartSec=10s'];
  try {
    await run(
      'systemd-run',
      `--unit=${HOLD}`,
      '--description=Cluster node held by fencing-loop-limit',
      '--no-block',
      '--collect',
      ...properties.map((property) => `--property=${property}`),
      ...commandFor(HOLD),
    );
    return true;
  } catch (error) {
    log('error', `Could not start ${HOLD}.service, so quorum cannot call this node: ${(error as Error).message}`);
    return false;
  }
}

/**
 * The program of that unit.
 * @returns the exit status
 */
export async function runHold(): Promise<number> {
  try {
    const root = readConfiguration(process.env);
    writeAll(2, `${HELD_HERE}\n`);
    writeAll(2, `Starting the cluster, because ${await awaitQuorumCall(root)} has no quorum\n`);
    writeFileSync(START_MARK, CALLED);
    // The start of Corosync ends this unit with all its processes, so another unit must start the rest.
    await run('systemd-run', '--no-block', '--collect', 'systemctl', 'start', ...unitsToStart(root));
    return 0;
  } catch (error) {
    writeAll(2, `${HOLD}: ${(error as Error).message}\n`);
    return 1;
  }
}
