import { holdsIn, TARGET_ROLE, withoutStaleHolds } from '../../cib/merge/holds.js';
import type { Request } from '../../cib/operations/request.js';
import { type ResourceView, resourcesIn } from '../../cib/view/view.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { queryCib } from '../../lib/clients/cib/find.js';

const isDisabled = ({ meta }: ResourceView): boolean => meta.usual(TARGET_ROLE)?.toLowerCase() === 'stopped';

/**
 * A backup from the middle of a restart has its hold, which no command would release after a restore. The hold stays
 * if its resource has been stopped since, so that the restore does not start it.
 */
export async function withoutEndedRestarts(client: CibClient, request: Request): Promise<Request> {
  const { input } = request;
  if (!input || holdsIn(input).length === 0) return request;
  const current = await queryCib(client);
  const stopped = new Set(resourcesIn(current).flatMap((each) => (isDisabled(each) ? each.id : [])));
  return { ...request, input: withoutStaleHolds(input, current, (pair) => stopped.has(pair.parent?.parent?.id ?? '')) };
}
