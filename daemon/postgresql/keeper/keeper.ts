/** The background process of a started resource: it observes, publishes, and takes the core's next step. */
import { realSleep } from '../../../lib/clients/cib/changes.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { withTimeout } from '../../../lib/os/time/timeout.js';
import { decide, failureOf, isOpen, reportOf } from '../core/decide.js';
import { isRefused, isResting } from '../core/election.js';
import { SCORES, type Standing, standingOf } from '../core/standing.js';
import type { Step } from '../core/step.js';
import { hasWon, isIntact, type Report, type Server, SILENT, type View } from '../core/view.js';
import { hasPromoted, type Orders, type RunFiles, type Status, sinceBoot } from '../run-files.js';
import { Backlog } from '../server/archive.js';
import { putStandbySignal } from '../server/launch.js';
import { ServerLog } from '../server/log.js';
import { findPostmaster, identify, isAlive } from '../server/processes.js';
import { Advisor } from './advisor.js';
import { type Bulletin, clusterNodes, isManaged, type Shown } from './cluster.js';
import { Disk } from './disk.js';
import { Prober } from './prober.js';
import { Rating } from './rating.js';
import { checkCopy, type Workplace } from './repair.js';
import { SlotCopies } from './slot-copies.js';
import { isDisruptive, Steps } from './steps.js';
import { Watch } from './watch.js';

/** The pause between observations is short for a while after each change. */
const PAUSE_MS = { afterStep: 10, busy: 100, idle: 1000 };
const BUSY_FOR_MS = 10_000;
const CHORES_INTERVAL_MS = 5000;
const STAMP_INTERVAL_MS = 60_000;
const REFUSAL_SHOWN_MS = 600_000;
const CONTROLLER_TIMEOUT_MS = 1000;
const STALLED_AFTER_MS = 900;

const REPAIRS: Partial<Record<Step['kind'], 'copy' | 'rewind'>> = { copy: 'copy', join: 'copy', rewind: 'rewind' };

const failedStanding = (reason: string): Standing => ({ state: 'failed', score: SCORES.never, reason });

export class Keeper {
  private status: Status;
  private readonly advisor: Advisor;
  private readonly disk: Disk;
  private readonly log: ServerLog;
  private readonly watch: Watch;
  private readonly steps: Steps;
  private readonly backlog: Backlog;
  private readonly prober: Prober;
  private readonly rating = new Rating();
  /** Of an operator's request for a copy. */
  private refusal: { readonly text: string; readonly at: number } | undefined;
  private server: Server = { kind: 'stopped' };
  private nodes: string[] = [];
  private acceptedLoss: string | undefined;
  /** Why the next step is not taken. */
  private obstacle: string | undefined;
  private last: { report: Report; standing: Shown } | undefined;
  private readonly times = { chores: 0, stamp: sinceBoot(), change: 0, received: 0, unmanaged: 0 };
  private summary = '';

  /** @param recordFailure has the controller record the resource as failed */
  constructor(
    private readonly files: RunFiles,
    private orders: Orders,
    private readonly bulletin: Bulletin,
    private readonly cib: CibClient,
    private readonly recordFailure: (reason: string) => Promise<void>,
  ) {
    const { layout } = orders.settings;
    this.status = files.status(orders.run) ?? { run: orders.run, at: 0 };
    this.advisor = new Advisor(bulletin, new SlotCopies(layout), files.parameters);
    this.disk = new Disk(layout);
    this.log = new ServerLog(layout);
    this.watch = new Watch(files, orders.settings);
    this.backlog = new Backlog(layout);
    this.prober = new Prober(layout, files.passfile);
    this.steps = new Steps(this.watch, this.backlog, (server) => this.note({ server }));
  }

  private note(change: Partial<Status>): void {
    this.status = { ...this.status, ...change };
    this.files.report(this.status);
  }

  /** Ends when the resource is stopped, or the link to the cluster is lost. A monitor then starts another keeper. */
  async run(isLinked: () => boolean): Promise<void> {
    let isPrepared = false;
    while (isLinked() || this.steps.running) {
      const orders = this.files.orders();
      if (orders?.run !== this.status.run) return;
      this.orders = orders;
      let pause = PAUSE_MS.idle;
      try {
        if (!isPrepared) this.prepare();
        isPrepared = true;
        pause = await this.turn();
      } catch (error) {
        await this.reportError(error as Error, isLinked());
      }
      await realSleep(pause);
    }
  }

  private prepare(): void {
    this.disk.create();
    // The previous keeper may have ended just after a launch.
    const running = !this.status.server && findPostmaster(this.orders.settings.layout.datadir);
    if (running) this.note({ server: identify(running.pid) });
  }

  /** A failed primary's score gets it demoted before the next monitor, so the controller must have the failure first. */
  private async noteFailure(failure: string | undefined): Promise<void> {
    if (failure === undefined || this.status.failure !== undefined) return;
    const isPromoted = hasPromoted(this.status, this.orders);
    this.note({ failure, isFrozen: this.server.kind === 'frozen', recordedAt: isPromoted ? sinceBoot() : undefined });
    if (!isPromoted) return;
    await withTimeout(CONTROLLER_TIMEOUT_MS, this.recordFailure(failure)).catch(({ message }: Error) => {
      this.note({ recordedAt: undefined });
      this.log.write(`cannot report the failure to the controller: ${message}`);
    });
  }

