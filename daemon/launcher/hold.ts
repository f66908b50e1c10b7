/** What `fencing-loop-limit` needs from systemd: whether a command has released the node, its stop, and its next start. */
import { execFile } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import type { StartKind } from '../../lib/clients/launcher/launcher.js';
import { RELEASE_MARK } from '../../lib/clients/node/release.js';
import type { Section } from '../../lib/corosync/document.js';
import { HOLD, unitsToStart } from '../../lib/corosync/stack.js';
import { readConfiguration } from '../../lib/hosts/corosync/file.js';
import { awaitQuorumCall } from '../../lib/hosts/corosync/quorum-call.js';
import { HELD_HERE } from '../../lib/hosts/held.js';
import type { Environment } from '../../lib/os/environment.js';
import { isLab } from '../../lib/os/lab.js';
import type { Log } from '../../lib/os/logging/log.js';
import { shellLine } from '../../lib/os/processes/shell-line.js';
import { commandFor } from '../../lib/os/processes/subdaemon.js';
import { writeAll } from '../../lib/os/stdio.js';

const SYSTEMD_TIMEOUT_MS = 30_000;
/** How long Corosync may run alone on a held node, while the caller that started it goes on to start the cluster. */
const START_GRACE_MS = 15_000;
const AFTER_HOLD = 'ended';
const DETACHED = ['systemd-run', '--no-block', '--collect'] as const;

async function run(program: string, ...args: string[]): Promise<string> {
  return (await promisify(execFile)(program, args, { timeout: SYSTEMD_TIMEOUT_MS })).stdout;
}

const propertyOf = async (unit: string, name: string): Promise<string> =>
  (await run('systemctl', 'show', '--value', `--property=${name}`, unit)).trim();

/** When the unit last became active, in milliseconds since the boot; 0 if it never did. */
const startOf = async (unit: string): Promise<number> =>
  Number(await propertyOf(unit, 'ActiveEnterTimestampMonotonic')) / 1000;

/** Without systemd nothing is held. */
export function classifyStart(env: Environment): StartKind {
  if (env['INVOCATION_ID'] === undefined || isLab(env)) return 'released';
  if (!existsSync(RELEASE_MARK)) return 'automatic';
  rmSync(RELEASE_MARK, { force: true });
  return 'released';
}

/** Starts the unit that waits for a call. Its conflict stops Corosync and sbd now, and itself at their next start. */
export async function beginHold(log: Log): Promise<boolean> {
  const command = commandFor(HOLD);
  const sequel = [...DETACHED, '--property=After=corosync.service', '--property=PartOf=corosync.service'];
  const properties = [
    'Conflicts=corosync.service',
    'After=corosync.service',
    'Restart=on-failure',
    'RestartSec=10s',
    // systemd 239 refuses a relative path here.
    `ExecStopPost=-/usr/bin/${sequel.join(' ')} ${shellLine([...command, AFTER_HOLD])}`,
  ];
  try {
    await run(
      ...DETACHED,
      `--unit=${HOLD}`,
      '--description=Cluster node held out by fencing-loop-limit',
      ...properties.map((property) => `--property=${property}`),
      ...command,
    );
    return true;
  } catch (error) {
    log('error', `Could not start ${HOLD}.service, so quorum cannot call this node: ${(error as Error).message}`);
    return false;
  }
}

/** The start of Corosync ends the hold's unit with all its processes, so another unit makes the requests. */
async function startCluster(root: Section, reason: string): Promise<void> {
  writeAll(2, `Starting the cluster, because ${reason}\n`);
  await run(...DETACHED, 'systemctl', 'start', ...unitsToStart(root));
}

async function runsCorosyncAlone(): Promise<boolean> {
  if ((await propertyOf('corosync.service', 'ActiveState')) !== 'active') return false;
  return (await startOf('pacemaker.service')) < (await startOf('corosync.service'));
}

/** An upgrade of its package starts only Corosync. The node would then vote, but neither join nor be called. */
async function completeStart(root: Section): Promise<void> {
  if (!(await runsCorosyncAlone())) return;
  await sleep(START_GRACE_MS);
  if (await runsCorosyncAlone()) await startCluster(root, 'Corosync was started on a node that is held out');
}

/**
 * The program of the hold's unit, and of the unit that follows it.
 * @returns the exit status
 */
export async function runHold([phase]: readonly string[]): Promise<number> {
  try {
    const root = readConfiguration(process.env);
    if (phase === AFTER_HOLD) await completeStart(root);
    else {
      writeAll(2, `${HELD_HERE}\n`);
      await startCluster(root, `${await awaitQuorumCall(root)} has called this node`);
    }
    return 0;
  } catch (error) {
    writeAll(2, `${HOLD}: ${(error as Error).message}\n`);
    return 1;
  }
}
