import { isLasting, type Wait, waitSummary } from '../../cib/cluster/waits/wait.js';
import type { ClusterView, WaitView } from './view.js';

/** The server renders the times, because the browser's clock may differ from the cluster's. */
export function withWaits(view: ClusterView, all: readonly Wait[]): ClusterView {
  const waits = all.filter(isLasting).map(waitView);
  return waits.length === 0 ? view : { ...view, summary: view.summary.map((summary) => ({ ...summary, waits })) };
}

function waitView(wait: Wait): WaitView {
  const { kind, node, resource, detail, remedy } = wait;
  return {
    kind,
    text: `Waiting for ${waitSummary(wait)}`,
    advice: `${detail} ${remedy}`,
    ...(node !== undefined && { node }),
    ...(resource !== undefined && { resource }),
  };
}
