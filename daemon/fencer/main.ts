import type { LiveClient } from '../clients/cib/client.js';
import { guarded } from '../clients/cib/guard.js';
import { openLive } from '../clients/cib/live.js';
import { concerns } from '../clients/cib/touches.js';
import { openMembership } from '../clients/membership/open.js';
import { untilThere } from '../clients/patience.js';
import { systemAccounts } from '../host/accounts.js';
import type { Log } from '../host/logging/log.js';
import { runDaemon } from '../host/processes/lifetime.js';
import { PANIC } from '../host/processes/panic.js';
import { systemClock as clock } from '../host/time/clock.js';
import { runDirectories } from '../ipc/location.js';
import { serve } from '../ipc/service.js';
import { hostFenceAgents } from './agents.js';
import { FencerDriver } from './driver.js';
import { equivalentRequests } from './permission.js';

const NAME = 'pacemaker-fenced';

/** Run the fencer until it is told to stop. @returns the exit status */
export const runFencer = (args: readonly string[]): Promise<number> =>
  runDaemon(NAME, args, async ({ log, standAlone }, lifetime) => {
    const { env } = process;
    log('notice', 'Starting Pacemaker fencer');
    const engine = standAlone ? { METRONOME_ENGINE: 'alone' } : {};
    const membership = await untilThere(() => openMembership({ ...env, ...engine }, clock), clock);
    const { run, describe } = hostFenceAgents(env, log);
    const driver = await FencerDriver.start({
      ...{ membership, clock, log, run, describe, random: Math.random, uuid: () => crypto.randomUUID() },
      panic: () => panic(log),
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
    // A new process reads the CIB anew; but first what has been begun comes to its end.
    if (!standAlone)
      void followCib(driver, membership.self.name).then(() =>
        driver.idle().then(() => lifetime.lose('the CIB manager')),
      );
    return () => {
      log('info', 'Shutting down fencer');
      close();
      driver.stop();
    };
  });

/** Milliseconds in which further changes of the configuration come together. */
const SETTLING = 50;

/** Keep to what the CIB says. Settles when its daemon has ended. */
async function followCib(driver: FencerDriver, node: string): Promise<void> {
  // It brings the scheduler along, which would hold up the start.
  const { FENCING, readConfiguration } = await import('./configuration.js');
  const watchdogSeconds = Number(process.env['SBD_WATCHDOG_TIMEOUT'] ?? '') || undefined;
  const client = await openWhenThere();
  const closed = new Promise<void>((resolve) => client.onClosed(resolve));
  const read = async () => {
    const { output } = await client.call({ operation: 'query' });
    if (output) await driver.configure(readConfiguration(output, { node, now: clock.now(), watchdogSeconds }));
  };
  let planned = false;
  await client.subscribe(({ patch }) => {
    if (planned || !concerns(patch, FENCING)) return;
    planned = true;
    const reading = new Promise<void>((settled) => clock.after(SETTLING, settled)).then(() => {
      planned = false;
      return read();
    });
    driver.awaitConfiguration(reading);
  }, FENCING);
  await read().catch(() => {});
  await closed;
}

/** Fencing works without the CIB: it may take its time. */
async function openWhenThere(): Promise<LiveClient> {
  for (;;) {
    try {
      return await untilThere(() => openLive(process.env, NAME, { command: NAME }), clock);
    } catch {}
  }
}

function panic(log: Log): void {
  log('error', 'Watchdog self-fencing required: panicking the local host');
  process.exit(PANIC);
}
