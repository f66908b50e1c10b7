import { exitText } from '../../cib/cluster/history/text.js';
import type { LauncherState } from '../../lib/clients/launcher/launcher.js';
import type { DaemonName } from '../../lib/ipc/location.js';
import { invariant } from '../../lib/os/invariant.js';
import type { ClusterEvent } from '../../lib/os/logging/events.js';
import type { LogEffect, LogLevel } from '../../lib/os/logging/log.js';
import { earliest, type Machine, type Tick } from '../../lib/os/machine.js';
import { FATAL, HELD, PANIC, SHUTDOWN_TIMED_OUT } from '../../lib/os/processes/panic.js';
import type { ProcessEnd } from '../../lib/os/processes/subdaemon.js';
import { Liveness, MAX_MISSED_PINGS, MAX_REFUSED_PINGS } from './liveness.js';

/** A daemon that the launcher supervises. */
export interface Subdaemon {
  readonly name: string;
  readonly socket: DaemonName;
  /** Whether the daemon exits when it loses the cluster layer. */
  readonly needsCluster: boolean;
}

/** In start order; they stop in reverse. */
export const SUBDAEMONS: readonly Subdaemon[] = [
  { name: 'pacemaker-based', socket: 'cib', needsCluster: true },
  { name: 'pacemaker-fenced', socket: 'fencer', needsCluster: true },
  { name: 'pacemaker-execd', socket: 'executor', needsCluster: false },
  { name: 'pacemaker-attrd', socket: 'attributes', needsCluster: true },
  { name: 'pacemaker-schedulerd', socket: 'scheduler', needsCluster: false },
  { name: 'pacemaker-controld', socket: 'controller', needsCluster: true },
];

export type LauncherEvent =
  /**
   * `survivors`: the process ids of daemons that have outlived an earlier launcher. `awaitsSbd`: wait for sbd's first
   * ping.
   */
  | { readonly kind: 'start'; readonly survivors?: ReadonlyMap<string, number>; readonly awaitsSbd?: boolean }
  /** sbd has pinged the launcher, or has disconnected after learning of the completed shutdown. */
  | { readonly kind: 'sbd-ping' | 'sbd-disconnected' }
  | { readonly kind: 'started'; readonly name: string; readonly pid: number }
  /** The exit status of a survivor is unknown, but its exit marker may show that it has failed. */
  | {
      readonly kind: 'ended';
      readonly name: string;
      readonly end: ProcessEnd | undefined;
      readonly hasFailed?: boolean;
    }
  /** The result of a ping. It is refused if the daemon does not listen. */
  | { readonly kind: 'answered' | 'refused'; readonly name: string }
  /** The connection to the cluster layer was lost or restored. */
  | { readonly kind: 'cluster'; readonly isConnected: boolean }
  | { readonly kind: 'shutdown' };

export type LauncherEffect =
  /** `isStopping`: the controller is to continue the shutdown of its predecessor. */
  | { readonly kind: 'launch'; readonly name: string; readonly isRespawn: boolean; readonly isStopping: boolean }
  | { readonly kind: 'ping'; readonly name: string; readonly socket: DaemonName }
  | { readonly kind: 'signal'; readonly name: string; readonly signal: 'SIGTERM' | 'SIGKILL' }
  /** Tell the fencers that this node runs the cluster daemons. */
  | { readonly kind: 'announce' }
  | LogEffect
  /** Reset the host at once or, if that is impossible, kill all daemons. */
  | { readonly kind: 'panic' }
  /** Stop Corosync too and exit, because `fencing-loop-limit` keeps this node out. */
  | { readonly kind: 'hold' }
  | { readonly kind: 'exit'; readonly status: number };

/** The exit status of a daemon that cannot run on this host, so that a respawn would fail too. */
const UNAVAILABLE = 69;
/** A daemon that keeps exiting is respawned at once this many times, and then at intervals. It is never given up. */
const IMMEDIATE_RESPAWNS = 10;
const RESPAWN_INTERVAL_MS = 2000;
/** A daemon's exit count is reset once it has run this long. */
const STABLE_UPTIME_MS = 60_000;
/** A stopping daemon is killed after this time, except the controller, which waits for the node's resources to stop. */
const STOP_TIMEOUT_MS = 180_000;
/** How long sbd may take to learn of the completed shutdown. By default it pings once a second. */
const SBD_TIMEOUT_MS = 30_000;
/** How often a shutdown is continued by another controller. */
const MAX_SHUTDOWN_RESPAWNS = 3;
const CONTROLLER = 'pacemaker-controld';

