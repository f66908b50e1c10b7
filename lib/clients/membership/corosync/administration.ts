import { CibError } from '../../../../cib/result/error.js';
import { readable } from '../../../os/ffi/descriptor-watch.js';
import {
  type Administration,
  type GroupProcess,
  type Link,
  MAP_TYPES,
  type MapName,
  type MapValue,
  type QuorumFlag,
  type QuorumStatus,
  type Votes,
} from '../administration.js';
import { listProcesses } from './group.js';
import { check, isMissing, type Libraries, loadLibraries } from './libraries.js';
import { addressAt, CODECS, decodeValue, textAt } from './values.js';

/** `CMAP_KEYNAME_MAXLEN` plus the terminator. */
const MAX_KEY_BYTES = 256;
const MAX_VALUE_BYTES = 64 * 1024;

/** `VOTEQUORUM_INFO_*`, by their bits. */
const FLAGS: readonly (readonly [number, QuorumFlag])[] = [
  [1, '2Node'],
  [2, 'Quorate'],
  [4, 'WaitForAll'],
  [8, 'LastManStanding'],
  [16, 'AutoTieBreaker'],
  [32, 'AllowDownscale'],
  [64, 'Qdevice'],
];
const DEVICE = { registered: 64, alive: 128, casts: 256, masterWins: 512 } as const;

/** `struct votequorum_info`: nine numbers, then the name of the device. */
const VOTES_SIZE = 9 * 4 + 256;

/** `struct corosync_cfg_node_status_v1`: a header, then eight links. */
const LINKS = { count: 8, from: 16, size: 520, hostname: 256 } as const;
const ADDRESS = { count: 8, size: 32 } as const;

type AdminCalls = ReturnType<typeof declare>;

/** Calls that only administrators need. */
function declare({ native }: Libraries) {
  const votes = native.load('libvotequorum.so.8');
  const cfg = native.load('libcfg.so.7');
  const cmap = native.load('libcmap.so.4');
  return {
    votesInitialize: votes.func('int votequorum_initialize(_Out_ uint64_t *handle, void *callbacks)'),
    votesInfo: votes.func('int votequorum_getinfo(uint64_t handle, unsigned int node, void *info)'),
    votesSet: votes.func('int votequorum_setvotes(uint64_t handle, unsigned int node, unsigned int votes)'),
    votesExpect: votes.func('int votequorum_setexpected(uint64_t handle, unsigned int votes)'),
    deviceForget: votes.func('int votequorum_qdevice_unregister(uint64_t handle, const char *name)'),
    votesFinalize: votes.func('int votequorum_finalize(uint64_t handle)'),
    cfgInitialize: cfg.func('int corosync_cfg_initialize(_Out_ uint64_t *handle, void *callbacks)'),
    cfgLocalNode: cfg.func('int corosync_cfg_local_get(uint64_t handle, _Out_ unsigned int *node)'),
    cfgAddresses: cfg.func(
      'int corosync_cfg_get_node_addrs(uint64_t handle, unsigned int node, size_t most, _Out_ int *count, void *addresses)',
    ),
    cfgNode: cfg.func(
      'int corosync_cfg_node_status_get(uint64_t handle, unsigned int node, int version, void *status)',
    ),
    cfgKill: cfg.func('int corosync_cfg_kill_node(uint64_t handle, unsigned int node, const char *reason)'),
    cfgShutDown: cfg.func('int corosync_cfg_try_shutdown(uint64_t handle, int flags)'),
    cfgReload: cfg.func('int corosync_cfg_reload_config(uint64_t handle)'),
    cfgReopenLogs: cfg.func('int corosync_cfg_reopen_log_files(uint64_t handle)'),
    cfgFinalize: cfg.func('int corosync_cfg_finalize(uint64_t handle)'),
    mapInitialize: cmap.func('int cmap_initialize_map(_Out_ uint64_t *handle, int map)'),
    mapSet: cmap.func('int cmap_set(uint64_t handle, const char *key, const void *value, size_t length, int type)'),
    mapDelete: cmap.func('int cmap_delete(uint64_t handle, const char *key)'),
  };
}

/** @throws CibError `ENOTCONN` if Corosync does not run or is not installed */
export async function administerCorosync(): Promise<Administration> {
  const libraries = await loadLibraries();
  const calls = declare(libraries);
  const handles: bigint[] = [0n];
  check(calls.cfgInitialize(handles, null), 'corosync_cfg_initialize');
  const node = [0];
  check(calls.cfgLocalNode(handles[0], node), 'corosync_cfg_local_get');
  return new CorosyncAdministration(libraries, calls, handles[0] as bigint, node[0] as number);
}

