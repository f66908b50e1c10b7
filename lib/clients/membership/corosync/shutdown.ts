import type { DescriptorWatch } from '../../../os/ffi/descriptor-watch.js';
import { CS_TRY_AGAIN, check, type Libraries, request } from './libraries.js';

const DISPATCH_ALL = 2;
/** `COROSYNC_CFG_SHUTDOWN_FLAG_NO` and `COROSYNC_CFG_SHUTDOWN_FLAG_IMMEDIATE`. */
const REFUSE = 0;
const IMMEDIATELY = 2;

function declareCalls({ native }: Libraries) {
  const cfg = native.load('libcfg.so.7');
  native.proto('void cfg_shutdown(uint64_t handle, int flags)');
  native.struct('cfg_callbacks', { shutdown: 'cfg_shutdown *' });
  return {
    initialize: cfg.func('int corosync_cfg_initialize(_Out_ uint64_t *handle, cfg_callbacks *callbacks)'),
    descriptor: cfg.func('int corosync_cfg_fd_get(uint64_t handle, _Out_ int *fd)'),
    dispatch: cfg.func('int corosync_cfg_dispatch(uint64_t handle, int how)'),
    reply: cfg.func('int corosync_cfg_replyto_shutdown(uint64_t handle, int flags)'),
    shutDown: cfg.func('int corosync_cfg_try_shutdown(uint64_t handle, int flags)'),
    finalize: cfg.func('int corosync_cfg_finalize(uint64_t handle)'),
    get track() {
      try {
        return cfg.func('int corosync_cfg_trackstart(uint64_t handle, uint8_t flags)');
      } catch {
        // Early releases of Corosync 3 have no veto.
        return undefined;
      }
    },
  };
}

let declared: ReturnType<typeof declareCalls> | undefined;

export interface ShutdownVeto {
  shutDown(): Promise<void>;
  /** To be called once the watch has stopped. */
  close(): void;
}

/**
 * Refuse whenever Corosync asks whether it may shut down.
 * @throws CibError
 */
export async function vetoShutdown(libraries: Libraries, watch: DescriptorWatch): Promise<ShutdownVeto> {
  declared ??= declareCalls(libraries);
  const calls = declared;
  let isRequested = false;
  const shutdown = libraries.native.register(() => {
    isRequested = true;
  }, 'cfg_shutdown *');
  const handles = [0n];
  const fd = [0];
  check(calls.initialize(handles, { shutdown }), 'corosync_cfg_initialize');
  const [handle] = handles;
  check(calls.descriptor(handle, fd), 'corosync_cfg_fd_get');
  const { track } = calls;
  if (track) check(await request(track, handle, 0), 'corosync_cfg_trackstart');
  watch.add(fd[0] as number, async () => {
    isRequested = false;
    const status = calls.dispatch(handle, DISPATCH_ALL);
    if (status !== CS_TRY_AGAIN) check(status, 'corosync_cfg_dispatch');
    if (isRequested) await request(calls.reply, handle, REFUSE);
  });
  return {
    async shutDown() {
      await watch.stop();
      check(await request(calls.shutDown, handle, IMMEDIATELY), 'corosync_cfg_try_shutdown');
    },
    close() {
      calls.finalize(handle);
      libraries.native.unregister(shutdown);
    },
  };
}
