import { Exit } from '../../../cib/cluster/history/operation.js';
import { type ActionResult, isRemoteNode, type ResourceAction } from '../../clients/executor/executor.js';
import type { NodeRegistry } from '../../clients/membership/registry.js';
import type { Candidate } from '../election/election.js';
import type { ExecutorEffect } from '../operations/write-ahead.js';
import { roleEntered } from './evidence.js';
import { FencedBoots } from './fenced-boots.js';
import { type Boot, type Claim, type Entry, type Holder, Holdings } from './holdings.js';
import { Reporter } from './reporter.js';

export interface InterlockHost {
  readonly self: Boot;
  readonly registry: Pick<NodeRegistry, 'resolve'>;
  /** Monotonic milliseconds. */
  now(): number;
  /** The remote nodes that are connected here, and the launcher of each that is a guest. */
  connections(): ReadonlyMap<string, string | undefined>;
  send(entries: readonly Entry[]): void;
  /** Pass a request on to the executor. */
  perform(effect: ExecutorEffect): void;
  /** False if the action has failed meanwhile, with its remote connection. */
  isAwaited(action: ResourceAction): boolean;
  refuse(action: ResourceAction, obstacles: readonly Holder[]): void;
}

/** A node that its watchdog has reset left the group a whole watchdog timeout ago, which is longer than this. */
const MIN_SILENCE_MS = 2000;

/** What a claim needs of an action. */
export interface Activation {
  readonly task: string;
  readonly parameters: Readonly<Record<string, string>>;
  readonly limit?: number | undefined;
}

/**
 * A controller's part in the interlock. It stands between the controller and the executor: a start or promotion with
 * a limit is claimed first, and executed only if the claim finds room when the group delivers it.
 */
export class Interlock {
  readonly holdings = new Holdings();
  readonly fencedBoots = new FencedBoots();
  /** All controllers in the group have an interlock. Otherwise it sends nothing and refuses nothing. */
  private isActive = false;
  private readonly reporter = new Reporter(this.holdings, (holder, role) => {
    if (this.isActive) this.outbox.push({ kind: 'report', ...holder, role, launcher: this.launcherOf(holder.node) });
  });
  private outbox: Entry[] = [];
  /** The outbox is not to wait for the next write of resource history. */
  private isUrgent = false;
  /** Requests for the executor, in order, from the first one whose claim is undecided. */
  private readonly held: ExecutorEffect[] = [];
  /** The obstacles to each claim of a held request, by transition key; undefined until it is delivered. */
  private readonly verdicts = new Map<string, readonly Holder[] | undefined>();
  private claimsInTransit = 0;
  /** The running `migrate_to` actions, by transition key. */
  private readonly migrations = new Map<string, ResourceAction>();
  /** By node, the boot that this controller has last declared down. */
  private readonly downBoots = new Map<string, string | undefined>();
  /** By node, when its controller last left the group. */
  private readonly leftAt = new Map<string, number>();

  constructor(private readonly host: InterlockHost) {}

  private launcherOf(node: string): string | undefined {
    return node === this.host.self.node ? undefined : this.host.connections().get(node);
  }

  private serves(node: string): boolean {
    return node === this.host.self.node || this.host.connections().has(node);
  }

  private holderOf({ node, resource }: ResourceAction): Holder {
    return { node: node ?? this.host.self.node, resource };
  }

  private idOf(name: string | undefined): string | undefined {
    return name === undefined ? undefined : (this.host.registry.resolve(name)?.id ?? name);
  }

  /** Undefined if the action needs no claim. */
  claimOf(holder: Holder, { task, parameters, limit }: Activation): Claim | undefined {
    const role = roleEntered(task);
    if (!this.isActive || role === undefined || limit === undefined) return undefined;
    const source = task === 'migrate_from' ? this.idOf(parameters['CRM_meta_migrate_source']) : undefined;
    return { ...holder, role, limit, source, launcher: this.launcherOf(holder.node) };
  }

  request(effect: ExecutorEffect): void {
    if (effect.kind === 'execute') this.begin(effect.action, effect.limit);
    this.held.push(effect);
    this.drain();
  }

  private begin(action: ResourceAction, limit: number | undefined): void {
    const { action: task, parameters, userData: key } = action;
    if (task === 'migrate_to') {
      this.migrations.set(key, action);
      this.announceMigration(action);
    }
    const role = roleEntered(task);
    if (role === undefined) return;
    const holder = this.holderOf(action);
    const claim = this.claimOf(holder, { task, parameters, limit });
    if (claim) {
      this.outbox.push({ kind: 'claim', ...claim, key });
      this.verdicts.set(key, undefined);
    }
    this.reporter.begin(holder, key, role, claim !== undefined);
  }

  private announceMigration({ resource, parameters }: ResourceAction): void {
    const node = this.idOf(parameters['CRM_meta_migrate_target']);
    if (node === undefined) return;
    // On its way through the group, the entry could be overtaken by a stop here.
    if (!this.serves(node)) this.announce({ kind: 'migration', node, resource });
    else {
      this.reporter.receive({ node, resource });
      this.isUrgent = true;
    }
  }

  private announce(entry: Entry): void {
    if (!this.isActive) return;
    this.outbox.push(entry);
    this.isUrgent = true;
  }

