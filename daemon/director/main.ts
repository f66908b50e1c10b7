import { rmSync, writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { openEngine } from '../../lib/ipvs/open.js';
import { startDaemon } from '../../lib/os/processes/subdaemon.js';
import { systemClock as clock } from '../../lib/os/time/clock.js';
import { DirectorDriver, loadConfiguration } from './driver.js';
import type { Instance } from './instance.js';
import { openDirectorLog } from './log.js';

/** Milliseconds that the directors which `execute` names get to stop. */
const STOP_TIMEOUT_MS = 10_000;

/**
 * Spread connections as a configuration says, until a signal ends it.
 * @param shown log to standard output
 * @param ready called when connections are spread
 * @throws CibError if the configuration is wrong, or this host can't do it
 */
export async function runDirector({ file, name, pidFile }: Instance, shown: boolean, ready: () => void): Promise<void> {
  const { text, configuration } = await loadConfiguration(file);
  const log = openDirectorLog(shown ? undefined : configuration.log, name, clock.now);
  log(`Starting Linux Director Daemon with pid: ${process.pid}`);
  const engine = await openEngine(process.env);
  log(`Forwarding engine: ${engine.name}`);
  const stopping: Promise<unknown>[] = [];
  const others = (order: string, names: readonly string[]) => {
    for (const other of names) {
      const ended = new Promise((resolve) => startDaemon('ldirectord', resolve, { args: [other, order] }));
      if (order === 'stop') stopping.push(ended);
    }
  };
  const driver = new DirectorDriver(file, engine, clock, log, process.env, others);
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
  // Who stays in the foreground is looked after by somebody else
  if (!shown) writeFileSync(pidFile, `${process.pid}\n`);
  ready();
  await driver.ended;
  // A restart would otherwise find them running, just before they end
  await Promise.race([Promise.all(stopping), pause(STOP_TIMEOUT_MS)]);
  if (!shown) rmSync(pidFile, { force: true });
  // Checks of servers that are silent would keep it until their time is over
  process.exit();
}
