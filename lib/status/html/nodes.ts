import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import { int } from '../../../cib/number/int.js';
import type { Element } from '../../../cib/xml/element.js';
import { attributesByNode, type ShownAttribute } from '../attributes.js';
import { briefList } from '../brief.js';
import { filterByName } from '../filter.js';
import { displayName, featureSetOf, healthOf } from '../node-state.js';
import { resourceText } from '../text/resource.js';
import { includesNode, type View } from '../view.js';
import { listItem, listItems, section, subsection } from './outline.js';
import { tag } from './write.js';

type Spans = (readonly [text: string, mark?: string])[];

export function nodesHtml(cluster: Cluster, view: View): Element[] {
  const nodes = cluster.nodes.filter((node) => includesNode(view.onlyNodes, node));
  const items = nodes.map((node) => nodeItem(cluster, node, view));
  return items.length > 0 ? section('Node List', items) : [];
}

function nodeItem(cluster: Cluster, node: Node, view: View): Element {
  const { show, onlyNodes, onlyResources } = view;
  const name = `${displayName(node, show.nodeId)}:`;
  const state = stateSpans(cluster, node, view);
  if (!show.byNode) return listItem([name, 'bold'], ...state);
  const status = listItem(['Status:'], ...state);
  const detail = { ...show, resourceOnly: true };
  const named = show.brief ? filterByName(node.running, onlyResources) : node.running;
  const selection = { show: detail, nodes: onlyNodes, resources: onlyResources };
  const entries = show.brief
    ? briefList(named, { ...detail, inactive: false })
    : node.running.flatMap((resource) => resourceText(resource, selection));
  if (named.length > 0) status.append(subsection('Resources', listItems(entries)));
  return subsection(name, [status]);
}

/** The node's state flags, each with its CSS class. */
function stateSpans(cluster: Cluster, node: Node, { show }: View): Spans {
  const spans: Spans = [node.online ? [' online', 'online'] : [' OFFLINE', 'offline']];
  const cause = node.standbyOnFail ? ' due to on-fail' : '';
  const active = node.running.length > 0 ? ', with active resources' : '';
  if (node.standbyOnFail || node.standby) spans.push([` (in standby${cause}${active})`, 'standby']);
  if (node.maintenance) spans.push([' (in maintenance mode)', 'maint']);
  const health = healthOf(cluster, node);
  if (health !== 'green') spans.push([` (health is ${health.toUpperCase()})`, `health_${health}`]);
  const featureSet = show.featureSet ? featureSetOf(node) : undefined;
  if (featureSet !== undefined) spans.push([`, feature set ${featureSet}`]);
  return spans;
}

export function attributesHtml(cluster: Cluster, { onlyNodes, show }: View): Element[] {
  const nodes = attributesByNode(cluster, onlyNodes).map(({ node, attributes }) =>
    subsection(`${displayName(node, show.nodeId)}:`, attributes.map(attributeItem)),
  );
  return nodes.length > 0 ? section('Node Attributes', nodes) : [];
}

function attributeItem({ name, value, expected }: ShownAttribute): Element {
  const text = `${name}: ${value}`;
  if (expected === undefined) return tag('li', {}, text);
  const score = int(value, 0);
  if (score <= 0) return listItem([text], ['(connectivity is lost)', 'bold']);
  if (score >= expected) return listItem([text]);
  return listItem([text], [`(connectivity is degraded -- expected ${expected})`, 'bold']);
}
