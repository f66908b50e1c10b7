/** Like `writes.ts`, for the requests that make another daemon change the status section. */

import { withoutInstance } from '../../cib/cluster/find.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { parseInterval } from '../../cib/time/interval.js';
import { transientAttributes } from '../../cib/view/cluster.js';
import { resourcesIn } from '../../cib/view/view.js';
import type {
  Attributes,
  AttributeUpdate,
  AttributeValue,
  FailureFilter,
} from '../../lib/clients/attributes/attributes.js';
import { failurePattern } from '../../lib/clients/attributes/failures.js';
import { queryCib } from '../../lib/clients/cib/find.js';
import type { ControllerClient, WholeCleanup } from '../../lib/clients/controller/controller.js';
import type { Fencer } from '../../lib/clients/fencer/fencer.js';
import type { Daemons } from '../../lib/command/daemons.js';
import type { Session } from '../session.js';

export const recordingStatusWrites = (session: Session, daemons: Daemons): Daemons => ({
  attributes: async () => recordingAttributes(session, await daemons.attributes()),
  controller: async () => recordingController(session, await daemons.controller()),
  fencer: async (tag) => recordingFencer(session, await daemons.fencer(tag)),
});

/** @param hasEffect runs before the request. If it is absent or fails, the request counts as a change. */
async function recorded<T>(
  { answer }: Session,
  send: () => Promise<T>,
  hasEffect?: () => Promise<boolean>,
): Promise<T> {
  const changes = answer?.changed || ((await hasEffect?.().catch(ignoreCibError)) ?? true);
  const reply = await send();
  if (answer && changes) answer.changed = true;
  return reply;
}

const recordingAttributes = (session: Session, client: Attributes): Attributes => ({
  ...client,
  update: (updates, wait) =>
    recorded(
      session,
      () => client.update(updates, wait),
      () => hasNewValue(session, client, updates),
    ),
  clearFailures: (filter) =>
    recorded(
      session,
      () => client.clearFailures(filter),
      () => hasFailures(session, filter),
    ),
});

function recordingController(session: Session, client: ControllerClient): ControllerClient {
  const { cleanUp } = client;
  return {
    ...client,
    forget: (resource, scope) => recorded(session, () => client.forget(resource, scope)),
    ...(cleanUp && {
      cleanUp(request) {
        const hasEffect = async (): Promise<boolean> =>
          request.action === 'refresh' || coversFailures(session, request);
        return recorded(session, () => cleanUp(request), hasEffect);
      },
    }),
  };
}

function recordingFencer({ answer }: Session, client: Fencer): Fencer {
  const record = <Action extends { state: string }>(action: Action): Action => {
    if (answer && action.state !== 'failed') answer.changed = true;
    return action;
  };
  return {
    ...client,
    fence: (request) => client.fence(request).then(record),
    confirm: (target) => client.confirm(target).then(record),
  };
}

async function hasNewValue(
  session: Session,
  client: Attributes,
  updates: readonly AttributeUpdate[],
): Promise<boolean> {
  for (const { name, value, pattern, node = session.host } of updates) {
    if (pattern) return true;
    // The CIB lags behind the attribute manager, but Pacemaker's cannot be queried.
    const values = await client.query(name, node).catch((error: unknown) => {
      if (!(error instanceof CibError)) throw error;
      return error.code === 'ENXIO' ? [] : storedValues(session, node);
    });
    // The attribute manager reports a deleted attribute as empty.
    if ((values.find((each) => each.name === name)?.value ?? '') !== (value ?? '')) return true;
  }
  return false;
}

async function hasFailures(session: Session, filter: FailureFilter): Promise<boolean> {
  const pattern = failurePattern(filter);
  return (await storedValues(session, filter.node)).some(({ name }) => pattern.test(name));
}

/** Pacemaker cleans up the whole group, clone or bundle of the named resource, unless that is forced. */
async function coversFailures(session: Session, request: WholeCleanup): Promise<boolean> {
  const { resource, node, operation, force } = request;
  const filter = { node, operation, interval: parseInterval(request.interval ?? '0') };
  if (resource === undefined) return hasFailures(session, filter);
  const id = withoutInstance(resource);
  const named = resourcesIn(await queryCib(await session.cib())).find((each) => each.id === id);
  // Any failure counts for a bundle, whose implicit resources have other ids, and for what is not configured.
  if (!named || named.top.element.name === 'bundle') return hasFailures(session, filter);
  const patterns = (force ? named : named.top).within().map((each) => failurePattern({ ...filter, resource: each.id }));
  const names = (await storedValues(session, node)).map(({ name }) => name.replace(/:\d+#/, '#'));
  return names.some((name) => patterns.some((pattern) => pattern.test(name)));
}

/** The transient attributes of one node or all. */
async function storedValues(session: Session, only: string | undefined): Promise<AttributeValue[]> {
  const { output } = await (await session.cib()).call({ operation: 'query', section: 'status' });
  return (output?.elements('node_state') ?? []).flatMap((state) => {
    const node = state.get('uname') ?? '';
    if (only !== undefined && only.toLowerCase() !== node.toLowerCase()) return [];
    return [...transientAttributes(state).values()].map(([name, value]) => ({ name, node, value }));
  });
}
