/** The replies that sbd expects through libcib (cib_native.c) and libcrmcommon (ipc_pacemakerd.c). */
import { Element } from '../../../cib/xml/element.js';
import type { LauncherState } from '../launcher/launcher.js';

/** The supported operations. All but the query only need an acknowledgement. */
const OPERATIONS: readonly string[] = ['register', 'cib_notify', 'noop', 'cib_query'];
/** `-EOPNOTSUPP` */
const UNSUPPORTED = '-95';

/**
 * The reply to a request on the socket `cib_ro`.
 * @param cib the result of a query
 */
export function cibReply(request: Element, cib?: Element): Element {
  const operation = request.get('cib_op') ?? '';
  const attributes = {
    t: 'cib',
    cib_op: operation,
    cib_callid: request.get('cib_callid') ?? '0',
    cib_clientid: 'sbd',
    cib_rc: OPERATIONS.includes(operation) ? '0' : UNSUPPORTED,
  };
  return new Element('cib-reply', attributes, cib && [new Element('cib_calldata', {}, [cib])]);
}

/** A CIB change notification. It has no patchset, so sbd queries the whole CIB. */
export const CHANGED = new Element('notify', { t: 'cib_notify', subt: 'cib_diff_notify', cib_rc: '0' });

/**
 * The reply to a ping on the socket `pacemakerd`.
 * @param now milliseconds since 1970-01-01 UTC
 */
export function pingReply(request: Element, state: LauncherState, now: number): Element {
  const response = new Element('ping_response', {
    crm_subsystem: 'pacemakerd',
    pacemakerd_state: state,
    'crm-timestamp': String(Math.floor(now / 1000)),
    result: 'ok',
  });
  const attributes = { t: 'pacemakerd', subt: 'response', crm_task: 'ping', reference: request.get('reference') ?? '' };
  return new Element('message', attributes, [new Element('crm_xml', {}, [response])]);
}
