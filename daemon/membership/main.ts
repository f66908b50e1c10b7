import { randomBytes } from 'node:crypto';
import { lookup } from 'node:dns/promises';
import { readFileSync } from 'node:fs';
import { hostname, networkInterfaces } from 'node:os';
import { CibError, fromFileError } from '../../cib/result/error.js';
import { CopyStore } from '../../lib/agents/stand-ins/store.js';
import type { MembershipRequest } from '../../lib/clients/membership/embedded.js';
import type { AdministrativeRequest } from '../../lib/clients/membership/embedded-administration.js';
import { parseDocument, type Section, valuesAt } from '../../lib/corosync/document.js';
import { checkOptions } from '../../lib/corosync/options.js';
import { runDirectories } from '../../lib/ipc/location.js';
import { type Caller, serve } from '../../lib/ipc/service.js';
import { systemAccounts } from '../../lib/os/accounts.js';
import { type Log, openLog } from '../../lib/os/logging/log.js';
import { lockCode, raisePriority } from '../../lib/os/processes/priority.js';
import { onSignals } from '../../lib/os/processes/process.js';
import { detach } from '../../lib/os/processes/subdaemon.js';
import { writeAll } from '../../lib/os/stdio.js';
import { systemClock } from '../../lib/os/time/clock.js';
import { EngineAdministration } from './administration.js';
import {
  type Configuration,
  configurationMap,
  type Host,
  readConfiguration,
  withResolvedNames,
} from './configuration.js';
import { Driver } from './driver.js';
import type { ClientConfiguration } from './hub.js';
import { readKey } from './key.js';
import { watchInjectedFaults } from './lab-copy.js';
import { readOptions } from './options.js';

const NAME = 'corosync';
/** Corosync's exit statuses. */
const CANNOT_START = 1;
const BAD_CONFIGURATION = 8;

/**
 * Run the embedded engine until it is told to stop.
 * @returns the exit status
 */
export async function runCorosync(args: readonly string[]): Promise<number> {
  const options = readOptions(args, process.env);
  if ('text' in options) {
    writeAll(1, options.text);
    return options.status;
  }
  try {
    const settings = readSettings(options.file, await findHost(options.file));
    if (options.kind === 'test') return 0;
    // Create the log before a background start returns, so that callers can watch it.
    settings.log('notice', '[MAIN  ] Corosync Cluster Engine starting up');
    if (options.foreground) return await run(settings, options.file);
    detach(NAME, ['-f', ...args]);
    return 0;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    writeAll(2, `${NAME}: ${error.located}\n`);
    return BAD_CONFIGURATION;
  }
}

interface Settings extends Configuration {
  readonly host: Host;
  readonly clientConfiguration: ClientConfiguration;
  readonly authkey: Buffer;
  /** `system.sched_rr` */
  readonly realTime: boolean;
  readonly log: Log;
  /** The configuration map. */
  readonly map: ReadonlyMap<string, string>;
}

function readDocument(file: string): Section {
  const document = parseDocument(read(file).toString(), file);
  checkOptions(document, file);
  return document;
}

/** Called once: a reload must not depend on the resolver. */
function findHost(file: string): Promise<Host> {
  const addresses = Object.values(networkInterfaces()).flatMap((list) => (list ?? []).map(({ address }) => address));
  const host = { node: process.env['METRONOME_NODE'], name: hostname(), addresses };
  const resolve = async (name: string) => (await lookup(name, { all: true })).map(({ address }) => address);
  return withResolvedNames(readDocument(file), file, host, resolve);
}

/** @throws CibError if the file or the key is invalid */
function readSettings(file: string, host: Host): Settings {
  const document = readDocument(file);
  const configuration = readConfiguration(document, file, host);
  const map = configurationMap(document);
  const { self, nodes } = configuration;
  const clientConfiguration = {
    self,
    nodes: nodes.map(({ id, name }) => ({ id, name })),
    value: (key: string) => map.get(key),
  };
  const authkey = readKey(document, file, configuration);
  const realTime = valuesAt(document, 'system.sched_rr').at(-1) !== 'no';
  return { ...configuration, host, clientConfiguration, map, authkey, realTime, log: openConfiguredLog(document) };
}

