import { pairsOf } from '../../../cib/cluster/context.js';
import { whereActive } from '../../../cib/cluster/kinds/status.js';
import { parameters } from '../../../cib/cluster/meta.js';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { settingsOf } from '../../../cib/view/view.js';
import { Element, Text } from '../../../cib/xml/element.js';
import type { ResourceJob } from '../job.js';
import type { Attribute } from '../request.js';

/** Show the value of an attribute, as it takes effect where the resource runs. */
export function getAttribute({ resource, request, report }: ResourceJob): undefined {
  const { attribute } = request;
  const { node, all } = whereActive(resource);
  if (all > 1) {
    report.error(`${resource.id} is active on more than one node, returning the default value for ${attribute.name}`);
  }
  const value = effectiveValue(resource, attribute, all > 1 ? undefined : node);
  if (value === undefined) report.error(`Attribute '${attribute.name}' not found for '${resource.id}'`);
  else {
    report.show({
      text: () => `${value}\n`,
      xml: () => [
        new Element('list', { name: 'attributes', count: '1' }, [
          new Element('item', { name: attribute.name }, [new Text(value)]),
        ]),
      ],
    });
  }
}

function effectiveValue(resource: Resource, { set, name }: Attribute, node: Node | undefined): string | undefined {
  switch (set) {
    case 'instance_attributes':
      return parameters(resource, node).get(name);
    case 'meta_attributes': {
      const settings = settingsOf(resource.xml, set);
      return resource.meta.get(name) ?? [...resource.meta].find(([each]) => settings.currentName(each) === name)?.[1];
    }
    case 'utilization':
      return pairsOf(resource.cluster, resource.xml, 'utilization').get(name);
    case 'element':
      return resource.xml.get(name);
  }
}