class CorosyncAdministration implements Administration {
  private votesHandle: bigint | undefined;
  private readonly maps = new Map<MapName, bigint>();

  constructor(
    private readonly libraries: Libraries,
    private readonly calls: AdminCalls,
    private readonly cfg: bigint,
    readonly self: number,
  ) {}

  async quorum(): Promise<QuorumStatus> {
    const { libraries } = this;
    const { native } = libraries;
    let found: QuorumStatus | undefined;
    const notify = native.register(
      (_handle: bigint, quorate: number, ring: bigint | number, count: number, members: unknown) => {
        const ids = count === 0 ? [] : [...(native.decode(members, 'uint32_t', count) as number[])];
        found = {
          quorate: quorate !== 0,
          // The member with the lowest ID is the representative.
          ring: { representative: Math.min(...ids), sequence: Number(ring) },
          members: ids,
        };
      },
      'quorum_notify *',
    );
    const handle = [0n];
    check(libraries.quorumInitialize(handle, { notify }, [0]), 'quorum_initialize');
    try {
      check(libraries.quorumTrack(handle[0], TRACK_CURRENT), 'quorum_trackstart');
      while (!found) check(libraries.quorumDispatch(handle[0], DISPATCH_ONE), 'quorum_dispatch');
      return found;
    } finally {
      libraries.quorumFinalize(handle[0]);
      native.unregister(notify);
    }
  }

  async changed(): Promise<void> {
    const { libraries } = this;
    const handle = [0n];
    const fd = [0];
    check(libraries.quorumInitialize(handle, null, [0]), 'quorum_initialize');
    check(libraries.quorumTrack(handle[0], TRACK_CHANGES_ONLY), 'quorum_trackstart');
    check(libraries.quorumDescriptor(handle[0], fd), 'quorum_fd_get');
    await readable(libraries, fd[0] as number);
    libraries.quorumFinalize(handle[0]);
  }

  async votes(node: number): Promise<Votes | undefined> {
    const info = Buffer.alloc(VOTES_SIZE);
    const status = this.calls.votesInfo(this.voteHandle, node, info);
    if (isMissing(status)) return undefined;
    check(status, 'votequorum_getinfo');
    const [, , votes = 0, expected = 0, highestExpected = 0, total = 0, quorum = 0, flags = 0, device = 0] = Array.from(
      { length: 9 },
      (_, i) => info.readUInt32LE(i * 4),
    );
    return {
      votes,
      expected,
      highestExpected,
      total,
      quorum,
      flags: FLAGS.filter(([bit]) => flags & bit).map(([, name]) => name),
      ...(flags & DEVICE.registered && {
        device: {
          name: textAt(info, 36, 256),
          votes: device,
          alive: (flags & DEVICE.alive) !== 0,
          casts: (flags & DEVICE.casts) !== 0,
          masterWins: (flags & DEVICE.masterWins) !== 0,
        },
      }),
    };
  }

  async setVotes(node: number, votes: number): Promise<void> {
    check(this.calls.votesSet(this.voteHandle, node, votes), 'votequorum_setvotes');
  }

  async expectVotes(votes: number): Promise<void> {
    check(this.calls.votesExpect(this.voteHandle, votes), 'votequorum_setexpected');
  }

  async forgetDevice(): Promise<void> {
    const device = (await this.votes(this.self))?.device;
    if (!device) throw new CibError('ENXIO', 'no quorum device is registered');
    check(this.calls.deviceForget(this.voteHandle, device.name), 'votequorum_qdevice_unregister');
  }

  async addresses(node: number): Promise<string[]> {
    const found = Buffer.alloc(ADDRESS.count * ADDRESS.size);
    const count = [0];
    const status = this.calls.cfgAddresses(this.cfg, node, ADDRESS.count, count, found);
    if (isMissing(status)) throw new CibError('ENXIO', `Could not get node address for nodeid ${node}`);
    check(status, 'corosync_cfg_get_node_addrs');
    return Array.from({ length: count[0] as number }, (_, i) => addressAt(found, i * ADDRESS.size + 4)).filter(
      (address) => address !== '',
    );
  }

