import { judgeWatchdogTimeout, selfFencingTime, watchdogSeconds } from '../../cib/options/watchdog.js';
import type { Element } from '../../cib/xml/element.js';
import { hostSecrets } from '../../lib/agents/secrets.js';
import type { LiveClient } from '../../lib/clients/cib/client.js';
import { guarded } from '../../lib/clients/cib/guard.js';
import { openLive } from '../../lib/clients/cib/live.js';
import { concerns } from '../../lib/clients/cib/touches.js';
import { openMembership } from '../../lib/clients/membership/open.js';
import { connectWithRetry } from '../../lib/clients/retry.js';
import { AgentRecords } from '../../lib/fencing/agent-records.js';
import { hostFenceAgents } from '../../lib/fencing/agents.js';
import { runDirectories } from '../../lib/ipc/location.js';
import { serve } from '../../lib/ipc/service.js';
import { systemAccounts } from '../../lib/os/accounts.js';
import { InvariantViolation } from '../../lib/os/invariant.js';
import type { Log } from '../../lib/os/logging/log.js';
import { runDaemon } from '../../lib/os/processes/lifetime.js';
import { PANIC } from '../../lib/os/processes/panic.js';
import { nodeBootId } from '../../lib/os/processes/process.js';
import { prepareReset } from '../../lib/os/processes/reset.js';
import { systemClock as clock } from '../../lib/os/time/clock.js';
import { FencerDriver } from './driver.js';
import { equivalentRequests } from './permission.js';

const NAME = 'pacemaker-fenced';

/**
 * Run the fencer until it shuts down.
 * @returns the exit status
 */
export const runFencer = (args: readonly string[]): Promise<number> =>
  runDaemon(NAME, args, async ({ log, standAlone }, lifetime) => {
    const { env } = process;
    log('notice', 'Starting Pacemaker fencer');
    const records = new AgentRecords(`${runDirectories(env)[0]}/fence-agents`, log);
    records.killOrphans();
    await prepareReset();
    const engine = standAlone ? { METRONOME_ENGINE: 'alone' } : {};
    const membership = await connectWithRetry(() => openMembership({ ...env, ...engine }, clock), clock);
    const { run, describe } = hostFenceAgents(env, log, records, hostSecrets(env, NAME, clock));
    const cib = standAlone ? undefined : connectToCib();
    const driver = await FencerDriver.start({
      membership,
      clock,
      log,
      run,
      describe,
      random: Math.random,
      uuid: () => crypto.randomUUID(),
      followsCib: !standAlone,
      boot: nodeBootId(env),
      panic: () => panic(log),
      async hasLeftResourcesRunning(target) {
        if (!cib) return false;
        const { hasLeftResourcesRunning } = await import('./left-running.js');
        return hasLeftResourcesRunning(await cib, target, clock.now());
      },
    });
    const path = `${runDirectories(env)[0]}/fencer`;
    const close = await serve(guarded(driver, equivalentRequests, env, NAME), {
      path,
      mode: 0o666,
      accounts: systemAccounts,
      log,
    });
    log('notice', 'Pacemaker fencer successfully started and accepting connections');
    membership.onClosed(() => lifetime.lose('cluster layer'));
    if (cib) void watchCib(driver, cib, membership.self.name, log).then(() => lifetime.lose('the CIB manager'));
    return () => {
      log('info', 'Shutting down fencer');
      close();
      driver.stop();
      records.killOrphans();
    };
  });

/** Configuration changes within this time are read together. */
const CONFIGURATION_DEBOUNCE_MS = 50;
/** Retries have no limit, so they outlast any stall of the cluster layer. */
const RETRY_INTERVAL_MS = 2000;

const pause = (milliseconds: number) => new Promise<void>((resolve) => clock.after(milliseconds, resolve));

/** Apply the CIB's fencing configuration and its changes. Resolves when the CIB manager exits. */
async function watchCib(driver: FencerDriver, connecting: Promise<LiveClient>, node: string, log: Log): Promise<void> {
  // Loaded lazily: this module imports the scheduler, which would delay start-up.
  const { FENCING, readConfiguration } = await import('../../lib/fencing/configuration.js');
  const sbd = watchdogSeconds(process.env['SBD_WATCHDOG_TIMEOUT']);
  const client = await connecting;
  const closed = new Promise<void>((resolve) => client.onClosed(resolve));
  let isScheduled = false;
  let lastTimeout: number | undefined;
  const read = async (delay: number): Promise<void> => {
    isScheduled = true;
    await pause(delay);
    isScheduled = false;
    try {
      const output = await queryWithoutStatus(client);
      if (!output) return;
      const configuration = readConfiguration(output, { node, now: clock.now(), watchdogSeconds: sbd });
      const timeout = configuration.watchdog?.timeout;
      if (sbd && timeout && timeout !== lastTimeout && judgeWatchdogTimeout(timeout / 1000, sbd) !== 'safe')
        log(
          'warning',
          `fencing-watchdog-timeout should be at least ${selfFencingTime(sbd)}s with SBD_WATCHDOG_TIMEOUT=${sbd}`,
        );
      lastTimeout = timeout;
      driver.configure(configuration);
    } catch (error) {
      if (error instanceof InvariantViolation) throw error;
      log('warning', `Could not read the fencing configuration (will retry): ${(error as Error).message}`);
      if (!isScheduled) void read(RETRY_INTERVAL_MS);
    }
  };
  try {
    await client.subscribe(({ patch }) => {
      if (!isScheduled && concerns(patch, FENCING)) driver.awaitConfiguration(read(CONFIGURATION_DEBOUNCE_MS));
    }, FENCING);
  } catch {
    // The caller exits, and the next process subscribes anew.
    return;
  }
  driver.awaitConfiguration(read(0));
  await closed;
}

/** Omits the status section, which is most of the CIB and does not affect fencing devices. */
async function queryWithoutStatus(client: LiveClient): Promise<Element | undefined> {
  const [{ output: root }, { output: configuration }] = await Promise.all([
    client.call({ operation: 'query', options: { noChildren: true } }),
    client.call({ operation: 'query', section: 'configuration' }),
  ]);
  if (configuration) root?.append(configuration);
  return root;
}

/** Retries without limit, because manual confirmation and the history work without the CIB. */
async function connectToCib(): Promise<LiveClient> {
  for (;;) {
    try {
      return await connectWithRetry(() => openLive(process.env, NAME, { command: NAME }), clock);
    } catch {
      await pause(RETRY_INTERVAL_MS);
    }
  }
}

function panic(log: Log): void {
  log('error', 'Watchdog self-fencing required: panicking the local host');
  process.exit(PANIC);
}
