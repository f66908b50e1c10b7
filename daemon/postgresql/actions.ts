/** The OCF actions. They give orders to the keeper and read its status, except that they stop the server themselves. */
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { CibError } from '../../cib/result/error.js';
import { connectAttributes } from '../../lib/clients/attributes/live.js';
import { type Account, systemAccounts } from '../../lib/os/accounts.js';
import type { Environment } from '../../lib/os/environment.js';
import { readIfReadable } from '../../lib/os/fs/read.js';
import { withTimeout } from '../../lib/os/time/timeout.js';
import type { Report } from './core/view.js';
import { homeOf, layoutProblem, tablespaceProblem } from './layout.js';
import {
  nodeOf,
  parameter,
  parameterProblem,
  policyOf,
  resourceOf,
  serverParametersOf,
  settingsOf,
} from './parameters.js';
import { recordDirectory, takenDirectories } from './residence.js';
import {
  ELECTION_TIMEOUT_MS,
  hasPromoted,
  type Orders,
  type RunFiles,
  type Settings,
  type Status,
  sinceBoot,
} from './run-files.js';
import { isAlive, serverProcesses, stopServer, waitUntil } from './server/processes.js';
import { parseSettings } from './server/settings-parameter.js';
import { becomeUser, endKeeper, PROGRAM, replaceKeeper } from './supervise.js';

const OCF = { success: 0, error: 1, notInstalled: 5, notConfigured: 6, notRunning: 7, promoted: 8, failedPromoted: 9 };

export interface ActionResult {
  readonly exit: number;
  readonly reason?: string | undefined;
}

const SUCCESS: ActionResult = { exit: OCF.success };
const failed = (reason: string | undefined, exit = OCF.error): ActionResult => ({ exit, reason });

/** A keeper that has not finished a turn for this long is replaced. */
const HUNG_AFTER_MS = 45_000;
const UNWATCHED_LIMIT_MS = 120_000;
/** For this long, a recurring monitor does not count a failure that the controller has already recorded. */
const RECOVERY_DUE_MS = 10_000;
const ANNOUNCE_TIMEOUT_MS = 3000;
/** Shares of the action's timeout. */
const SHARE = { fastShutdown: 0.45, waiting: 0.8 };

export class Actions {
  private readonly timeoutMs: number;
  private readonly deadline: number;

  constructor(
    private readonly files: RunFiles,
    private readonly env: Environment,
  ) {
    this.timeoutMs = Number(parameter(env, 'CRM_meta_timeout') ?? 60_000);
    this.deadline = sinceBoot() + this.timeoutMs * SHARE.waiting;
  }

  /** Those of the started resource; undefined if PostgreSQL is not installed. */
  private installed(): Settings | undefined {
    try {
      return this.files.orders()?.settings ?? settingsOf(this.env);
    } catch (error) {
      if (error instanceof CibError) return undefined;
      throw error;
    }
  }

  /** Whether a server on that directory is this resource's to stop. */
  private owns({ resource, layout }: Settings): boolean {
    if (this.files.orders()) return true;
    if (takenDirectories(this.env, resource).has(layout.datadir)) return false;
    return parameter(this.env, 'datadir') !== undefined || existsSync(homeOf(layout));
  }

  private problem(): ActionResult | undefined {
    const invalid = parameterProblem(this.env);
    if (invalid) return failed(invalid, OCF.notConfigured);
    if (readIfReadable('/proc/sys/fs/suid_dumpable')?.trim() === '1')
      return failed("fs.suid_dumpable=1 would let the database's user trace the agent: set it to 0", OCF.notInstalled);
    try {
      const { layout, user } = settingsOf(this.env);
      const missing = systemAccounts().byName(user) ? layoutProblem(layout) : `The user ${user} does not exist`;
      return missing === undefined ? undefined : failed(missing, OCF.notInstalled);
    } catch (error) {
      if (error instanceof CibError) return failed(error.message, OCF.notInstalled);
      throw error;
    }
  }

