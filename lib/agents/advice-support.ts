/** Whether the software of a cluster applies the timeouts that agents advise. */
import { historiesIn } from '../../cib/cluster/model/history.js';
import { ADVISED_TIMEOUTS } from '../../cib/document/advised-timeouts.js';
import { dcVersionOf, hasMetronomeDc } from '../../cib/document/release.js';
import { clusterOptions } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { ignoresAdvice, RELEASE_WITHOUT_ADVICE } from '../os/previous-release.js';

/** The software of the DC, if it ignores the advice. Undefined also for a CIB that no DC has written. */
export function dcIgnoringAdvice(cib: Element): string | undefined {
  if (!hasMetronomeDc(cib)) return dcVersionOf(cib) && 'Pacemaker';
  const build = clusterOptions(cib).usual('dc-version')?.split('metronome-')[1] ?? '';
  return ignoresAdvice(build) ? `metronome ${RELEASE_WITHOUT_ADVICE}` : undefined;
}

/** Whether the agent has run on the node, so that its metadata could be read there. */
const hasRun = (history: Element): boolean =>
  history
    .elements('lrm_rsc_op')
    .some((entry) => entry.get('op-status') === '0' && /^[078]$/.test(entry.get('rc-code') ?? ''));

const nodesByStatus = new WeakMap<Element, string[]>();

/** The nodes that record no advice at all, although others do for a resource that they have probed too. */
function nodesIgnoringAdvice(status: Element): string[] {
  const states = status.elements('node_state');
  const hasAdvice = (history: Element): boolean => history.has(ADVISED_TIMEOUTS);
  const advised = new Set(states.flatMap(historiesIn).flatMap((history) => (hasAdvice(history) ? history.id : [])));
  return states.flatMap((state) => {
    const histories = historiesIn(state);
    const ignores = !histories.some(hasAdvice) && histories.some((each) => advised.has(each.id) && hasRun(each));
    return ignores ? (state.get('uname') ?? []) : [];
  });
}

/** The DC's software, or else the nodes, that would not apply the advice. */
export function stackIgnoringAdvice(cib: Element): string | undefined {
  const status = cib.child('status');
  const dc = dcIgnoringAdvice(cib);
  if (dc || !status) return dc;
  const nodes = nodesByStatus.get(status) ?? nodesIgnoringAdvice(status);
  nodesByStatus.set(status, nodes);
  return nodes.length > 0 ? `the release on ${nodes.join(', ')}` : undefined;
}
