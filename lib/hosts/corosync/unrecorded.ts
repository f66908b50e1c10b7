/** A new cluster's CIB lists no nodes until it first has quorum, because the DC cannot edit it before then. */
import { tryOrUndefined } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { sectionsAt, valueIn } from '../../corosync/document.js';
import { readConfiguration } from './file.js';

type NodeEntry = readonly [id: string | undefined, name: string | undefined];

function configuredNodes(env: NodeJS.ProcessEnv): NodeEntry[] {
  const sections = tryOrUndefined(() => sectionsAt(readConfiguration(env), ['nodelist', 'node'])) ?? [];
  return sections.map((node) => [valueIn(node, 'nodeid'), valueIn(node, 'name') ?? valueIn(node, 'ring0_addr')]);
}

/**
 * For display only: if the CIB lists no nodes yet, returns a copy with the nodes from its status section and from
 * corosync.conf.
 */
export function withUnrecordedNodes(cib: Element, env: NodeJS.ProcessEnv): Element {
  if (cib.get('have-quorum') !== '0' || cib.child('configuration')?.child('nodes')?.elements().length !== 0) return cib;
  const copy = cib.clone();
  const configuration = copy.child('configuration');
  const states = cib.child('status')?.elements('node_state') ?? [];
  const names = new Map([...configuredNodes(env), ...states.map((state): NodeEntry => [state.id, state.get('uname')])]);
  for (const [id, uname] of names)
    if (id && uname) configuration?.child('nodes')?.append(new Element('node', { id, uname }));
  const stack = new Element('nvpair', { id: 'unrecorded-stack', name: 'cluster-infrastructure', value: 'corosync' });
  configuration?.child('crm_config')?.append(new Element('cluster_property_set', { id: 'unrecorded' }, [stack]));
  return copy;
}
