import { Element, Text } from '../../../cib/xml/element.js';
import { outlineText } from '../../../lib/command/outline.js';
import { resourceList } from '../../../lib/status/text/status.js';
import { ALL, type View } from '../../../lib/status/view.js';
import { resourcesXml } from '../../../lib/status/xml/status.js';
import type { ClusterJob } from '../job.js';
import { Fault } from '../report.js';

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
