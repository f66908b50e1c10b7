/** The real CIB daemon in this process, on a disk in memory and a clock that the test sets. */
import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { Driver } from '../../../../daemon/cib/driver.js';
import { serve } from '../../../../daemon/cib/server.js';
import { LIMITS } from '../../../../daemon/cib/settings.js';
import { socketPaths } from '../../../../lib/ipc/location.js';
import { Children } from '../../../daemon/cib/child.js';
import { Disk } from '../../../daemon/cib/disk.js';
import { ALONE } from '../../../daemon/cib/simulation.js';

export const START_MS = 1_700_000_000_000;

const SETTINGS = { checkpointBytes: 1e9, checkpointDelay: 1e9, historyBytes: 1e9 };

export interface Daemon {
  /** Let time pass, and the daemon act on it. */
  advance(milliseconds: number): Promise<void>;
  stop(): Promise<void>;
}

/**
 * @param directory what clients have in `METRONOME_DIR`
 * @param stored the files of the CIB directory, by name
 */
export async function startDaemon(
  directory: string,
  stored: Readonly<Record<string, string | Buffer>>,
): Promise<Daemon> {
  let now = START_MS;
  const disk = new Disk();
  for (const [name, content] of Object.entries(stored)) disk.put(`/cib/${name}`, content);
  const log = () => {};
  const pause = async () => {};
  const files = disk.files({ turn: pause, failure: () => undefined });
  const host = { files, directory: '/cib', boot: 'boot', settings: SETTINGS, log, now: () => now, pause };
  let child: Promise<void> | undefined;
  const runRollback = (revision: string) => (child = new Children().run(driver, revision, host.now));
  const driver: Driver = await Driver.start({ ...host, openOrdering: ALONE, runRollback });
  const path = socketPaths('cib', { METRONOME_DIR: directory })[0] as string;
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  const serving = await serve({ driver, limits: LIMITS, path, node: 'n1', log });
  return {
    async advance(milliseconds) {
      now += milliseconds;
      driver.tick();
      await child;
    },
    async stop() {
      serving.close();
      await driver.stop();
      serving.drop();
    },
  };
}
