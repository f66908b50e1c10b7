/** Stops a director in bounded time, because a stop that times out gets the node fenced. */
import { setTimeout as pause } from 'node:timers/promises';
import { CibError } from '../../cib/result/error.js';
import { openEngine } from '../../lib/ipvs/open.js';
import { changesBetween, serviceKey } from '../../lib/ipvs/table.js';
import type { Environment } from '../../lib/os/environment.js';
import { systemClock as clock } from '../../lib/os/time/clock.js';
import { cleanupOf, recordedCleanup, removeRunFiles } from './cleanup.js';
import { loadConfiguration } from './driver.js';
import { findInstance, type Instance, isDirector, signalInstance, stateOf } from './instance.js';

const POLL_INTERVAL_MS = 20;
/** Longer than a director's own wait for its commands, and within the default operation timeout. */
const DEFAULT_GRACE_MS = 12_000;
const EXIT_TIMEOUT_MS = 2000;

interface Caller {
  readonly env: Environment;
  warn(text: string): void;
}

/**
 * Sends SIGTERM. A director that outlasts the grace period is killed, and this process cleans up for it.
 * @throws CibError if the process belongs to another user, or its virtual servers cannot be removed
 */
export async function stopInstance(
  instance: Instance,
  caller: Caller,
  graceMs: number = Number(caller.env['OCF_RESKEY_CRM_meta_timeout']) / 2 || DEFAULT_GRACE_MS,
): Promise<void> {
  const state = stateOf(instance);
  if (state.kind !== 'running') return;
  const { pid } = state;
  signalInstance(pid, 'SIGTERM');
  signalInstance(pid, 'SIGCONT');
  if (await exitsWithin(instance, pid, graceMs)) return;
  caller.warn(`ldirectord: process ${pid} did not stop within ${graceMs / 1000} s; killing it\n`);
  signalInstance(pid, 'SIGKILL');
  // A process that is stuck in the kernel can no longer change the table.
  await exitsWithin(instance, pid, EXIT_TIMEOUT_MS);
  const recorded = recordedCleanup(instance);
  removeRunFiles(instance);
  const skip = (error: unknown): undefined => {
    if (!(error instanceof CibError)) throw error;
    caller.warn(`ldirectord: virtual servers may remain: ${error.located}\n`);
  };
  const cleanup =
    recorded ?? (await loadConfiguration(instance.file).then(({ configuration }) => cleanupOf(configuration), skip));
  if (!cleanup) return;
  await removeServices(new Set(cleanup.services), caller.env);
  const stopOther = async (name: string): Promise<void> => stopInstance(findInstance(name), caller, graceMs / 3);
  await Promise.all(cleanup.others.map((name) => stopOther(name).catch(skip)));
}

async function exitsWithin(instance: Instance, pid: number, timeoutMs: number): Promise<boolean> {
  for (const deadline = clock.monotonic() + timeoutMs; isDirector(instance, pid); await pause(POLL_INTERVAL_MS))
    if (clock.monotonic() >= deadline) return false;
  return true;
}

async function removeServices(keys: ReadonlySet<string>, env: Environment): Promise<void> {
  const engine = await openEngine(env);
  const installed = (await engine.read()).filter((service) => keys.has(serviceKey(service)));
  if (installed.length > 0) await engine.apply(changesBetween(installed, []));
}