interface Child extends Subdaemon {
  pid: number | undefined;
  /** Launched, or running. */
  isAlive: boolean;
  /** Exits in quick succession, and the time of the last. */
  exits: number;
  endedAt?: number;
  respawnAt?: number | undefined;
  /** It will be respawned when the cluster layer is back. */
  awaitsCluster: boolean;
  /** The pings that this process has refused; undefined once it has listened. */
  refusals?: number | undefined;
  isRespawned?: boolean;
}

/** Starts a node's daemons, respawns those that exit or hang, and stops them in order. */
export class Launcher implements Machine<LauncherEvent, LauncherEffect> {
  state: LauncherState = 'init';
  private readonly children: readonly Child[];
  private hasCluster = true;
  private isFatal = false;
  private isHeld = false;
  /** Whether sbd watches this launcher. If so, exiting without notifying sbd resets the host. */
  private isWatched = false;
  /** The last controller has failed: resources may still run. */
  private hasControllerFailed = false;
  private shutdownRespawns = 0;
  /** The daemon that is being stopped. */
  private stopping: Child | undefined;
  /** When that daemon is killed, or the wait for sbd ends, on the monotonic clock. */
  private stopDeadline: number | undefined;
  private readonly liveness = new Liveness();
  private effects: LauncherEffect[] = [];

  /** @param failsFast the failure of a daemon resets the host (`PCMK_fail_fast`) */
  constructor(private readonly failsFast = false) {
    this.children = SUBDAEMONS.map((one) => ({
      ...one,
      pid: undefined,
      isAlive: false,
      exits: 0,
      awaitsCluster: false,
    }));
  }

  get deadline(): number | undefined {
    const respawns = this.children.map(({ respawnAt }) => respawnAt);
    return earliest(this.stopDeadline, this.liveness.deadline, ...respawns);
  }

  step(event: LauncherEvent | Tick, now: number): readonly LauncherEffect[] {
    this.effects = [];
    switch (event.kind) {
      case 'start':
        this.begin(event.survivors ?? new Map(), event.awaitsSbd ?? false, now);
        break;
      case 'sbd-ping':
        this.isWatched = true;
        if (this.state === 'wait_for_ping') this.start(new Map(), now);
        break;
      case 'sbd-disconnected':
        this.exit();
        break;
      case 'started':
        this.handleStarted(event.name, event.pid);
        break;
      case 'ended':
        this.handleExit(event.name, event.end, event.hasFailed ?? false, now);
        break;
      case 'answered':
      case 'refused':
        this.handlePingResult(event.name, event.kind === 'answered');
        break;
      case 'cluster':
        this.clusterChanged(event.isConnected);
        break;
      case 'shutdown':
        this.shutDown(now);
        break;
      case 'tick':
        if (this.stopDeadline !== undefined && now >= this.stopDeadline) this.handleStopTimeout();
        for (const child of this.children) if (now >= (child.respawnAt ?? Infinity)) this.respawn(child);
        this.checkLiveness(now);
    }
    return this.effects;
  }

  private log(level: LogLevel, text: string, event?: ClusterEvent): void {
    this.effects.push({ kind: 'log', level, text, event });
  }

  /** No daemon starts before sbd watches the node. If there are survivors, an earlier launcher has waited for that. */
  private begin(survivors: ReadonlyMap<string, number>, awaitsSbd: boolean, now: number): void {
    if (this.isShuttingDown) return;
    if (awaitsSbd && !this.isWatched && survivors.size === 0) {
      this.state = 'wait_for_ping';
      this.log('notice', 'Waiting for startup-trigger from SBD');
      return;
    }
    this.isWatched ||= awaitsSbd;
    this.start(survivors, now);
  }

  private start(survivors: ReadonlyMap<string, number>, now: number): void {
    this.state = 'starting_daemons';
    this.effects.push({ kind: 'announce' });
    for (const child of this.children) {
      child.pid = survivors.get(child.name);
      child.isAlive = child.pid !== undefined;
      if (child.isAlive) this.log('notice', `Tracking existing ${child.name} process (pid=${child.pid})`);
      else this.launch(child, survivors.size > 0);
    }
    this.log('notice', 'Pacemaker daemon successfully started and accepting connections');
    this.liveness.begin(now);
    this.noteRunning();
  }