  validate(): ActionResult {
    const { error, ignored } = parseSettings(serverParametersOf(this.env).settings);
    const invalid = parameterProblem(this.env) ?? error ?? ignored;
    // Level 10 asks whether it would start here, which a mistake in the settings does not prevent.
    if (this.env['OCF_CHECK_LEVEL'] !== '10') return invalid ? failed(invalid, OCF.notConfigured) : SUCCESS;
    const problem = this.problem();
    const tablespaces = problem ? undefined : tablespaceProblem(settingsOf(this.env).layout);
    return problem ?? (tablespaces ? failed(tablespaces) : SUCCESS);
  }

  /** Passes on the current parameters, since a secret can change without an action of its own. */
  private order(orders: Orders): void {
    const settings = { ...orders.settings, policy: policyOf(this.env) };
    const password = parameter(this.env, 'password');
    const account = systemAccounts().byName(settings.user) as Account;
    if (password !== undefined && !parameterProblem(this.env)) this.files.setPassword(password, account);
    this.files.setParameters(serverParametersOf(this.env), account);
    this.files.order({ ...orders, settings });
    recordDirectory(this.env, settings.resource, settings.layout);
  }

  /** Waits for a status. It replaces a keeper that has died or hangs, which leaves the server running. */
  private async status({ run }: Orders, isWanted: (status: Status) => boolean = () => true): Promise<Status> {
    let since = sinceBoot() - HUNG_AFTER_MS;
    const isFresh = (status: Status | undefined): status is Status => status !== undefined && status.at >= since;
    const isNew = Number(this.files.keeper()?.start) * 10 > since;
    if (!isAlive(this.files.keeper()) || !(isFresh(this.files.status(run)) || isNew)) {
      since = sinceBoot();
      await replaceKeeper(this.files, this.env);
    }
    let status: Status | undefined;
    const isThere = (): boolean => {
      status = this.files.status(run);
      return isFresh(status) && isWanted(status);
    };
    await waitUntil(() => isThere() || !isAlive(this.files.keeper()), this.deadline - sinceBoot());
    if (isThere()) return status as Status;
    const problem = isAlive(this.files.keeper()) ? 'Timed out' : 'The keeper has exited';
    throw new Error([problem, status?.reason ?? []].flat().join(': '));
  }

  private async begin(settings: Settings): Promise<ActionResult> {
    const orders = { run: randomUUID(), settings };
    this.order(orders);
    const { failure } = await this.status(orders);
    return failure === undefined ? SUCCESS : failed(failure);
  }

  async start(): Promise<ActionResult> {
    if (this.files.orders()) return SUCCESS;
    const problem = this.problem();
    if (problem) return problem;
    const settings = settingsOf(this.env);
    const { datadir } = settings.layout;
    const other = takenDirectories(this.env, settings.resource).get(datadir);
    if (other !== undefined) return failed(`The resource ${other} uses ${datadir}: set another datadir`);
    if (serverProcesses(datadir).length > 0) return failed(OUTSIDE);
    this.files.create(systemAccounts().byName(settings.user) as Account);
    return this.begin(settings);
  }

  /** @returns why something may still run */
  private async halt({ layout }: Settings): Promise<string | undefined> {
    const run = this.files.orders()?.run;
    const isFrozen = run !== undefined && this.files.status(run)?.isFrozen;
    if (!(await endKeeper(this.files))) return 'The keeper does not end';
    const isStopped = await stopServer(layout.datadir, isFrozen ? 0 : this.timeoutMs * SHARE.fastShutdown);
    return isStopped ? undefined : 'Processes of the server do not end after SIGKILL';
  }

  async stop(): Promise<ActionResult> {
    const settings = this.installed();
    const isOwn = settings !== undefined && this.owns(settings);
    const problem = isOwn && (await this.halt(settings));
    if (problem) return failed(problem);
    this.files.clear();
    await this.announceStop(settings, isOwn);
    return SUCCESS;
  }

