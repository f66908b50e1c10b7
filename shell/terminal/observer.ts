/**
 * Keeps the prompt's cluster state current, and announces events. It has its own connections to the CIB daemon and
 * the fencer. Outside `configure`, it queries the CIB's root and cluster options instead of the whole CIB.
 */

import { FAILED_ROLLBACK, failureText, type Trial } from '../../cib/document/trial.js';
import { isTrue } from '../../cib/options/boolean.js';
import { readPatchset } from '../../cib/patch/patchset.js';
import { ignoreCibError } from '../../cib/result/error.js';
import { optionValue } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import type { LiveClient, Notification } from '../../lib/clients/cib/client.js';
import { isFromDaemon } from '../../lib/clients/cib/touches.js';
import { pendingTrial } from '../../lib/clients/cib/trial.js';
import type { Fencer } from '../../lib/clients/fencer/fencer.js';
import { failedRollbacks } from '../../lib/editing/journal.js';
import { clusterNode } from '../../lib/os/cluster-node.js';
import { ROLLBACK } from '../../lib/store/pending-confirmation.js';
import { queryingCluster, queryingDaemons } from '../connection.js';
import type { Session } from '../session.js';
import { FencingNotices } from './fencing-notices.js';
import { ForeignChanges } from './foreign-changes.js';
import { OutageCounter } from './outages.js';
import { type ClusterFacts, rollbackText } from './prompt.js';

export interface Listener {
  /** Called when the cluster state may have changed, and once a second during a countdown. */
  changed(): void;
  announce(...lines: string[]): void;
}

/** The tick of the rollback countdown. It also polls for the confirmation, which does not change the CIB. */
const TICK_MS = 1000;
const RECONNECT_MS = 3000;
/** A daemon that hangs must not hold up the prompt. */
const PROMPT_WAIT_MS = 150;

export class Observer {
  private queried: ClusterFacts = {};
  private readonly counter: OutageCounter;
  /** Changes are announced only at the prompt: during a command, they may come from this session's own commit. */
  private isAtPrompt = false;
  private client: LiveClient | undefined;
  private wasConnected = false;
  /** Without one, nothing records what runs. */
  private hasDc = false;
  private fencer: Fencer | undefined;
  /** ACLs let only unrestricted users subscribe. */
  private isSubscribed = false;
  private readonly foreign = new ForeignChanges();
  private readonly fencings = new FencingNotices();
  private lastTrial: Trial | undefined;
  private timer: NodeJS.Timeout | undefined;
  private updating = Promise.resolve();
  private isQueued = false;
  private isClosed = false;

  constructor(
    private readonly session: Session,
    private readonly listener: Listener,
  ) {
    this.counter = new OutageCounter(session, () => listener.changed());
  }

  get facts(): ClusterFacts {
    return { ...this.queried, outages: this.hasDc && this.client ? this.counter.outages : undefined };
  }

  /** Refreshes the state. The last command may have changed it, or staged an object that another client has changed. */
  async beforePrompt(): Promise<void> {
    if (this.session.env['CIB_file']) return;
    const isStuck = this.isQueued;
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise((resolve) => {
      timer = setTimeout(resolve, isStuck ? 0 : PROMPT_WAIT_MS);
    });
    await Promise.race([this.update(), timeout]);
    clearTimeout(timer);
    this.counter.hurry();
    if (this.client && !this.isSubscribed) this.counter.expire();
    this.isAtPrompt = true;
    this.announceForeign();
  }

  afterPrompt(): void {
    this.isAtPrompt = false;
  }

  close(): void {
    this.isClosed = true;
    clearTimeout(this.timer);
    this.counter.close();
    this.fencer?.close();
    void this.client?.close();
  }

  /** Updates are serialized; requests that arrive during one are coalesced into the next. */
  private update(): Promise<void> {
    if (this.isQueued) return this.updating;
    this.isQueued = true;
    this.updating = this.updating.then(async () => {
      this.isQueued = false;
      if (!this.isClosed) this.applyFacts(await this.read());
      // The connections may have been opened meanwhile.
      if (this.isClosed) this.close();
    });
    return this.updating;
  }

