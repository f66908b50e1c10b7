import { DescriptorWatch } from '../../../host/ffi/descriptor-watch.js';
import type { Clock } from '../../../host/time/clock.js';
import { untilThere } from '../../patience.js';
import { LargeMessages } from '../large-messages.js';
import type { Group, GroupListener, GroupMember, Member, Membership, MembershipView } from '../membership.js';
import { CorosyncGroup } from './group.js';
import { CS_TRY_AGAIN, check, type Libraries, loadLibraries } from './libraries.js';
import { ConfigurationMap } from './map.js';
import { type ShutdownVeto, vetoShutdown } from './shutdown.js';

/**
 * Bytes. Corosync would take more, but its library then sends in parts itself, sleeps meanwhile, and
 * writes to the standard output.
 */
const LARGEST_PART = 256 * 1024;
const DISPATCH_ALL = 2;
/** How often Corosync is asked while it is busy with itself, and microseconds between. */
const SYNC_TRIES = 200;
const SYNC_PAUSE = 500;
/** `CS_TRACK_CURRENT` and `CS_TRACK_CHANGES`. */
const TRACK = 3;

/**
 * The engine of sites with more than one machine: a running Corosync 3, through its own libraries.
 * @throws CibError `ENOTCONN` if Corosync does not run or is not installed
 */
export async function openCorosync(clock: Clock): Promise<Membership> {
  const libraries = await loadLibraries();
  const map = ConfigurationMap.open(libraries);
  const views: ((view: MembershipView) => void)[] = [];
  const ends: (() => void)[] = [];
  let closed = false;
  const lost = () => {
    if (closed) return;
    closed = true;
    for (const listener of ends) listener();
  };
  let view: MembershipView = { sequence: 0, members: [], quorate: false };
  const quorum = trackQuorum(libraries, (ids, quorate) => {
    const names = nodesOf(map);
    const members = ids
      .sort((a, b) => a - b)
      .map((id) => names.find((node) => node.id === id) ?? { id, name: String(id) });
    view = { sequence: view.sequence + 1, members, quorate };
    for (const listener of views) listener(view);
  });
  quorum.dispatch();
  const self = selfOf(map);
  const watch = new DescriptorWatch(libraries, lost);
  watch.add(quorum.descriptor, quorum.dispatch);
  const groups = new JoinedGroups(libraries, { node: self.id, pid: process.pid }, clock, watch, lost);
  let veto: ShutdownVeto | undefined;
  return {
    self,
    get view() {
      return view;
    },
    onView: (listener) => void views.push(listener),
    onClosed: (listener) => void ends.push(listener),
    join: (name, listener) =>
      groups.join(name, {
        received: (message, from) => listener.received(message, from),
        changed(members, joined, left) {
          quorum.refresh();
          listener.changed(members, joined, left);
        },
      }),
    value: async (key) => map.get(key),
    nodes: async () => nodesOf(map),
    async vetoShutdown() {
      veto = await vetoShutdown(libraries, watch);
      return veto.shutDown;
    },
    close() {
      closed = true;
      groups.leave();
      // Memory that a thread still looks at must not be taken away.
      void watch.stop().then(() => {
        quorum.close();
        map.close();
        veto?.close();
      });
    },
  };
}

/** The groups that this process has joined. */
class JoinedGroups {
  private readonly joined = new Set<CorosyncGroup>();

  constructor(
    private readonly libraries: Libraries,
    private readonly me: GroupMember,
    private readonly clock: Clock,
    private readonly watch: DescriptorWatch,
    private readonly lost: () => void,
  ) {}

  /** Corosync lets nobody join while nodes agree on a new configuration, which takes seconds with a quorum device. */
  join(name: string, listener: GroupListener): Promise<Group> {
    return untilThere(async () => this.joinNow(name, listener), this.clock);
  }

  private joinNow(name: string, listener: GroupListener): Group {
    const messages = new LargeMessages(this.me, LARGEST_PART, (part) => group.send(part), listener);
    const group = CorosyncGroup.join(this.libraries, name, messages, this.clock, this.lost);
    this.joined.add(group);
    this.watch.add(group.descriptor, () => group.dispatch());
    return {
      get backlog() {
        return messages.backlog + group.backlog;
      },
      send: (message) => messages.send(message),
      leave: () => this.leave([group]),
    };
  }

  leave(groups: Iterable<CorosyncGroup> = this.joined): void {
    for (const group of groups) {
      if (!this.joined.delete(group)) continue;
      this.watch.remove(group.descriptor);
      group.leave();
    }
  }
}

function trackQuorum(libraries: Libraries, changed: (members: number[], quorate: boolean) => void) {
  const { native } = libraries;
  const notify = native.register(
    (_handle: bigint, quorate: number, _ring: bigint, count: number, members: unknown) =>
      changed(count === 0 ? [] : [...(native.decode(members, 'uint32_t', count) as number[])], quorate !== 0),
    'quorum_notify *',
  );
  const [handles, fd] = [[0n], [0]];
  check(libraries.quorumInitialize(handles, { notify }, [0]), 'quorum_initialize');
  const handle = handles[0] as bigint;
  check(libraries.quorumDescriptor(handle, fd), 'quorum_fd_get');
  check(libraries.quorumTrack(handle, TRACK), 'quorum_trackstart');
  const dispatch = () => {
    const status = libraries.quorumDispatch(handle, DISPATCH_ALL);
    if (status !== CS_TRY_AGAIN) check(status, 'quorum_dispatch');
  };
  return {
    descriptor: fd[0] as number,
    dispatch,
    /**
     * Take in what has changed before now. Groups are told over connections of their own, which may be
     * quicker: an answer of Corosync's comes after what it has told before. It gives none while its
     * services agree on a new configuration, which is soon done.
     */
    refresh() {
      for (let tries = 0; tries < SYNC_TRIES; tries++) {
        if (libraries.quorumIsQuorate(handle, [0]) !== CS_TRY_AGAIN) break;
        libraries.sleep(SYNC_PAUSE);
      }
      dispatch();
    },
    close() {
      libraries.quorumFinalize(handle);
      native.unregister(notify);
    },
  };
}

/** The configured nodes, by id. One without a name is called by its first address, as Pacemaker does. */
function nodesOf(map: ConfigurationMap): Member[] {
  const places = map.keys('nodelist.node.').filter((key) => /^nodelist\.node\.\d+\.nodeid$/.test(key));
  return places
    .map((key) => {
      const place = key.slice(0, key.lastIndexOf('.'));
      return { id: Number(map.get(key)), name: map.get(`${place}.name`) ?? map.get(`${place}.ring0_addr`) ?? '' };
    })
    .sort((a, b) => a.id - b.id);
}

function selfOf(map: ConfigurationMap): Member {
  const id = Number(map.get(`nodelist.node.${map.get('nodelist.local_node_pos')}.nodeid`));
  return nodesOf(map).find((node) => node.id === id) ?? { id, name: '' };
}