  /** A turn that has thrown has not observed the server, which a failed disk must not turn into a success. */
  private failureAfter({ message, code, syscall }: NodeJS.ErrnoException, isLinked: boolean): string | undefined {
    const { server, isStarted } = this.status;
    if ((code === 'EIO' && syscall !== undefined) || (!isStarted && isLinked)) return message;
    return server && !isAlive(server) ? `the server has exited: ${message}` : undefined;
  }

  private async reportError(error: Error, isLinked: boolean): Promise<void> {
    const { message } = error;
    if (message !== this.status.reason) this.log.write(message);
    const failure = this.status.failure ?? this.failureAfter(error, isLinked);
    await this.noteFailure(failure);
    this.note({ at: sinceBoot(), reason: message });
    if (!isLinked) return;
    // No standby is promoted while a report names a primary.
    if (failure !== undefined) return this.bulletin.publish(undefined, failedStanding(failure)).catch(() => {});
    if (!this.last) return;
    const { report, standing } = this.last;
    const score = report.office ? standing.score : SCORES.never;
    await this.bulletin.publish(report, { ...standing, score, reason: message }).catch(() => {});
  }

  private get place(): Workplace {
    return { settings: this.orders.settings, passfile: this.files.passfile, disk: this.disk, log: this.log };
  }

  /** @returns the pause before the next turn */
  private async turn(): Promise<number> {
    // A step that ends during the observation would leave parts of it from before, and parts from after.
    const isBusy = this.steps.running !== undefined;
    const view = await this.observe(isBusy);
    const failure = this.status.failure ?? this.failureIn(view, isBusy);
    const { attempt } = view;
    if (attempt && !hasWon(view) && (failure !== undefined || isRefused(view))) this.note({ refused: attempt.id });
    // A primary that still answers only makes way for a later term, as after an accepted loss.
    if (view.server.kind !== 'primary') await this.noteFailure(failure);
    const current = { ...view, attempt: this.attempt() };
    const step = isBusy || failure !== undefined ? undefined : await this.nextStep(current);
    const standing = await this.publish(current, failure);
    if (step) await this.steps.take(step, view, this.place);
    const hasFailedToStart = !this.status.isStarted && ['launch', 'claim'].includes(this.steps.failed?.kind ?? '');
    this.note({
      at: sinceBoot(),
      failure: failure ?? (hasFailedToStart ? this.steps.failed?.error : undefined),
      isStarted: true,
      isFrozen: view.server.kind === 'frozen',
      promoted: this.acceptsWrites(view) ? attempt?.id : this.status.promoted,
      reason: standing.reason,
    });
    if (step) return PAUSE_MS.afterStep;
    return sinceBoot() < this.times.change + BUSY_FOR_MS ? PAUSE_MS.busy : PAUSE_MS.idle;
  }

  private acceptsWrites(view: View): boolean {
    return isOpen(view) && view.server.kind === 'primary' && view.server.isConfigured;
  }

  private attempt(): View['attempt'] {
    const { attempt } = this.orders;
    if (!attempt || attempt.id === this.status.refused) return undefined;
    const deadline = Math.max(attempt.deadline, this.steps.fetcher.last?.deadline ?? 0);
    return { id: attempt.id, isOverdue: sinceBoot() > deadline };
  }

  private async observe(isBusy: boolean): Promise<View> {
    const { settings } = this.orders;
    const peers = this.steps.fetcher.withoutFailedDonor(await this.bulletin.peers());
    if (!isBusy) await this.doChores(peers);
    const ledger = this.disk.ledger();
    const { node, policy } = settings;
    const data = isBusy ? undefined : this.disk.data(ledger);
    const { nodes, acceptedLoss } = this;
    const view: View = {
      node,
      policy,
      nodes,
      ledger,
      data,
      server: this.server,
      wal: { isSealed: false },
      wasFounded: settings.wasFounded === true,
      peers,
      verdicts: this.prober.verdicts,
      attempt: this.attempt(),
      acceptedLoss,
    };
    if (isBusy) return { ...view, server: SILENT };
    const { server, wal } = await this.watch.look(
      settings,
      view,
      isAlive(this.status.server) ? this.status.server : undefined,
    );
    // A promotion may have written its timeline meanwhile.
    const seen = { ...view, server, wal, data: ledger?.opening ? this.disk.data(ledger) : data };
    if (isIntact(seen)) this.backlog.drain(this.watch.configured);
    if (server.kind === 'standby' && server.received !== this.last?.report.received) this.times.received = sinceBoot();
    if ((server.kind === 'primary' && hasWon(view)) || isResting(seen)) putStandbySignal(settings.layout);
    this.prober.probe(seen);
    this.server = server;
    return seen;
  }

