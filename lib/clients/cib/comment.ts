import { isChange } from '../../../cib/operations/table.js';
import { writeAll } from '../../os/stdio.js';
import { whyMissing } from './capabilities.js';
import type { CibClient } from './client.js';
import { noting, withCall } from './forced.js';

/** Wraps a client to add `CIB_comment` to each change, or to warn if the cluster cannot record comments. */
export function commenting(
  client: CibClient,
  comment: string,
  program: string,
  warn = (text: string): void => writeAll(2, text),
): CibClient {
  const reason = whyMissing(client, 'comments');
  if (reason === undefined) return noting(client, () => ({ comment }));
  return withCall(client, (request) => {
    if (isChange(request.operation) && !request.options?.dryRun)
      warn(`${program}: CIB_comment is ignored: ${reason}\n`);
    return client.call(request);
  });
}