  private drain(): void {
    for (let effect = this.held[0]; effect; effect = this.held[0]) {
      const action = effect.kind === 'execute' ? effect.action : undefined;
      const isClaimed = action !== undefined && this.verdicts.has(action.userData);
      const obstacles = isClaimed ? this.verdicts.get(action.userData) : [];
      if (!obstacles) return;
      this.held.shift();
      if (isClaimed) this.verdicts.delete(action.userData);
      const hasFailed = action !== undefined && roleEntered(action.action) && !this.host.isAwaited(action);
      if (!action || (obstacles.length === 0 && !hasFailed)) {
        this.host.perform(effect);
        continue;
      }
      this.withdraw(action);
      if (!hasFailed) this.host.refuse(action, obstacles);
    }
  }

  /** The executor has not got an action, or has rejected it. */
  withdraw(action: ResourceAction): void {
    this.migrations.delete(action.userData);
    this.reporter.withdraw(this.holderOf(action), action.userData);
  }

  /** Called before the result is recorded, so that the group learns of a release before the DC can act on it. */
  ended(result: ActionResult): void {
    const { request, status, exitStatus } = result;
    const { action, resource, agent, interval } = request;
    this.migrations.delete(request.userData);
    this.reporter.end(this.holderOf(request), result);
    if (status !== 'done' || exitStatus !== Exit.ok || interval > 0) return;
    // A probe of the target may have come too early.
    if (action === 'migrate_to') this.announceMigration(request);
    if (!isRemoteNode(agent) || (action !== 'stop' && !roleEntered(action))) return;
    // The stop of a working connection is a remote node's clean shutdown. A guest may only be migrating.
    if (action === 'stop' && this.serves(resource) && !this.launcherOf(resource)) this.nodeDown({ node: resource });
    this.reporter.forget(resource);
  }

  /** @param isAssumed only a timer says so, which is not believed of a boot that has just been in the group */
  fenced(target: Boot, isAssumed: boolean): void {
    this.fencedBoots.noteFenced(target);
    const hasJustLeft = this.host.now() < (this.leftAt.get(target.node) ?? -Infinity) + MIN_SILENCE_MS;
    if (!isAssumed || (!hasJustLeft && !this.holdings.isMember(target))) this.nodeDown(target);
  }

  /** A node was fenced, or has shut down cleanly. */
  nodeDown({ node, boot }: Boot): void {
    this.downBoots.set(node, boot);
    this.announce({ kind: 'down', node, boot });
  }

  /** The controller of such a node has left. It may have reported more since the node was declared down. */
  repeatDown(node: string): void {
    if (this.downBoots.has(node)) this.nodeDown({ node, boot: this.downBoots.get(node) });
  }

  receive(entries: readonly Entry[], sender: Boot): void {
    const { holdings, reporter } = this;
    const isOwn = sender.node === this.host.self.node;
    for (const entry of entries) {
      if (entry.kind === 'claim' && isOwn && this.verdicts.has(entry.key)) {
        this.claimsInTransit--;
        this.verdicts.set(entry.key, this.isActive ? holdings.obstacles(entry) : []);
      }
      if (entry.kind === 'down') this.fencedBoots.noteReleased(entry, holdings.resourcesOn(entry.node));
      holdings.apply(entry, sender);
      if (entry.kind === 'down' && entry.node !== this.host.self.node) reporter.forget(entry.node);
      if (entry.kind !== 'migration' || !this.serves(entry.node)) continue;
      reporter.receive({ node: entry.node, resource: entry.resource });
      this.isUrgent = true;
    }
    this.drain();
  }

  controllersChanged(hasArrivals: boolean, left: readonly string[]): void {
    for (const node of left) {
      this.holdings.lose(node);
      this.leftAt.set(node, this.host.now());
    }
    if (hasArrivals || !this.isActive) this.holdings.beginMerge();
  }

  heard({ node, hasServed, testimonies }: Candidate): void {
    if (!hasServed) this.fencedBoots.clear(String(node));
    if (testimonies) return;
    // A controller of an older build would log each of our messages as an error.
    this.isActive = false;
    // What is not sent from now on would be missing, even if that controller leaves before the election ends.
    this.holdings.clear();
    this.holdings.beginMerge();
    for (const entry of this.outbox.splice(0)) if (entry.kind === 'claim') this.verdicts.set(entry.key, []);
    this.drain();
  }

  /** An election has collected the testimonies of all controllers. */
  elected(candidates: readonly Candidate[]): void {
    const { holdings, host } = this;
    if (!holdings.isMerging) return;
    this.isActive = candidates.every(({ testimonies }) => testimonies);
    if (!this.isActive) {
      holdings.clear();
      return;
    }
    // A controller that is new, or was in a minority, has missed what happened to the nodes that are absent.
    const established = candidates.filter(({ isEstablished }) => isEstablished);
    holdings.finishMerge(
      (established.length > 0 ? established : candidates).map(({ testimonies = [] }) => testimonies),
      candidates.map(({ node, boot }) => ({ node: String(node), boot })),
    );
    for (const node of [host.self.node, ...host.connections().keys()]) this.reporter.repeat(node);
    // A target may have been cut off when its migration began.
    for (const [key, action] of this.migrations)
      if (host.isAwaited(action)) this.announceMigration(action);
      else this.migrations.delete(key);
    this.isUrgent = true;
  }

  /** Called after every event. While claims are in transit, further ones gather for one message. */
  proceed(): void {
    if (this.isUrgent || (this.claimsInTransit === 0 && this.verdicts.size > 0)) this.flush();
  }

  flush(): void {
    const entries = this.outbox;
    this.isUrgent = false;
    if (entries.length === 0) return;
    this.outbox = [];
    this.claimsInTransit += entries.filter(({ kind }) => kind === 'claim').length;
    this.host.send(entries);
  }
}