  private async doChores(peers: readonly Report[]): Promise<void> {
    const now = sinceBoot();
    const isDue = now > this.times.chores + CHORES_INTERVAL_MS;
    if (isDue || peers.some(({ node }) => !this.nodes.includes(node))) this.nodes = await clusterNodes(this.cib);
    if (!isDue) return;
    this.times.chores = now;
    // It stands for a few turns only.
    this.acceptedLoss = await this.bulletin.take('acceptLoss');
    if ((await this.bulletin.take('copyAgain')) !== undefined) await this.requestCopy(peers);
    if (now < this.times.stamp + STAMP_INTERVAL_MS || !isAlive(this.status.server) || this.disk.space() === 'full')
      return;
    this.times.stamp = now;
    this.disk.advanceStamp();
  }

  /** The server keeps running unless a copy is possible. */
  private async requestCopy(peers: readonly Report[]): Promise<void> {
    this.refusal = undefined;
    try {
      const office = peers.find((peer) => peer.office)?.office;
      if (!office) throw new Error('no other node is the primary');
      await checkCopy(this.place, { office });
      this.disk.disown();
    } catch (error) {
      this.refusal = { text: `copy refused: ${(error as Error).message}`, at: sinceBoot() };
      this.log.write(this.refusal.text);
    }
  }

  private warnings(): string[] {
    const { refusal, watch } = this;
    const refused = refusal && sinceBoot() < refusal.at + REFUSAL_SHOWN_MS ? [refusal.text] : [];
    const sources = [watch.userFiles, watch.access, watch.fallback, this.backlog, this.prober, this.steps.fetcher];
    return [...sources.flatMap((source) => source.warnings()), ...refused];
  }

  /** The keeper never restarts a server that has ended by itself: the cluster does, if it manages the resource. */
  private failureIn(view: View, isBusy: boolean): string | undefined {
    if (isBusy) return undefined;
    if (view.server.kind === 'frozen') return 'the server is frozen';
    if (!this.status.server || view.server.kind !== 'stopped') return failureOf(view);
    return ['the server has exited', this.log.exitCause() ?? []].flat().join(': ');
  }

  private async nextStep(view: View): Promise<Step | undefined> {
    const step = decide(view);
    this.obstacle = undefined;
    if (!step) this.steps.failed = undefined;
    if (!step || !this.steps.isDue(step, view)) return undefined;
    if (step.kind === 'launch' && this.disk.space() === 'full') this.obstacle = 'the server starts once there is room';
    else if (isDisruptive(step) && this.status.isStarted && !(await this.isManaged()))
      this.obstacle = `the resource is unmanaged, so its ${step.kind} waits`;
    return this.obstacle === undefined ? step : undefined;
  }

  private async isManaged(): Promise<boolean> {
    if (sinceBoot() < this.times.unmanaged + CHORES_INTERVAL_MS) return false;
    const { resource, node } = this.orders.settings;
    if (await isManaged(this.cib, resource, node)) return true;
    this.times.unmanaged = sinceBoot();
    return false;
  }

  private standing(view: View, failure: string | undefined): Standing {
    if (failure !== undefined) return failedStanding(failure);
    // The restart for a fetch must not make the cluster choose again.
    if (view.attempt && view.attempt.id === this.steps.fetcher.last?.attempt && !hasWon(view))
      return { state: 'candidate', score: SCORES.afterFetch, reason: this.steps.failed?.error };
    const running = this.steps.running?.kind;
    return standingOf(view, {
      resource: this.orders.settings.resource,
      isLowOnSpace: this.disk.space() !== 'ample',
      isStalled: sinceBoot() > this.times.received + STALLED_AFTER_MS,
      error: this.obstacle ?? this.steps.failed?.error ?? this.watch.problem,
      obstacle: this.watch.userFiles.obstacle,
      repair: running && REPAIRS[running],
    });
  }

  private async publish(view: View, failure: string | undefined): Promise<Standing> {
    const { host, layout } = this.orders.settings;
    const standing = this.rating.show(view, this.standing(view, failure), sinceBoot());
    const { port = 0, launchId: id = '' } = findPostmaster(layout.datadir) ?? {};
    const fresh = reportOf(view, { host, port, id });
    // A primary that is too busy to answer is still the primary.
    const office = view.server.kind === 'silent' && hasWon(view) ? this.last?.report.office : fresh.office;
    const report = { ...fresh, office: failure === undefined ? office : undefined };
    await this.advisor.publish(view, this.orders.settings, this.warnings(), this.backlog.warnings().length > 0);
    await this.bulletin.publish(report, standing);
    if (standing.state !== this.last?.standing.state || standing.reason !== this.last.standing.reason)
      this.log.write([standing.state, standing.reason ?? []].flat().join(': '));
    this.last = { report, standing };
    const others = view.peers.map((peer) => [peer.promised, peer.membership, peer.isSealed, peer.office?.term]);
    const summary = JSON.stringify([standing.state, view.attempt?.id, view.ledger, others]);
    if (summary !== this.summary) this.times.change = sinceBoot();
    this.summary = summary;
    return standing;
  }
}