  private launch(child: Child, isRespawn = true): void {
    invariant(!child.isAlive, `${child.name} runs at most once`);
    child.isAlive = true;
    invariant(this.needsDaemons, 'no daemon is launched once the controller has shut down');
    child.awaitsCluster = false;
    child.refusals = 0;
    child.isRespawned = isRespawn;
    this.effects.push({ kind: 'launch', name: child.name, isRespawn, isStopping: child === this.stopping });
  }

  private find = (name: string): Child | undefined => this.children.find((child) => child.name === name);

  private handleStarted(name: string, pid: number): void {
    const child = this.find(name);
    if (!child) return;
    child.pid = pid;
    this.log('info', `Forked process ${pid} for subdaemon ${name}`);
    this.noteRunning();
  }

  private noteRunning(): void {
    if (this.state === 'starting_daemons' && this.children.every((one) => one.pid !== undefined))
      this.state = 'running';
  }

  private checkLiveness(now: number): void {
    const alive = this.children.filter(({ isAlive }) => isAlive);
    const round = this.liveness.round(
      alive.map(({ name }) => name),
      now,
    );
    for (const { name, pid, socket } of alive) {
      const missed = round.get(name);
      if (missed === undefined) continue;
      const text = `Subdaemon ${name}[${pid}] is unresponsive to IPC after ${missed} attempt${missed === 1 ? '' : 's'}`;
      if (missed === 0) this.effects.push({ kind: 'ping', name, socket });
      else if (missed < MAX_MISSED_PINGS) this.log('notice', `${text} (will recheck later)`);
      else {
        this.log('crit', `${text} and will now be killed`);
        this.effects.push({ kind: 'signal', name, signal: 'SIGKILL' });
      }
    }
  }

  private handlePingResult(name: string, isListening: boolean): void {
    const child = this.find(name);
    this.liveness.clear(name);
    if (child?.refusals === undefined || !child.isAlive) return;
    child.refusals = isListening ? undefined : child.refusals + 1;
    if (child.refusals !== MAX_REFUSED_PINGS) return;
    this.log('crit', `Subdaemon ${name}[${child.pid}] has not opened its IPC socket and will now be killed`);
    this.effects.push({ kind: 'signal', name, signal: 'SIGKILL' });
  }

  private handleExit(name: string, end: ProcessEnd | undefined, hasFailed: boolean, now: number): void {
    const child = this.find(name);
    if (!child) return;
    const status = end?.kind === 'exited' ? end.status : undefined;
    const isClean = end ? status === 0 || status === HELD : this.stopping === child && !hasFailed;
    this.logEnd(child, end, isClean);
    this.liveness.clear(name);
    child.isAlive = false;
    child.pid = undefined;
    child.exits = now - (child.endedAt ?? now) < STABLE_UPTIME_MS ? child.exits + 1 : 1;
    child.endedAt = now;
    if (name === CONTROLLER) this.hasControllerFailed = !isClean;
    if (status === FATAL) this.isFatal = true;
    if (status === HELD && !this.isShuttingDown) this.isHeld = true;
    if (status === PANIC) this.panic();
    else if (this.mustResumeShutdown(child, end)) this.resumeShutdown(child);
    else if (this.state === 'shutting_down' && !this.needsDaemons) this.stopNext(now);
    else if (this.isFatal || this.isHeld) this.shutDown(now);
    else if (status === UNAVAILABLE) this.log('error', `Not respawning subdaemon ${name}: fatal error`);
    else if (this.failsFast && !this.isShuttingDown) this.panic();
    else if (child.exits > IMMEDIATE_RESPAWNS) child.respawnAt = now + RESPAWN_INTERVAL_MS;
    else this.respawn(child);
  }

  /** Whether the controller has died during a shutdown, and another one can stop the resources that it has left. */
  private mustResumeShutdown(child: Child, end: ProcessEnd | undefined): boolean {
    if (child !== this.stopping || child.name !== CONTROLLER || !end || !this.hasControllerFailed) return false;
    // The first controller has run nothing if the signal arrives before it can handle that.
    const isFinal =
      end.kind === 'exited'
        ? end.status === SHUTDOWN_TIMED_OUT || end.status === UNAVAILABLE
        : end.name === 'SIGTERM' && !child.isRespawned;
    return !isFinal && !this.isFatal && this.hasCluster && this.shutdownRespawns < MAX_SHUTDOWN_RESPAWNS;
  }

  private resumeShutdown(controller: Child): void {
    this.shutdownRespawns++;
    this.log('notice', `Respawning subdaemon ${controller.name} to stop this node's resources`);
    this.launch(controller);
  }