  /**
   * Tells the others whether this node has data, and the operator what it owes the archive. The process is unprivileged afterwards.
   * @param releases whether the server has just been stopped, and the data is left to the operator
   */
  private async announceStop(settings: Settings | undefined, releases = false): Promise<void> {
    if (settings && this.owns(settings)) recordDirectory(this.env, settings.resource, settings.layout);
    const announce = async (): Promise<void> => {
      const { Bulletin } = await import('./keeper/cluster.js');
      const { Disk } = await import('./keeper/disk.js');
      const { Backlog } = await import('./server/archive.js');
      const node = settings?.node ?? nodeOf(this.env);
      const bulletin = new Bulletin(await connectAttributes(this.env, PROGRAM), resourceOf(this.env), node);
      const account = settings && systemAccounts().byName(settings.user);
      if (!settings || !account) return bulletin.publish({ node });
      becomeUser(account);
      const disk = new Disk(settings.layout);
      let report: Report | undefined;
      try {
        const ledger = disk.ledger();
        const database = ledger?.database ?? disk.data(ledger)?.database;
        report = { node, database, promised: ledger?.promised, wasFounded: settings.wasFounded };
        if (releases) await disk.release();
        const warning = new Backlog(settings.layout).gapWhileStopped(ledger?.wasElected === true);
        bulletin.advice = { warning, archive: warning && 'failing' };
      } finally {
        // If the disk has failed, the keeper's last report and score must still go.
        await bulletin.publish(report);
      }
    };
    // Without the report, the first primary waits. A failed stop would fence the node.
    await withTimeout(ANNOUNCE_TIMEOUT_MS, announce()).catch(() => {});
  }

  async monitor(): Promise<ActionResult> {
    const orders = this.files.orders();
    if (!orders) {
      const settings = this.installed();
      if (settings && this.owns(settings) && serverProcesses(settings.layout.datadir).length > 0)
        return failed(OUTSIDE);
      await this.announceStop(settings);
      return { exit: OCF.notRunning };
    }
    this.order(orders);
    const status = await this.status(orders).catch((error: Error) => {
      // A keeper cannot start while a daemon of the cluster respawns, which is no fault of the server.
      const last = this.files.status(orders.run);
      if (last && isAlive(last.server) && sinceBoot() < last.at + UNWATCHED_LIMIT_MS) return last;
      throw error;
    });
    const { failure, recordedAt } = status;
    const isPromoted = hasPromoted(status, orders);
    const isProbe = Number(parameter(this.env, 'CRM_meta_interval') ?? 0) === 0;
    const isCounted = !isProbe && recordedAt !== undefined && sinceBoot() < recordedAt + RECOVERY_DUE_MS;
    if (failure !== undefined && !isCounted) return failed(failure, isPromoted ? OCF.failedPromoted : OCF.error);
    return { exit: isPromoted ? OCF.promoted : OCF.success };
  }

  reload(): ActionResult {
    const orders = this.files.orders();
    const invalid = parameterProblem(this.env);
    if (invalid) return failed(invalid, OCF.notConfigured);
    if (orders) this.order(orders);
    return orders ? SUCCESS : { exit: OCF.notRunning };
  }

  async promote(): Promise<ActionResult> {
    const before = this.files.orders();
    if (!before) return { exit: OCF.notRunning };
    const attempt = before.attempt ?? { id: randomUUID(), deadline: sinceBoot() + ELECTION_TIMEOUT_MS };
    this.order({ ...before, attempt });
    const { id } = attempt;
    const status = await this.status(before, (each) => [each.promoted, each.refused].includes(id) || !!each.failure);
    if (status.refused !== id) return status.failure === undefined ? SUCCESS : failed(status.failure);
    this.order({ ...before, attempt: undefined });
    return failed(`Promotion refused: ${status.reason ?? 'another node is the primary, or this one is not ready'}`);
  }

  /** After a refused promotion, the server keeps running. */
  async demote(): Promise<ActionResult> {
    const orders = this.files.orders();
    if (!orders?.attempt) return orders ? SUCCESS : { exit: OCF.notRunning };
    const problem = await this.halt(orders.settings);
    if (problem) return failed(problem);
    // A stop usually follows a failure, so a launch would only delay the failover. Otherwise, the next monitor launches.
    if (this.files.status(orders.run)?.failure !== undefined)
      this.order({ run: randomUUID(), settings: orders.settings });
    // A server that does not start again is demoted too. The next monitor reports it.
    else await this.begin(orders.settings);
    return SUCCESS;
  }
}

const OUTSIDE = 'PostgreSQL was started outside the cluster: disable its service';
