/** Keeps a whole CIB, which cannot be merged, from overwriting a change that arrives while its command runs. */
import { isChange } from '../../../cib/operations/table.js';
import { guardedRequest } from '../../../cib/patch/guarded.js';
import { versionOf } from '../../../cib/patch/patchset.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { CibClient } from '../../clients/cib/client.js';
import { withCall } from '../../clients/cib/forced.js';
import { Conflicting } from '../workspace/merge-conflict.js';

/** Wraps a client so that, until its first write, it fails if the configuration is no longer that of `judged`. */
export function unlessChanged(client: CibClient, judged: Element): CibClient {
  const [adminEpoch, epoch] = versionOf(judged, [0, 0, 0]);
  const conflict = (): CibError =>
    new Conflicting('the configuration has changed while the file was checked; nothing was changed, so try again');
  let hasWritten = false;
  return withCall(client, async (request) => {
    if (hasWritten) return client.call(request);
    const { operation, section, input, ...others } = request;
    const guarded = { ...guardedRequest(adminEpoch, epoch, { operation, section, input }), ...others };
    const reply = await (operation === 'replace'
      ? client.call(guarded).catch((error: unknown) => {
          throw error instanceof CibError && error.code === 'ENXIO' ? conflict() : error;
        })
      : client.call(request));
    hasWritten ||= isChange(operation) && !request.options?.dryRun;
    if (operation === 'query' && (reply.version.adminEpoch !== adminEpoch || reply.version.epoch !== epoch))
      throw conflict();
    return reply;
  });
}