  private async read(): Promise<ClusterFacts> {
    const { now } = this.session;
    const remote = clusterNode.remote && (await import('../remote/line.js'));
    // A command must not continue on a new connection.
    if (!this.client && this.isAtPrompt) await remote?.reconnectQuietly();
    // The daemons may be unreachable, or deny this user access.
    const client = this.client ?? (await this.connect().catch(ignoreCibError));
    if (!client) {
      const isUnreachable = remote?.isUnreachable() === true;
      return { isLost: this.wasConnected || isUnreachable, isUnreachable };
    }
    if (!this.fencer) void this.listenToFencer().catch(ignoreCibError);
    const [root, options, trial, failed] = await Promise.all([
      client.call({ operation: 'query', options: { noChildren: true } }).catch(ignoreCibError),
      client.call({ operation: 'query', section: 'crm_config' }).catch(ignoreCibError),
      pendingTrial(client).catch(ignoreCibError),
      failedRollbacks(client).catch(ignoreCibError),
    ]);
    const cib = new Element('cib', {}, [new Element('configuration', {}, options?.output ? [options.output] : [])]);
    this.hasDc = root?.output?.has('dc-uuid') ?? false;
    const quorum = root?.output?.get('have-quorum');
    return {
      isLost: this.client === undefined,
      lacksQuorum: quorum !== undefined && !isTrue(quorum),
      isInMaintenance: isTrue(optionValue(cib, 'maintenance-mode', now().getTime())),
      trial,
      failedRollbacks: failed ?? [],
    };
  }

  private applyFacts(facts: ClusterFacts): void {
    const before = this.queried;
    this.queried = facts;
    this.lastTrial = facts.trial ?? this.lastTrial;
    for (const failure of facts.failedRollbacks ?? []) {
      if (before.failedRollbacks?.every(({ id }) => id !== failure.id)) this.listener.announce(failureText(failure));
    }
    if (before.trial && !facts.trial && !facts.isLost && !this.isSubscribed && this.isOverdue(before.trial)) {
      this.listener.announce(`the deadline of commit ${before.trial.revision} has passed`);
    }
    clearTimeout(this.timer);
    const left = facts.trial && facts.trial.deadline - this.session.now().getTime();
    const delay = left === undefined ? facts.isLost && RECONNECT_MS : (left > 0 && left % TICK_MS) || TICK_MS;
    if (delay) this.timer = setTimeout(() => void this.update(), delay).unref();
    this.listener.changed();
  }

  private isOverdue = ({ deadline }: Trial): boolean => this.session.now().getTime() >= deadline;

  private async connect(): Promise<LiveClient> {
    const client = await queryingCluster(this.session.env);
    this.client = client;
    this.wasConnected = true;
    client.onClosed(() => {
      this.client = undefined;
      void this.update();
    });
    // Quorum is an attribute of the root, so the subscription cannot be filtered.
    this.isSubscribed =
      (await client.subscribe((change) => this.handleNotification(change)).catch(ignoreCibError)) !== undefined;
    this.counter.expire();
    return client;
  }

  private async listenToFencer(): Promise<void> {
    const fencer = await queryingDaemons(this.session.env).fencer();
    if (this.fencer || this.isClosed) return fencer.close();
    this.fencer = fencer;
    fencer.onClosed(() => {
      this.fencer = undefined;
      setTimeout(() => void this.update(), RECONNECT_MS).unref();
    });
    fencer.onEvent((event) => {
      if (event.kind !== 'fenced' || event.action.merged || event.action.action === 'on') return;
      const notice = this.fencings.of(event.action, this.session.now().getTime());
      if (notice) this.listener.announce(notice);
    });
  }

  private handleNotification(change: Notification): void {
    const { patch, user, client, isTakeover } = change;
    this.counter.expire();
    if (!isTakeover && !patch.elements('change').some(concernsPrompt)) return;
    const isRollback = client === ROLLBACK && user === 'root';
    if (isRollback) this.listener.announce(rollbackText(this.lastTrial));
    if (!isFromDaemon(change)) {
      const author = isRollback ? 'the rollback' : isTakeover ? 'another partition' : `${user} (${client})`;
      this.foreign.note(readPatchset(patch), author);
      if (this.isAtPrompt) this.announceForeign();
      if (this.isAtPrompt) void this.rebaseEdits();
    }
    void this.update();
  }

  /** Rebases the staged edits, so that conflicts are announced immediately and completion sees new objects. */
  private async rebaseEdits(): Promise<void> {
    const { session } = this;
    if (!session.isConfiguring || session.cibName !== 'live') return;
    const messages = await session.rebase();
    if (messages.length > 0) this.listener.announce(...messages.map(({ text }) => text));
    this.listener.changed();
  }

  private announceForeign(): void {
    const { cibName, openWorkspace } = this.session;
    for (const text of this.foreign.take(cibName === 'live' ? openWorkspace : undefined)) this.listener.announce(text);
  }
}

/** Filters out operation results, and the `num_updates` increment that accompanies them on the root element. */
function concernsPrompt(change: Element): boolean {
  const path = change.get('path') ?? '';
  if (path.startsWith('/cib/configuration') || path.includes(FAILED_ROLLBACK)) return true;
  if (path === '/cib/status') return change.child(FAILED_ROLLBACK) !== undefined;
  const attributes = path === '/cib' ? change.child('change-list')?.elements() : [];
  return attributes?.some((each) => ['have-quorum', 'epoch', 'dc-uuid'].includes(each.get('name') ?? '')) ?? true;
}
