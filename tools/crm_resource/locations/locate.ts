import { currentRole } from '../../../cib/cluster/kinds/status.js';
import { cloneOf, isClone } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { Role } from '../../../cib/cluster/model/role.js';
import { Element, Text } from '../../../cib/xml/element.js';
import type { ResourceJob } from '../job.js';
import { lines } from '../report.js';

/** Where an instance of a resource is active. */
export interface ActiveInstance {
  readonly node: string;
  readonly promoted: boolean;
}

/** Where a resource runs, a clone instance by instance: last found first, as Pacemaker lists them. */
export function activeInstancesOf(resource: Resource, asked: string): ActiveInstance[] {
  const instances = wholeOf(resource, asked)?.children ?? [resource];
  return instances
    .flatMap((instance) => {
      const promoted = instance.promotable && currentRole(instance) === Role.promoted;
      return instance.activeNodes.map(({ name }) => ({ node: name, promoted }));
    })
    .reverse();
}

/** A clone, or that of an anonymous instance which is named by the id that all of them share. */
function wholeOf(resource: Resource, asked: string): Resource | undefined {
  if (isClone(resource)) return resource;
  const shared = !resource.unique && resource.historyId === asked && resource.id !== asked;
  return shared ? cloneOf(resource) : undefined;
}

export function locate({ resource, request, report, context }: ResourceJob): undefined {
  const asked = request.resource ?? '';
  const places = activeInstancesOf(resource, asked);
  if (places.length === 0 && !request.quiet && context.format !== 'xml')
    report.error(`resource ${asked} is NOT running`);
  const line = ({ node, promoted }: ActiveInstance): string =>
    request.quiet ? node : `resource ${asked} is running on: ${node}${promoted ? ' Promoted' : ''}`;
  report.show({
    text: () => lines(places.map(line)),
    xml: () => [
      new Element(
        'nodes',
        { resource: asked },
        places.map(
          ({ node, promoted }) => new Element('node', promoted ? { state: 'promoted' } : {}, [new Text(node)]),
        ),
      ),
    ],
  });
}
