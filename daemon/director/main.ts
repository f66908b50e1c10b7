import { writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { openEngine } from '../../lib/ipvs/open.js';
import { startDaemon } from '../../lib/os/processes/subdaemon.js';
import { systemClock as clock } from '../../lib/os/time/clock.js';
import { recordCleanup, removeRunFiles } from './cleanup.js';
import { DirectorDriver, loadConfiguration } from './driver.js';
import type { Instance } from './instance.js';
import { openDirectorLog } from './log.js';

/** How long to wait for the `execute` instances to stop, and for queued fallback commands. */
const STOP_TIMEOUT_MS = 10_000;

/**
 * Run the director until a signal stops it.
 * @param foreground log to standard output, and write no PID file
 * @param ready called when the table has been written
 * @throws CibError if the configuration is invalid, or the host has no forwarding engine
 */
export async function runDirector(instance: Instance, foreground: boolean, ready: () => void): Promise<void> {
  const { file, name, pidFile } = instance;
  const { text, configuration } = await loadConfiguration(file);
  const log = openDirectorLog(foreground ? undefined : configuration.log, name, clock.now);
  log(`Starting Linux Director Daemon with pid: ${process.pid}`);
  const engine = await openEngine(process.env);
  log(`Forwarding engine: ${engine.name}`);
  const stopping: Promise<unknown>[] = [];
  const controlInstances = (action: string, names: readonly string[]) => {
    for (const other of names) {
      const ended = new Promise((resolve) => startDaemon('ldirectord', resolve, { args: [other, action] }));
      if (action === 'stop') stopping.push(ended);
    }
  };
  const driver = new DirectorDriver(file, engine, clock, log, process.env, controlInstances, (current) => {
    if (!foreground) recordCleanup(instance, current);
  });
  const stop = (signal: NodeJS.Signals) => {
    log(`Linux Director Daemon terminated on signal: ${signal.slice('SIG'.length)}`);
    driver.stop();
  };
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGQUIT'] as const) process.on(signal, stop);
  process.on('SIGHUP', () => {
    log('Reloading Linux Director Daemon config on signal');
    void driver.reload();
  });
  await driver.start(text, configuration);
  // A foreground process is tracked by its supervisor
  if (!foreground) writeFileSync(pidFile, `${process.pid}\n`);
  ready();
  await driver.ended;
  // Wait for the `execute` instances to exit, or a restart would find them still running.
  await Promise.race([Promise.all([...stopping, driver.lastCommand]), pause(STOP_TIMEOUT_MS)]);
  if (!foreground) removeRunFiles(instance);
  // Pending checks would keep the process alive until they time out
  process.exit();
}
