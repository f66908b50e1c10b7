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
export const replaceHistory = (state: Element): Request[] => [
  { operation: 'delete', xpath: `/cib/status/node_state[@id='${state.id}']/lrm` },
  addHistory(state),
];
