/** Performs the core's steps. */
import type { ProcessId } from '../../../lib/os/processes/process.js';
import type { Repair, Step } from '../core/step.js';
import type { View } from '../core/view.js';
import { sinceBoot } from '../run-files.js';
import { launchServer } from '../server/launch.js';
import { stopServer } from '../server/processes.js';
import { RESTART_SENDERS } from '../server/provision.js';
import { removeEmptyTimelines } from '../server/wal.js';
import { runRepair, type Workplace } from './repair.js';
import type { Watch } from './watch.js';

const SHUTDOWN_GRACE_MS = 600_000;
const RETRY_MS = { first: 2000, longest: 60_000 };

/** These start or stop the server, so they need a managed resource. */
export const isDisruptive = ({ kind }: Step): boolean =>
  ['launch', 'halt', 'retract', 'rewind', 'copy', 'join'].includes(kind);

export class Steps {
  /** The step that runs in the background. No other is taken meanwhile. */
  running: Step | undefined;
  /** Of the last step that failed, until one of its kind succeeds or none is due. */
  failed:
    | { readonly kind: Step['kind']; readonly error: string; readonly delayMs: number; readonly retryAt: number }
    | undefined;

  /** @param expect notes which postmaster should be running */
  constructor(
    private readonly watch: Watch,
    private readonly expect: (server: ProcessId | undefined) => void,
  ) {}

  isDue = ({ kind }: Step): boolean => this.failed?.kind !== kind || sinceBoot() >= this.failed.retryAt;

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
    if (!isDisruptive(step) || step.kind === 'launch') await done;
  }

  private async perform(step: Step, view: View, place: Workplace): Promise<void> {
    const { disk, settings } = place;
    switch (step.kind) {
      case 'store':
        return disk.store(step.ledger);
      case 'claim':
        return disk.claim(step.ledger);
      case 'promote':
        return this.watch.execute(settings, 'SELECT pg_promote(false)');
      case 'restart-senders':
        return this.watch.execute(settings, RESTART_SENDERS);
      case 'launch':
        if (view.data) disk.beforeLaunch(view.data);
        return this.expect(await launchServer(settings.layout, this.watch.configuration.path, place.log));
      case 'halt':
        if (!view.data?.isStamped) disk.disown();
        return this.halt(place);
      case 'retract':
        await this.halt(place);
        removeEmptyTimelines(settings.layout, step.lsn);
        return disk.store(step.ledger);
      default:
        return this.repair(step, place);
    }
  }

  private async repair(step: Repair, place: Workplace): Promise<void> {
    // After this restartpoint, the shutdown records the end of the replay, which pg_rewind takes as the end of the WAL.
    if (step.kind === 'rewind') await this.watch.execute(place.settings, 'CHECKPOINT', 0);
    await runRepair(place, step, () => this.halt(place));
  }

  private async halt({ settings }: Workplace): Promise<void> {
    this.expect(undefined);
    this.watch.reset();
    if (!(await stopServer(settings.layout.datadir, SHUTDOWN_GRACE_MS))) throw new Error('the server does not end');
  }
}
