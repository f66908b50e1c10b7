import { holdsIn, isHeld, TARGET_ROLE, temporaryConstraintsIn, withoutStaleHolds } from '../../cib/merge/holds.js';
import type { Request } from '../../cib/operations/request.js';
import { type ResourceView, resourcesIn } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { queryCib } from '../../lib/clients/cib/find.js';

const isDisabled = ({ meta }: ResourceView): boolean => meta.usual(TARGET_ROLE)?.toLowerCase() === 'stopped';

const ownerOf = (pair: Element): string => pair.parent?.parent?.id ?? '';

/**
 * A backup from the middle of a restart has its hold, which would stop the resource after a restore. If that resource
 * has been stopped since, the hold becomes an ordinary stop, so that the restore does not start it.
 */
export async function withoutEndedRestarts(client: CibClient, request: Request): Promise<Request> {
  if (!request.input || holdsIn(request.input).length + temporaryConstraintsIn(request.input).length === 0)
    return request;
  const current = await queryCib(client);
  const stopped = new Set(resourcesIn(current).flatMap((each) => (isDisabled(each) ? each.id : [])));
  const held = new Set(holdsIn(current).flatMap((pair) => (isHeld(pair) ? ownerOf(pair) : [])));
  const input = request.input.clone();
  for (const pair of holdsIn(input))
    if (isHeld(pair) && stopped.has(ownerOf(pair)) && !held.has(ownerOf(pair))) pair.set('value', 'Stopped');
  return { ...request, input: withoutStaleHolds(input, current) };
}