  async links(node: number): Promise<Link[]> {
    const status = Buffer.alloc(LINKS.from + LINKS.count * LINKS.size);
    check(this.calls.cfgNode(this.cfg, node, 1, status), 'corosync_cfg_node_status_get');
    const links: Link[] = [];
    for (let number = 0; number < LINKS.count; number++) {
      const at = LINKS.from + number * LINKS.size;
      if (status[at] === 0) continue;
      links.push({
        number,
        connected: status[at + 1] !== 0,
        mtu: status.readUInt32LE(at + 4),
        source: textAt(status, at + 8, LINKS.hostname),
        destination: textAt(status, at + 8 + LINKS.hostname, LINKS.hostname),
      });
    }
    return links;
  }

  groups(): Promise<GroupProcess[]> {
    return listProcesses(this.libraries);
  }

  async keys(prefix: string, map: MapName = 'icmap'): Promise<string[]> {
    const handle = this.map(map);
    const iteration = [0n];
    check(this.libraries.cmapIterate(handle, prefix, iteration), 'cmap_iter_init');
    const found: string[] = [];
    const key = Buffer.alloc(MAX_KEY_BYTES);
    while (this.libraries.cmapNext(handle, iteration[0], key, [0], [0]) === 1)
      found.push(textAt(key, 0, MAX_KEY_BYTES));
    this.libraries.cmapIterated(handle, iteration[0]);
    return found;
  }

  async get(key: string, map: MapName = 'icmap'): Promise<MapValue | undefined> {
    const value = Buffer.alloc(MAX_VALUE_BYTES);
    const length = [MAX_VALUE_BYTES];
    const type = [0];
    const status = this.libraries.cmapGet(this.map(map), key, value, length, type);
    if (isMissing(status)) return undefined;
    check(status, `cmap_get ${key}`);
    return decodeValue(type[0] as number, value.subarray(0, length[0]));
  }

  async set(key: string, { type, value }: MapValue, map: MapName = 'icmap'): Promise<void> {
    const bytes = CODECS[type].write(value);
    const status = this.calls.mapSet(this.map(map), key, bytes, bytes.length, MAP_TYPES.indexOf(type) + 1);
    check(status, `cmap_set ${key}`);
  }

  async delete(key: string, map: MapName = 'icmap'): Promise<void> {
    check(this.calls.mapDelete(this.map(map), key), `cmap_delete ${key}`);
  }

  async reload(): Promise<string | undefined> {
    check(this.calls.cfgReload(this.cfg), 'corosync_cfg_reload_config');
    return (await this.get('config.reload_error_message'))?.value;
  }

  async reopenLogs(): Promise<void> {
    check(this.calls.cfgReopenLogs(this.cfg), 'corosync_cfg_reopen_log_files');
  }

  async kill(node: number): Promise<void> {
    check(this.calls.cfgKill(this.cfg, node, 'Killed by corosync-cfgtool'), 'corosync_cfg_kill_node');
  }

  async shutDown(force: boolean): Promise<void> {
    check(this.calls.cfgShutDown(this.cfg, force ? SHUTDOWN_REGARDLESS : 0), 'corosync_cfg_try_shutdown');
  }

  close(): void {
    for (const handle of this.maps.values()) this.libraries.cmapFinalize(handle);
    if (this.votesHandle !== undefined) this.calls.votesFinalize(this.votesHandle);
    this.calls.cfgFinalize(this.cfg);
  }

  private get voteHandle(): bigint {
    if (this.votesHandle !== undefined) return this.votesHandle;
    const handle = [0n];
    check(this.calls.votesInitialize(handle, null), 'votequorum_initialize');
    this.votesHandle = handle[0] as bigint;
    return this.votesHandle;
  }

  private map(name: MapName): bigint {
    const known = this.maps.get(name);
    if (known !== undefined) return known;
    const handle = [0n];
    check(this.calls.mapInitialize(handle, name === 'stats' ? 1 : 0), 'cmap_initialize_map');
    this.maps.set(name, handle[0] as bigint);
    return handle[0] as bigint;
  }
}

const TRACK_CURRENT = 1;
/** `CS_TRACK_CHANGES` would also report the current state at once. */
const TRACK_CHANGES_ONLY = 4;
const DISPATCH_ONE = 1;
/** `COROSYNC_CFG_SHUTDOWN_FLAG_REGARDLESS`. */
const SHUTDOWN_REGARDLESS = 1;
