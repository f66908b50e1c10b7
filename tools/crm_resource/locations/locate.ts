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

/** Where a resource or its instances run, in reverse order as in Pacemaker. */
export function activeInstancesOf(resource: Resource, requestedId: string): ActiveInstance[] {
  const instances = requestedClone(resource, requestedId)?.children ?? [resource];
  return instances
    .flatMap((instance) => {
      const promoted = instance.promotable && currentRole(instance) === Role.promoted;
      return instance.activeNodes.map(({ name }) => ({ node: name, promoted }));
    })
    .reverse();
}

/** The resource if it is a clone, or the clone of an anonymous instance that was named without its number. */
function requestedClone(resource: Resource, requestedId: string): Resource | undefined {
  if (isClone(resource)) return resource;
  const shared = !resource.unique && resource.historyId === requestedId && resource.id !== requestedId;
  return shared ? cloneOf(resource) : undefined;
}

export function locate({ resource, request, report, context }: ResourceJob): undefined {
  const requestedId = request.resource ?? '';
  const onlyPromoted = request.promoted && (cloneOf(resource) ?? resource).promotable;
  const places = activeInstancesOf(resource, requestedId).filter(({ promoted }) => promoted || !onlyPromoted);
  if (places.length === 0 && !request.quiet && context.format !== 'xml')
    report.error(`resource ${requestedId} is NOT ${onlyPromoted ? 'promoted' : 'running'}`);
  const line = ({ node, promoted }: ActiveInstance): string =>
    request.quiet ? node : `resource ${requestedId} is running on: ${node}${promoted ? ' Promoted' : ''}`;
  report.show({
    text: () => lines(places.map(line)),
    xml: () => [
      new Element(
        'nodes',
        { resource: requestedId },
        places.map(
          ({ node, promoted }) => new Element('node', promoted ? { state: 'promoted' } : {}, [new Text(node)]),
        ),
      ),
    ],
  });
}
