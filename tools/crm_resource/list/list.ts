import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Element, Text } from '../../../cib/xml/element.js';
import { outlineText } from '../../../lib/command/outline.js';
import { resourceList } from '../../../lib/status/text/status.js';
import { ALL, type View } from '../../../lib/status/view.js';
import { resourcesXml } from '../../../lib/status/xml/status.js';
import type { ClusterJob } from '../job.js';
import { Fault, lines } from '../report.js';

/** List all resources with their state. Fails if there are none. */
export function listResources({ cluster, report, context }: ClusterJob): undefined {
  const view: View = {
    sections: new Set(['resources']),
    show: { inactive: true, resourceOnly: true, pending: true },
    onlyNodes: ALL,
    onlyResources: ALL,
    now: context.now().getTime(),
  };
  const any = resourceList(cluster, view, false).length > 0;
  report.show({
    text: () => outlineText(resourceList(cluster, view, true)),
    xml: () => (any ? resourcesXml(cluster, view) : [NONE()]),
  });
  if (!any) throw new Fault('NOSUCH');
}

const NONE = () => new Element('resources', {}, [new Element('item', {}, [new Text('No resources')])]);

/** List the ids of all primitives. */
export function listNames({ cluster, report }: ClusterJob): undefined {
  if (cluster.resources.length === 0) {
    report.error('NO resources configured\n');
    throw new Fault('NOSUCH');
  }
  const names = cluster.resources.flatMap(leaves).map(({ id }) => id);
  report.show({
    text: () => lines(names),
    xml: () => [
      new Element(
        'list',
        { name: 'resource names', count: String(names.length) },
        names.map((name) => new Element('item', { name: 'resource' }, [new Text(name)])),
      ),
    ],
  });
}

const leaves = (resource: Resource): Resource[] =>
  resource.children.length === 0 ? [resource] : resource.children.flatMap(leaves);
