import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Element } from '../../../cib/xml/element.js';
import { list } from '../../command/outline.js';
import { shownHistory } from '../history.js';
import { historyText } from '../text/history.js';
import { closingLists, resourceList } from '../text/status.js';
import type { View } from '../view.js';
import { attributesHtml, nodesHtml } from './nodes.js';
import { section, sectionsOf } from './outline.js';
import { summaryHtml } from './summary.js';

/** The state of a cluster as the body of a page. */
export function statusHtml(cluster: Cluster, view: View): Element[] {
  const { sections } = view;
  const body = summaryHtml(cluster, view);
  if (sections.has('nodes')) body.push(...nodesHtml(cluster, view));
  if (sections.has('resources')) body.push(...sectionsOf(resourceList(cluster, view, true)));
  if (sections.has('attributes')) body.push(...attributesHtml(cluster, view));
  if (sections.has('operations') || sections.has('failcounts')) body.push(...historyHtml(cluster, view));
  body.push(...sectionsOf(closingLists(cluster, view)));
  return body;
}

function historyHtml(cluster: Cluster, view: View): Element[] {
  const nodes = shownHistory(cluster, view);
  if (nodes.length === 0) return [];
  // Unlike other headings, those of nodes keep their colon
  const entries = historyText(nodes, view.show, '').map(({ text, below }) => ({
    text: `${text}:`,
    below: below ?? [],
  }));
  const title = view.sections.has('operations') ? 'Operations' : 'Migration Summary';
  return entries.length > 0 ? sectionsOf([list(title, entries)]) : section(title, []);
}
