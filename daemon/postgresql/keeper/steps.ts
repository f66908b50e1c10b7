/** Performs the core's steps. */
import type { ProcessId } from '../../../lib/os/processes/process.js';
import type { Repair, Step } from '../core/step.js';
import type { View } from '../core/view.js';
import { sinceBoot } from '../run-files.js';
import { archivedTimelines, type Backlog } from '../server/archive.js';
import { readControl } from '../server/control.js';
import { canStartAsPrimary, checkLevel, launchServer, passesSetup } from '../server/launch.js';
import { stopServer, waitUntil } from '../server/processes.js';
import { runProgram } from '../server/programs.js';
import { RELEASE_REPLAY, RESTART_SENDERS } from '../server/provision.js';
import { newestTimeline, removeEmptyTimelines, reserveTimeline } from '../server/wal.js';
import { Fetcher } from './fetch.js';
import { runRepair, type Workplace } from './repair.js';
import type { Watch } from './watch.js';

const SHUTDOWN_GRACE_MS = 600_000;
/** A standby's shutdown writes nothing that its next start needs. */
const RESTART_GRACE_MS = 2000;
/** A launch that takes longer, such as one with a backlog to copy, goes on in the background. */
const LAUNCH_WAIT_MS = 8000;
/** A replay that is held again within this time gets its restart. */
const RELEASE_INTERVAL_MS = 30_000;
const RETRY_MS = { first: 2000, longest: 60_000 };

/** These start or stop the server, so they need a managed resource. */
export const isDisruptive = ({ kind }: Step): boolean =>
  ['launch', 'resume', 'halt', 'retract', 'fetch', 'rewind', 'copy', 'join'].includes(kind);

export class Steps {
  /** The step that runs in the background. No other is taken meanwhile. */
  running: Step | undefined;
  /** Of the last step that failed, until one of its kind succeeds or none is due. */
  failed:
    | { readonly kind: Step['kind']; readonly error: string; readonly delayMs: number; readonly retryAt: number }
    | undefined;

  readonly fetcher = new Fetcher();

  /** The attempt whose promotion has been requested. */
  private promoted: string | undefined;
  private releasedAt = -RELEASE_INTERVAL_MS;

  /** @param expect notes which postmaster should be running */
  constructor(
    private readonly watch: Watch,
    private readonly backlog: Backlog,
    private readonly expect: (server: ProcessId | undefined) => void,
  ) {}

  isDue({ kind }: Step, { attempt }: View): boolean {
    if (kind === 'promote' && attempt?.id === this.promoted) return false;
    return this.failed?.kind !== kind || sinceBoot() >= this.failed.retryAt;
  }

  /** Returns at once from a step that may take long. */
  async take(step: Step, view: View, place: Workplace): Promise<void> {
    if (isDisruptive(step)) place.log.write(step.kind);
    this.running = step;
    const done = this.perform(step, view, place)
      .then(
        () => {
          if (this.failed?.kind === step.kind) this.failed = undefined;
        },
        ({ message }: Error) => {
          const error = `${step.kind} failed: ${message}`;
          place.log.write(error);
          const delayMs = Math.min(this.failed ? 2 * this.failed.delayMs : RETRY_MS.first, RETRY_MS.longest);
          this.failed = { kind: step.kind, error, delayMs, retryAt: sinceBoot() + delayMs };
        },
      )
      .finally(() => (this.running = undefined));
    if (!isDisruptive(step)) await done;
    else if (['launch', 'resume'].includes(step.kind)) await waitUntil(() => !this.running, LAUNCH_WAIT_MS);
  }

  private async perform(step: Step, view: View, place: Workplace): Promise<void> {
    const { disk, settings } = place;
    switch (step.kind) {
      case 'store':
        return disk.store(step.ledger);
      case 'claim':
        checkLevel(await readControl(settings.layout));
        return disk.claim(step.ledger);
      case 'promote':
        return this.promote(view, place);
      case 'restart-senders':
        return this.watch.execute(settings, RESTART_SENDERS);
      case 'launch':
        return this.launch(view, place, false);
      case 'resume': {
        const isPossible = (await canStartAsPrimary(settings.layout)) && (await this.archived(place)).length === 0;
        return this.launch(view, place, isPossible);
      }
      case 'halt':
        if (await this.release(view, place)) return;
        return this.halt(place, view.server.kind === 'primary' ? SHUTDOWN_GRACE_MS : RESTART_GRACE_MS);
      case 'fetch':
        return this.fetcher.fetch(place, step, view.attempt?.id, () => this.halt(place, RESTART_GRACE_MS));
      case 'retract':
        await this.halt(place);
        removeEmptyTimelines(settings.layout, step.lsn);
        return disk.store(step.ledger);
      default:
        return this.repair(step, view, place);
    }
  }

  /**
   * Tries to free a held replay without a restart, after which the server might accept no session, and be no donor.
   * @returns whether it has tried
   */
  private async release({ server }: View, { settings, log }: Workplace): Promise<boolean> {
    if (server.kind !== 'standby' || !server.isHeld || server.needsRestart) return false;
    if (sinceBoot() < this.releasedAt + RELEASE_INTERVAL_MS) return false;
    this.releasedAt = sinceBoot();
    log.write('its replay is held up, so its sessions are ended first');
    await this.watch.execute(settings, RELEASE_REPLAY).catch(({ message }: Error) => log.write(message));
    this.watch.reset();
    return true;
  }

  private archived = ({ settings }: Workplace): Promise<number[]> =>
    archivedTimelines(settings.layout, this.watch.configured);

  private async promote({ attempt, ledger }: View, place: Workplace): Promise<void> {
    const { layout } = place.settings;
    const timelines = await this.archived(place);
    // An earlier keeper may have requested it.
    if (newestTimeline(layout) > (ledger?.opening?.timeline ?? Number.POSITIVE_INFINITY)) return;
    for (const timeline of timelines) reserveTimeline(layout, timeline);
    await runProgram(layout, 'pg_ctl', ['promote', '--no-wait', '-D', layout.datadir]);
    this.promoted = attempt?.id;
  }

  private async launch({ ledger }: View, { settings, disk, log }: Workplace, isPrimary: boolean): Promise<void> {
    const { watch } = this;
    const { layout } = settings;
    checkLevel(await readControl(layout));
    await watch.userFiles.makeLoadable();
    // After a rewind, the marks are those of the primary, which archives these files itself.
    if (!isPrimary && ledger?.wasElected) await this.backlog.takeOver(watch.configured, () => disk.space() === 'ample');
    disk.advanceStamp();
    watch.fallback.clear();
    for (const [index, fallback] of watch.fallback.choices().entries()) {
      const server = await launchServer(layout, watch.configuration.path, log, { isPrimary, fallback });
      this.expect(server);
      watch.launched(server);
      if (await passesSetup(server)) return;
      if (index === 0) watch.fallback.note(log.lastError());
    }
    // The next observation reports the exit.
    watch.fallback.clear();
  }

  private async repair(step: Repair, { server }: View, place: Workplace): Promise<void> {
    // After this restartpoint, the shutdown records the end of the replay, which pg_rewind takes as the end of the WAL.
    if (step.kind === 'rewind' && server.kind === 'standby') await this.watch.execute(place.settings, 'CHECKPOINT', 0);
    await runRepair(place, step, () => this.halt(place));
  }

  private async halt({ settings }: Workplace, graceMs = SHUTDOWN_GRACE_MS): Promise<void> {
    this.expect(undefined);
    this.watch.reset();
    if (!(await stopServer(settings.layout.datadir, graceMs))) throw new Error('the server does not end');
  }
}
