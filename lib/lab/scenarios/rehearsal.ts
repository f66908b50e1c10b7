/** One scenario's running copy of the cluster. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { unpack } from '../../../cib/cluster/unpack.js';
import { upgradeConfigured } from '../../../cib/upgrade/configured.js';
import { matchesOperation, type StandInRecord } from '../../agents/stand-ins/model.js';
import type { CopyStore } from '../../agents/stand-ins/store.js';
import { connectFencer } from '../../clients/fencer/live.js';
import { NODE_MARK } from '../../os/lab.js';
import { endText, startProgram } from '../../os/processes/program.js';
import { commandFor } from '../../os/processes/subdaemon.js';
import { systemClock } from '../../os/time/clock.js';
import { catalogOf, type Facts, factsOf } from '../../scenarios/observed/facts.js';
import type { Scope } from '../../scenarios/observed/references.js';
import { StepFailure } from '../../scenarios/step-failure.js';
import { callCib, withDaemon } from '../copy/clients.js';
import { type Partition, untilIdle } from '../copy/idle.js';
import type { CopyPlan } from '../copy/plan.js';
import { completeShutdowns } from '../copy/start.js';
import type { Lab } from '../lab.js';

/** The scenario depends on something that a lab does not reproduce. */
export class NotCopied extends Error {}

const COMMAND_TIMEOUT_MS = 180_000;

export class Rehearsal implements Scope {
  cluster: Cluster;
  facts: Facts;
  each: string | undefined;
  that: readonly string[] = [];
  partitions: readonly Partition[] = [];
  /** Nodes that were asked to shut down. */
  readonly leaving: Set<string>;
  /** Nodes that are known to be powered off. Any other node found off has self-fenced. */
  readonly switchedOff: Set<string>;
  isolated: readonly string[] = [];
  hasDeviceFailed = false;
  mayHaveRaced = false;
  /** The index of each event's first record. */
  private readonly events: number[] = [];
  private readonly knownFencings = new Set<string>();

  constructor(
    readonly lab: Lab,
    readonly store: CopyStore,
    readonly plan: CopyPlan,
  ) {
    this.cluster = plan.cluster;
    this.facts = this.factsSince([]);
    this.leaving = new Set(plan.leaving);
    this.switchedOff = new Set([...plan.offline, ...plan.unclean]);
  }

  private factsSince(events: readonly number[]): Facts {
    return factsOf(this.store.records, catalogOf(this.plan.cluster), events);
  }

  get latestFacts(): Facts {
    return this.factsSince(this.events.slice(-1));
  }

  get latestRecords(): readonly StandInRecord[] {
    return this.store.records.slice(this.events.at(-1) ?? 0);
  }

  /**
   * The DC on which commands run: in the quorate partition, or else in the largest one.
   * @throws StepFailure
   */
  get dc(): string {
    const [partition] = this.partitions;
    if (!partition) throw new StepFailure('no cluster node is running');
    return partition.dc;
  }

  get isDown(): boolean {
    return this.partitions.length === 0;
  }

  beginEvent(): void {
    this.events.push(this.store.records.length);
  }

  /**
   * Runs one of our commands as an operator would.
   * @throws StepFailure
   */
  async run(program: string, ...words: readonly string[]): Promise<void> {
    const [file, ...args] = commandFor(program);
    const env = {
      ...this.lab.layout.environment(this.dc, this.lab.env),
      [NODE_MARK]: this.store.directory,
      // A scenario may rehearse a mistake.
      CIB_override: 'second-copy,fences-node,move-banned',
    };
    const end = await startProgram(file, [...args, ...words], {
      env,
      timeout: COMMAND_TIMEOUT_MS,
      stdout: 'diagnostics',
    }).ended;
    if (end.kind !== 'exited' || end.status !== 0)
      throw new StepFailure(`${[program, ...words].join(' ')}: ${end.stderr.trim() || endText(end)}`);
  }

  /**
   * Waits for the cluster, and reads what has happened.
   * @throws NotCopied; CibError `ETIME`
   */
  async waitForIdle(): Promise<void> {
    const { lab, store } = this;
    do this.partitions = await untilIdle(lab, store, (state) => state === 'S_IDLE' || this.waitingHold() >= 0);
    while ((await this.releaseHold()) || (await completeShutdowns(lab, store, [...this.leaving])));
    await this.recordSelfFencing();
    this.facts = this.factsSince(this.events);
    const cib = this.partitions[0] && (await callCib(lab, this.dc, { operation: 'query' }));
    if (cib) this.cluster = unpack((await upgradeConfigured(cib)).root, { now: this.plan.cluster.run.now });
    const isAtRisk = ({ isQuorate, members }: Partition): boolean =>
      !isQuorate || (this.plan.votes.twoNode && members.length === 1);
    if (this.plan.selfFences && this.partitions.some(isAtRisk))
      throw new NotCopied('a lab does not copy how diskless SBD resets a node that is alone or has no quorum');
  }

  /** The index of a held operation that has begun; -1 if there is none. */
  private waitingHold(): number {
    const begun = this.latestRecords.filter((record) => record.kind === 'begin');
    return this.store.conditions.held.findIndex((held) => begun.some((record) => matchesOperation(held, record)));
  }

  private async releaseHold(): Promise<boolean> {
    const at = this.waitingHold();
    if (at >= 0) await this.store.change(({ held }) => ({ held: held.toSpliced(at, 1) }));
    return at >= 0;
  }

  /** Records fencing that no stand-in sees: a node's panic, or watchdog fencing of a lost node. */
  private async recordSelfFencing(): Promise<void> {
    const { lab, store } = this;
    const asksFencer = this.plan.hasDisklessSbd && this.partitions.length > 0;
    const history = asksFencer ? await withDaemon(lab, this.dc, connectFencer, (fencer) => fencer.history()) : [];
    const recent = history.filter(
      ({ id, state, action }) => state === 'success' && action !== 'on' && !this.knownFencings.has(id),
    );
    for (const { id } of recent) this.knownFencings.add(id);
    for (const node of lab.nodes.filter((each) => !store.isPowered(each))) {
      const isExpected = this.switchedOff.has(node) || this.leaving.has(node);
      if (!isExpected || recent.some(({ target }) => target === node))
        store.record({ kind: 'fence', node, resource: 'watchdog', target: node, exit: 0 }, systemClock.now());
      this.switchedOff.add(node);
    }
  }
}
