import type { Request } from '../../../cib/operations/request.js';
import type { Element } from '../../../cib/xml/element.js';

/** The change of the CIB that adds what a `node_state` says of resources to what is known of them. */
export const addHistory = (state: Element): Request => ({
  operation: 'modify',
  section: 'status',
  input: state,
  options: { canCreate: true },
});

/** The same where that is all there is to know of the node's resources. */
export const replaceHistory = (state: Element, keepsLocks: boolean): Request[] => [
  ...removeHistory(state.id ?? '', keepsLocks),
  addHistory(state),
];

/** What the CIB says of a node's resources is old; which of them wait for it may have to stay. */
export function removeHistory(id: string, keepsLocks: boolean): Request[] {
  const history = `/cib/status/node_state[@id='${id}']/lrm`;
  if (!keepsLocks) return [{ operation: 'delete', xpath: history }];
  const resources = `${history}/lrm_resources/lrm_resource`;
  const old = [`${resources}[not(@shutdown-lock) or @shutdown-lock='0']`, `${resources}/lrm_rsc_op`];
  return old.map((xpath) => ({ operation: 'delete', xpath, options: { multiple: true } }));
}
