import { CibError } from '../../../../cib/result/error.js';
import { DescriptorWatch } from '../../../os/ffi/descriptor-watch.js';
import type { Clock } from '../../../os/time/clock.js';
import { connectWithRetry } from '../../retry.js';
import { LargeMessages } from '../large-messages.js';
import type { Group, GroupListener, Member, Membership, MembershipView } from '../membership.js';
import { CorosyncGroup, listProcesses } from './group.js';
import { type Libraries, loadLibraries } from './libraries.js';
import { ConfigurationMap } from './map.js';
import { HOST_SOURCES, NodeList } from './nodes.js';
import { type QuorumChange, QuorumTracker } from './quorum.js';
import { type ShutdownVeto, vetoShutdown } from './shutdown.js';

/** Corosync accepts larger messages, but its library then fragments them, blocks, and writes to standard output. */
const MAX_PART_BYTES = 256 * 1024;

/**
 * Connect to a running Corosync 3 through its client libraries.
 * @throws CibError `ENOTCONN` if Corosync does not run or is not installed
 */
export async function openCorosync(clock: Clock): Promise<Membership> {
  const membership = new CorosyncMembership(await loadLibraries(), clock);
  try {
    await membership.open();
  } catch (error) {
    membership.close();
    throw error;
  }
  return membership;
}

/**
 * Corosync reports a group change when a new membership forms, but the quorum only once it has synchronised. The
 * change, and all that follows it, is held back until then; the event loop keeps serving local clients meanwhile.
 */
class CorosyncMembership implements Membership {
  self: Member = { id: 0, name: '' };
  view: MembershipView = { sequence: 0, members: [], quorate: false };
  private readonly map: ConfigurationMap;
  private readonly quorum: QuorumTracker;
  private readonly watch: DescriptorWatch;
  private readonly list: NodeList;
  private readonly groups = new Set<CorosyncGroup>();
  private readonly viewListeners: ((view: MembershipView) => void)[] = [];
  private readonly closeListeners: (() => void)[] = [];
  private veto: ShutdownVeto | undefined;
  private lastCall: Promise<unknown> = Promise.resolve();
  private isClosed = false;

  constructor(
    private readonly libraries: Libraries,
    private readonly clock: Clock,
  ) {
    this.map = ConfigurationMap.open(libraries);
    try {
      this.quorum = new QuorumTracker(libraries);
    } catch (error) {
      this.map.close();
      throw error;
    }
    this.watch = new DescriptorWatch(libraries, this.lost);
    this.list = new NodeList({
      ...HOST_SOURCES,
      value: (key) => this.map.get(key),
      processes: () => listProcesses(libraries),
      announce: (group) => this.announce(group),
    });
  }

  async open(): Promise<void> {
    this.self = await this.list.identify();
    await this.quorum.track();
    await this.updateView();
    this.watch.add(this.quorum.descriptor, () => this.updateView());
  }

  onView = (listener: (view: MembershipView) => void): void => void this.viewListeners.push(listener);
  onClosed = (listener: () => void): void => void this.closeListeners.push(listener);
  value = (key: string): Promise<string | undefined> => this.serialised(() => this.map.get(key));
  nodes = (): Promise<readonly Member[]> => this.serialised(() => this.list.read());

  join = async (name: string, listener: GroupListener): Promise<Group> => {
    const deferred: (() => void)[] = [];
    let hasChanged = false;
    const me = { node: this.self.id, pid: process.pid };
    const messages: LargeMessages = new LargeMessages(me, MAX_PART_BYTES, (part) => group.send(part), {
      received: (message, from) => deferred.push(() => listener.received(message, from)),
      changed(members, joined, left) {
        hasChanged = true;
        deferred.push(() => listener.changed(members, joined, left));
      },
    });
    const group = await this.connect(name, messages);
    this.watch.add(group.descriptor, async () => {
      hasChanged = false;
      group.dispatch();
      if (hasChanged) await this.catchUp();
      for (const deliver of deferred.splice(0)) if (this.groups.has(group)) deliver();
    });
    return {
      get backlog() {
        return messages.backlog + group.backlog;
      },
      send: (message) => messages.send(message),
      leave: () => this.leave(group),
    };
  };

  vetoShutdown = async (): Promise<() => Promise<void>> => {
    this.veto = await vetoShutdown(this.libraries, this.watch);
    // Only the launcher vetoes, and it outlives the node's other daemons.
    await this.list.pin(this.self);
    return this.veto.shutDown;
  };

  close = (): void => {
    if (this.isClosed) return;
    this.isClosed = true;
    this.closeListeners.length = 0;
    this.viewListeners.length = 0;
    for (const group of this.groups) this.leave(group);
    // Free the handles only when no thread uses them any more.
    void this.watch.stop().then(() =>
      this.serialised(async () => {
        this.quorum.close();
        this.map.close();
        this.veto?.close();
      }),
    );
  };

  private readonly lost = (error?: unknown): void => {
    // A listener's bug must not be mistaken for the loss of Corosync.
    if (error !== undefined && !(error instanceof CibError)) throw error;
    for (const listener of this.closeListeners.splice(0)) listener();
  };

  /** Serialise calls to Corosync: a handle allows only one at a time, and the thread pool also serves file I/O. */
  private serialised<Result>(call: () => Promise<Result>): Promise<Result> {
    const result = this.lastCall.then(call);
    this.lastCall = result.catch(() => {});
    return result;
  }

  private async connect(name: string, listener: GroupListener): Promise<CorosyncGroup> {
    const { libraries, clock, lost } = this;
    const group = await connectWithRetry(() => CorosyncGroup.join(libraries, name, listener, clock, lost), clock);
    this.groups.add(group);
    return group;
  }

  private async announce(name: string): Promise<void> {
    const group = await this.connect(name, { received() {}, changed() {} });
    this.watch.add(group.descriptor, () => group.dispatch());
  }

  private leave(group: CorosyncGroup): void {
    if (!this.groups.delete(group)) return;
    this.watch.remove(group.descriptor);
    group.leave();
  }

  /** Bring the view and its node names up to date with the group changes received so far. */
  private async catchUp(): Promise<void> {
    await this.serialised(() => this.quorum.synchronise());
    await this.updateView();
    const { members, quorate } = this.view;
    if (members.some(({ id }) => this.list.unannounced.has(id) || this.list.renamed.has(id))) await this.nodes();
    if (members.some(({ id, name }) => this.list.memberOf(id).name !== name))
      this.publish({ ids: members.map(({ id }) => id), quorate });
  }

  private async updateView(): Promise<void> {
    for (const change of this.quorum.take()) {
      // A joining node may be new to the node list. A node loss is published without another call to Corosync.
      if (change.ids.some((id) => !this.view.members.some((member) => member.id === id)))
        await this.serialised(() => this.list.read(change.ids));
      this.publish(change);
    }
  }

  private publish({ ids, quorate }: QuorumChange): void {
    this.view = { sequence: this.view.sequence + 1, members: ids.map((id) => this.list.memberOf(id)), quorate };
    for (const listener of this.viewListeners) listener(this.view);
  }
}
