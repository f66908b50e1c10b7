import type { Node } from '../../../cib/cluster/model/node.js';
import { within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import type { Element } from '../../../cib/xml/element.js';
import type { Context } from '../../../lib/command/context.js';
import { checksOf, checksRemark } from '../../../lib/editing/operations.js';
import { element } from '../../../lib/status/xml/make.js';
import type { ClusterJob } from '../job.js';
import type { Report, View } from '../report.js';

/**
 * Show whether resources run, and which settings prevent it. Beyond Pacemaker's output, JSON and -V add the scheduler's
 * full explanation.
 */
export async function why({ cluster, resource, node, report, context }: ClusterJob): Promise<undefined> {
  if (resource) {
    report.show(resourceView(resource, node));
    const { format, verbosity } = context;
    if (format === 'json' || (format === 'text' && verbosity > 0))
      await addExplanation(resource, node, report, context);
  } else if (node) report.show(onNode(node));
  else report.show(all(cluster.resources));
}

async function addExplanation(
  { id, cluster }: Resource,
  node: Node | undefined,
  report: Report,
  context: Context,
): Promise<void> {
  const [{ schedule }, { explain }, { explanationText }] = await Promise.all([
    import('../../../lib/scheduler/schedule.js'),
    import('../../../lib/why/explain.js'),
    import('../../../lib/why/text.js'),
  ]);
  const transition = schedule(cluster.cib, { now: context.now().getTime(), explain: true });
  const explanation = explain(transition, id, node?.name);
  report.addJsonFields({ explanation });
  report.show({ text: () => `\n${explanationText(explanation)}`, xml: () => [] });
}

/** The nodes where any primitive of a resource is active. */
export function nodesOf(resource: Resource): Node[] {
  const nodes = new Set<Node>();
  for (const each of within(resource)) {
    if (each.children.length === 0) for (const node of each.activeNodes) nodes.add(node);
  }
  return [...nodes];
}

/** @param host a node name or id; undefined for any node */
export function isRunningOn(resource: Resource, host: string | undefined): boolean {
  const nodes = nodesOf(resource);
  if (host === undefined) return nodes.length > 0;
  const wanted = host.toLowerCase();
  return nodes.some(({ name, id }) => name.toLowerCase() === wanted || id.toLowerCase() === wanted);
}

const stateText = ({ id }: Resource, node: Node | undefined, running: boolean, checks: string): string =>
  `Resource ${id} is ${running ? '' : 'not '}running${node ? ` on host ${node.name}` : ''}\n${checks && `${checks}\n`}`;

function resourceView(resource: Resource, node: Node | undefined): View {
  const checks = checksRemark(checksOf(resource, node));
  const running = isRunningOn(resource, node?.name);
  const attributes = node ? { running_on: running ? node.name : undefined } : { running };
  return {
    text: () => stateText(resource, node, running, checks.text),
    xml: () => [element('reason', attributes, checks.xml)],
  };
}

const all = (resources: readonly Resource[]): View => list(resources.map((resource) => entry(resource, undefined)));

const onNode = (node: Node): View => list(node.running.map((resource) => entry(resource, node)));

function entry(resource: Resource, node: Node | undefined): View {
  const checks = checksRemark(checksOf(resource, node));
  const running = isRunningOn(resource, undefined);
  return {
    text: () => stateText(resource, node, running, checks.text),
    xml: () => [element('resource', { id: resource.id, running, host: node?.name }, checks.xml)],
  };
}

const list = (entries: readonly View[]): View => ({
  text: () => entries.map((each) => each.text()).join(''),
  xml: (): Element[] => [
    element('reason', {}, [
      element(
        'resources',
        {},
        entries.flatMap((each) => each.xml()),
      ),
    ]),
  ],
});