  private respawn(child: Child): void {
    const { name } = child;
    child.respawnAt = undefined;
    if (!this.needsDaemons) return;
    if (child.needsCluster && !this.hasCluster) {
      child.awaitsCluster = true;
      this.log('notice', `Not respawning subdaemon ${name} until cluster returns`);
    } else {
      this.log('notice', `Respawning subdaemon ${name} after unexpected exit`);
      this.launch(child);
    }
  }

  private panic(): void {
    this.effects.push({ kind: 'panic' });
    for (const { name, isAlive } of this.children)
      if (isAlive) this.effects.push({ kind: 'signal', name, signal: 'SIGKILL' });
    this.effects.push({ kind: 'exit', status: FATAL });
  }

  private logEnd({ name, pid }: Child, end: ProcessEnd | undefined, isClean: boolean): void {
    const label = `${name}[${pid ?? 0}]`;
    const report = (level: LogLevel, how: string) =>
      this.log(level, `${label} ${how}`, { kind: 'daemon', daemon: name, end: how });
    if (!end && isClean) this.log('info', `${label} terminated`);
    else if (!end) report('error', 'terminated');
    else if (end.kind === 'signalled')
      report(end.signal === 9 ? 'warning' : 'error', `terminated with signal ${end.signal} (${end.name})`);
    else if (end.status === HELD)
      this.log('notice', 'Shutting down because this node is held out by fencing-loop-limit');
    else if (end.status === 0) this.log('info', `${label} exited with status 0 (OK)`);
    else if (end.status === PANIC) report('error', 'requested a panic of this node');
    else if (end.status === FATAL) this.log('warning', `Shutting cluster down because ${label} had fatal failure`);
    else report('error', `exited with status ${end.status} (${exitText(end.status)})`);
  }

  private clusterChanged(isConnected: boolean): void {
    if (isConnected === this.hasCluster) return;
    this.hasCluster = isConnected;
    if (!isConnected) {
      this.log('warning', 'Lost connection to cluster layer');
      return;
    }
    this.log('notice', 'Reconnected to cluster layer');
    if (!this.needsDaemons) return;
    for (const child of this.children) if (child.awaitsCluster) this.launch(child);
  }

  private get isShuttingDown(): boolean {
    return this.state === 'shutting_down' || this.state === 'shutdown_complete';
  }

  /** The controller has shut down cleanly, so the peers no longer rely on sbd to reset this node. */
  get hasLeftCleanly(): boolean {
    return !this.needsDaemons && !this.isFatal && !this.hasControllerFailed;
  }

  /** During a shutdown, the controller needs the other daemons until it has stopped the node's resources. */
  private get needsDaemons(): boolean {
    return !this.isShuttingDown || (this.stopping?.name === CONTROLLER && this.stopping.isAlive);
  }

  private shutDown(now: number): void {
    if (this.isShuttingDown) return;
    this.log('notice', 'Shutting down Pacemaker', { kind: 'stopping' });
    this.state = 'shutting_down';
    this.stopNext(now);
  }

  /** Stops one daemon at a time: each is needed until those that started after it have stopped. */
  private stopNext(now: number): void {
    const next = [...this.children].reverse().find(({ isAlive }) => isAlive);
    if (next && next === this.stopping) return;
    this.stopDeadline = undefined;
    this.stopping = next;
    if (!next) {
      this.state = 'shutdown_complete';
      const text = this.isFatal ? 'Shutting down and staying down after fatal error' : 'Shutdown complete';
      this.log('notice', text, { kind: 'stopped' });
      // After a clean stop sbd no longer resets this node. After a failure, peers may rely on that reset.
      if (this.isWatched && this.hasLeftCleanly) this.stopDeadline = now + SBD_TIMEOUT_MS;
      else this.exit();
      return;
    }
    this.effects.push({ kind: 'signal', name: next.name, signal: 'SIGTERM' });
    if (next.name !== CONTROLLER) this.stopDeadline = now + STOP_TIMEOUT_MS;
  }

  private exit(): void {
    if (this.isHeld && !this.isFatal) this.effects.push({ kind: 'hold' });
    else this.effects.push({ kind: 'exit', status: this.isFatal ? FATAL : 0 });
  }

  private handleStopTimeout(): void {
    this.stopDeadline = undefined;
    if (this.state === 'shutdown_complete') this.exit();
    if (!this.stopping) return;
    const { name } = this.stopping;
    this.log('error', `Subdaemon ${name} not terminating in a timely manner, forcing`);
    this.effects.push({ kind: 'signal', name, signal: 'SIGKILL' });
  }
}
