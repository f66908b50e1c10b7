import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { alertsFor } from '../../lib/agents/alerts/alert.js';
import { readRecipients } from '../../lib/agents/alerts/recipients.js';
import { guarded } from '../../lib/clients/cib/guard.js';
import { openLive } from '../../lib/clients/cib/live.js';
import { connectExecutor } from '../../lib/clients/executor/live.js';
import { openMembership } from '../../lib/clients/membership/open.js';
import { connectWithRetry, reconnecting } from '../../lib/clients/retry.js';
import { runDirectories } from '../../lib/ipc/location.js';
import { serve } from '../../lib/ipc/service.js';
import { systemAccounts } from '../../lib/os/accounts.js';
import { runDaemon } from '../../lib/os/processes/lifetime.js';
import { systemClock } from '../../lib/os/time/clock.js';
import { AttributesDriver } from './driver.js';
import { equivalentRequests, maskedReply, narrowedRequest } from './permission.js';
import { StatusSection } from './status.js';
import type { AttributeAlert } from './writes.js';

const NAME = 'pacemaker-attrd';

/**
 * Runs the attribute manager until it is stopped.
 * @returns the exit status
 */
export const runAttributes = (args: readonly string[]): Promise<number> =>
  runDaemon(NAME, args, async ({ log, standAlone }, lifetime) => {
    const { env } = process;
    log('notice', `Starting Pacemaker node attribute manager${standAlone ? ' in standalone mode' : ''}`);
    const section = new StatusSection(() => openLive(env, NAME, { command: NAME }));
    const engine = standAlone ? { METRONOME_ENGINE: 'alone' } : {};
    const membership = await connectWithRetry(() => openMembership({ ...env, ...engine }, systemClock), systemClock);
    let overwritten = (_by: string) => {};
    let alertsSection: Element | undefined;
    const readAlerts = (alerts: Element | undefined) => {
      alertsSection = alerts;
    };
    const executor = reconnecting(() => connectExecutor(env, NAME), systemClock);
    const runAlerts = async (change: AttributeAlert) => {
      const now = new Date(systemClock.now());
      for (const run of alertsFor({ kind: 'attribute', ...change }, readRecipients(alertsSection, now), now)) {
        const send = async () => (await executor()).alert(run);
        // If the executor exits during the request, retry once on a new connection.
        await send().catch((error: unknown) => {
          if (error instanceof CibError && error.code === 'ENOTCONN') return send();
          throw error;
        });
      }
    };
    const closed = () => {
      // Operators search logs for Pacemaker's name of the socket.
      log('error', 'Connection to cib_rw closed');
      lifetime.lose('the CIB manager');
    };
    const watcher = { overwritten: (by: string) => overwritten(by), alerts: readAlerts, closed };
    // Connect to the CIB first, so that the peers' values can be written at once.
    if (!standAlone) await connectWithRetry(() => section.watch(watcher), systemClock);
    const driver = await AttributesDriver.start({
      membership,
      log,
      standAlone,
      clock: systemClock,
      pid: process.pid,
      isRespawned: env['PCMK_respawned'] === 'true',
      findRemote: async (node) => (standAlone ? undefined : section.findRemote(node)),
      write: async (write) => {
        await section.write(write);
        for (const change of write.alerts)
          runAlerts(change).catch((error: Error) => log('error', `Could not execute alerts: ${error.message}`));
      },
    });
    overwritten = (by) => driver.overwritten(by);
    const path = `${runDirectories(env)[0]}/attributes`;
    const service = guarded(driver, equivalentRequests(driver), env, NAME, narrowedRequest(driver), maskedReply);
    const close = await serve(service, {
      path,
      mode: 0o666,
      accounts: systemAccounts,
      log,
    });
    log('notice', 'Pacemaker node attribute manager successfully started and accepting connections');
    membership.onClosed(() => lifetime.lose('Corosync process group'));
    return () => {
      log('info', 'Shutting down attribute manager');
      close();
      driver.stop();
    };
  });