function read(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (error) {
    throw fromFileError(error, file);
  }
}

function openConfiguredLog(document: Section): Log {
  const value = (name: string) => valuesAt(document, `logging.${name}`).at(-1);
  const file = value('to_logfile') === 'yes' ? value('logfile') : undefined;
  return openLog(NAME, value('debug') === 'on' ? 'debug' : 'info', systemClock.now, file);
}

async function run(first: Settings, file: string): Promise<number> {
  const { log, self, clientConfiguration, authkey } = first;
  let settings = first;
  if (!(await raisePriority(settings.realTime)))
    log('info', '[MAIN  ] could not set real-time priority: a busy host may delay the token');
  if (!(await lockCode())) log('info', '[MAIN  ] could not lock memory: paging may delay the token');
  const stopped = onSignals(['SIGTERM', 'SIGINT']);
  try {
    const reload = () => {
      settings = reconfigure(driver, file, first) ?? settings;
    };
    const driverHost = { clock: systemClock, log, random: randomBytes };
    log('notice', '[TOTEM ] Initializing transport (UDP/IP Unicast).');
    const driver: Driver = await Driver.start(settings, clientConfiguration, authkey, driverHost, reload);
    const copy = CopyStore.of(process.env);
    if (copy) void watchInjectedFaults(copy, driver, () => settings);
    const administration = new EngineAdministration({
      get configuration() {
        return settings;
      },
      get map() {
        return settings.map;
      },
      get quorum() {
        return driver.quorum;
      },
      get processes() {
        return driver.processes;
      },
      post: (event) => driver.post(event),
      ignore: (nodes) => {
        driver.ignored = new Set(nodes);
      },
      changed: () => driver.changed(),
    });
    const path = `${runDirectories(process.env)[0]}/membership`;
    const service = {
      request: (body: unknown, caller: Caller) => {
        // A client that can send to a group can change the cluster.
        if (!caller.privileged) throw new CibError('EACCES');
        const request = body as MembershipRequest | AdministrativeRequest;
        if (request.kind !== 'administer') return driver.hub.request(request, caller);
        if (request.call === 'shutDown' && !request.args[0] && driver.hub.isShutdownVetoed) throw new CibError('EBUSY');
        return administration.request(request);
      },
      data: (channel: number, body: Buffer, caller: Caller) => driver.hub.data(channel, body, caller),
      gone: (caller: Caller) => driver.hub.gone(caller),
    };
    const close = await serve(service, { path, mode: 0o666, accounts: systemAccounts, log });
    process.on('SIGHUP', reload);
    log('notice', `[MAIN  ] node ${self.id} (${self.name}) listening on ${path}`);
    // Scripts that start Corosync wait for this message.
    log('notice', '[MAIN  ] Completed service synchronization, ready to provide service.');
    void stopped.then(() => {
      log('notice', '[MAIN  ] Node was shut down by a signal');
      log('notice', '[SERV  ] Unloading all Corosync service engines.');
      driver.post({ kind: 'shutdown' });
    });
    await driver.stopped;
    close();
    driver.close();
    return 0;
  } catch (error) {
    log('error', `[MAIN  ] Fatal error: ${(error as Error).message}`);
    // Open sockets would otherwise keep the failed daemon alive.
    process.exit(CANNOT_START);
  }
}

/** Reload the configuration. An invalid one changes nothing. */
function reconfigure(driver: Driver, file: string, { host, log }: Settings): Settings | undefined {
  try {
    const settings = readSettings(file, host);
    driver.configure(settings, settings.clientConfiguration);
    log('notice', '[CFG   ] Config reload requested');
    return settings;
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    log('error', `[CFG   ] reload failed, keeping the current configuration: ${error.located}`);
    return undefined;
  }
}
