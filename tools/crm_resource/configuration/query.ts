import { isGroup } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Element, Text } from '../../../cib/xml/element.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import type { Outline } from '../../../lib/command/outline.js';
import { resourceText } from '../../../lib/status/text/resource.js';
import { ALL } from '../../../lib/status/view.js';
import { resourceXml } from '../../../lib/status/xml/resource.js';
import type { ResourceJob } from '../job.js';
import { lines } from '../report.js';

/** Show a resource's state and XML, with or without its template expanded. */
export function queryXml({ resource, request, report }: ResourceJob): undefined {
  const selection = { show: { pending: true }, nodes: ALL, resources: ALL };
  const config = serializePretty(configuration(resource, request.command === 'query-xml-raw'));
  report.show({
    text: () => `${lines(leafTexts(resourceText(resource, selection)))}Resource XML:\n${config}`,
    xml: () => [
      new Element('resource_config', {}, [
        ...resourceXml(resource, selection),
        new Element('xml', {}, [new Text(config, true)]),
      ]),
    ],
  });
}

/** The leaf texts of an outline, without headings or bullets. */
const leafTexts = (entries: readonly Outline[]): string[] =>
  entries.flatMap(({ text, below }) => (below ? leafTexts(below) : text === undefined ? [] : [text]));

/** A clone instance and its members get a `clone` attribute with the instance number. */
function configuration(resource: Resource, raw: boolean): Element {
  const xml = raw ? resource.originalXml : resource.xml;
  const instance = resource.parent ? resource.meta.get('clone') : undefined;
  if (instance === undefined) return xml;
  const marked = xml.clone().set('clone', instance);
  if (isGroup(resource)) for (const member of marked.elements('primitive')) member.set('clone', instance);
  return marked;
}
