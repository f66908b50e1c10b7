/** The server side of libqb 2, as qb/qbipcs.h declares it. Only what is used here. */
import { CibError } from '../../../cib/result/error.js';
import { declarePolling } from '../../os/ffi/descriptor-watch.js';
import { loadNative, type Native } from '../../os/ffi/native.js';

function declare(native: Native) {
  const qb = native.load('libqb.so.100');
  const dispatch = native.proto('int qb_dispatch(int fd, int events, void *data)');
  native.proto('int qb_watch(int priority, int fd, int events, void *data, void *dispatch)');
  native.proto('int qb_unwatch(int fd)');
  native.struct('qb_poll_handlers', { job: 'void *', add: 'qb_watch *', modify: 'qb_watch *', remove: 'qb_unwatch *' });
  native.proto('int qb_received(uintptr_t connection, void *data, size_t size)');
  native.proto('int qb_closed(uintptr_t connection)');
  native.struct('qb_handlers', {
    accept: 'void *',
    created: 'void *',
    received: 'qb_received *',
    closed: 'qb_closed *',
    destroyed: 'void *',
  });
  return {
    native,
    ...declarePolling(native),
    dispatch,
    create: qb.func('void *qb_ipcs_create(const char *name, int id, int type, qb_handlers *handlers)'),
    setPollHandlers: qb.func('void qb_ipcs_poll_handlers_set(void *service, qb_poll_handlers *handlers)'),
    run: qb.func('int qb_ipcs_run(void *service)'),
    sendResponse: qb.func('long qb_ipcs_response_send(uintptr_t connection, const void *data, size_t size)'),
    sendEvent: qb.func('long qb_ipcs_event_send(uintptr_t connection, const void *data, size_t size)'),
    disconnect: qb.func('void qb_ipcs_disconnect(uintptr_t connection)'),
  };
}

export type Libqb = ReturnType<typeof declare>;

/**
 * Call only once, because native type names are global.
 * @throws CibError `ELIBACC` if libqb is not installed
 */
export async function loadLibqb(): Promise<Libqb> {
  const native = await loadNative();
  try {
    return declare(native);
  } catch (error) {
    throw new CibError('ELIBACC', `libqb cannot be loaded: ${(error as Error).message}`);
  }
}
