import type { Request, Version } from '../../cib/operations/request.js';
import type { CibError } from '../../cib/result/error.js';
import { clusterOrdering } from '../../daemon/cib/cluster.js';
import { Driver } from '../../daemon/cib/driver.js';
import type { SecretDirectory } from '../../daemon/cib/secrets/copy.js';
import type { Membership } from '../../lib/clients/membership/membership.js';
import { withTimeouts } from '../../lib/os/fs/timeouts.js';
import type { ClusterEvent } from '../../lib/os/logging/events.js';
import type { Disk } from '../daemon/cib/disk.js';
import { DiskHealth } from './disk-health.js';
import type { Host } from './host.js';
import type { Random } from './random.js';

/** How a request ended: the text of its result, or the error. */
export type Answer = { readonly text: string; readonly version: Version } | CibError;

/** A CIB daemon on a simulated node, and its clients. */
export interface SimulatedCib {
  /** Settles when the request has been answered; never, if the node crashes before. */
  ask(request: Request): Promise<Answer>;
  readonly driver: Driver;
}

const DIRECTORY = '/var/lib/pacemaker/cib';
const TICK = 1000;

/**
 * Start the CIB daemon of a node.
 * @param boot names the machine's present run
 */
export async function startCib(
  host: Host,
  random: Random,
  disk: Disk,
  boot: string,
  membership: Membership,
  pid: number,
  log: (text: string, event?: ClusterEvent) => void,
  health: DiskHealth = new DiskHealth(),
  runRollback: (driver: Driver, revision: string) => Promise<void> = () => Promise.reject(new Error('not simulated')),
  secretDirectory?: SecretDirectory,
): Promise<SimulatedCib> {
  const wait = (longest: number) => new Promise<void>((resolve) => host.after(random.between(0, longest), resolve));
  const driver: Driver = await Driver.start({
    files: withTimeouts(disk.files(health.fate(host, random)), host.clock),
    directory: DIRECTORY,
    boot,
    settings: { checkpointBytes: 20_000, checkpointDelay: 5000, historyBytes: 20_000 },
    log: (level, text, event) => log(`${level}: ${text}`, event),
    now: host.clock.now,
    pause: () => wait(0),
    runRollback: (revision) => runRollback(driver, revision),
    secretDirectory,
    openOrdering: clusterOrdering(
      membership,
      pid,
      (level, text) => log(`${level}: ${text}`),
      () => {},
    ),
  });
  const tick = () => {
    driver.tick();
    host.after(TICK, tick);
  };
  host.after(TICK, tick);
  let client = 0;
  return {
    driver,
    ask: (request) =>
      new Promise((resolve) => {
        const id = ++client;
        const settle = (answer: Answer) => {
          resolve(answer);
          driver.gone(id);
        };
        driver.attach(id, {
          done: (_, version, output) => settle({ version, text: output?.join('') ?? '' }),
          failed: (_, error) => settle(error),
          event: () => {},
          flush: () => {},
        });
        driver.submit(id, 1, { ...request, origin: { user: 'root', client: 'test', ...request.origin } });
      }),
  };
}
