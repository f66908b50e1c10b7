/** The device and the last lines of failed fencing operations. */
import { noticeTime } from '../../../cib/document/notices.js';
import { groupBy } from '../../../cib/order/lists.js';
import { ignoreCibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import type { FencingAction } from '../../clients/fencer/fencer.js';
import { isSameName } from '../../clients/membership/registry.js';
import { withClient } from '../../clients/with-client.js';
import type { FailureRecord, FailureSearch } from '../../os/logging/event-search.js';
import type { OperationOutput } from '../../services/explain/explanation.js';
import { type EventAccess, type EventContext, openEventAccess } from './access.js';
import { QUOTED_LINES, quoting } from './quote.js';
import { inTime, QUOTE_TIMEOUT_MS, searchNode } from './search.js';

/** A failed operation that a device is to blame for. */
export type DeviceFailure = FencingAction & { readonly device: string; readonly delegate: string };

/** A merged operation repeats the result of another. */
export const isDeviceFailure = (action: FencingAction): action is DeviceFailure =>
  action.state === 'failed' && !action.merged && action.device !== undefined && action.delegate !== undefined;

/**
 * @returns newest first
 * @throws CibError
 */
export async function fencingHistory(context: EventContext): Promise<readonly FencingAction[]> {
  const opening =
    context.fencer?.() ?? (await import('../../clients/fencer/live.js')).connectFencer(context.env, 'events');
  return inTime(
    withClient(opening, (fencer) => inTime(fencer.history(), QUOTE_TIMEOUT_MS)),
    QUOTE_TIMEOUT_MS,
  );
}

/**
 * The last failure for each target, unless it has been fenced or unfenced since.
 * @param history newest first
 */
export function unresolvedFailures(history: readonly FencingAction[]): DeviceFailure[] {
  const decisive = history.filter((action) => action.state === 'success' || isDeviceFailure(action));
  const latestFor = (node: string) => decisive.find(({ target }) => isSameName(target, node));
  return decisive.filter(isDeviceFailure).filter((action) => latestFor(action.target) === action);
}

/** @returns one entry for each failure. It has no lines if the user may not read the event log. */
export async function fencingOutputs(
  context: EventContext,
  failures: readonly DeviceFailure[],
  secretNames?: RegExp,
): Promise<OperationOutput[]> {
  if (failures.length === 0) return [];
  const events = await withClient(openEventAccess(context), (access) => findEvents(access, failures)).catch(
    ignoreCibError,
  );
  const quote = quoting(await resourcesOf(context).catch(ignoreCibError), secretNames);
  return failures.map(({ id, device, action, target, delegate, completedAt = 0, reason }) => {
    const event = events?.find((each) => each.kind === 'fenced' && each.id === id);
    const [result] = quote(reason, 1);
    return {
      resource: device,
      operation: action,
      target,
      nodes: [delegate],
      state: 'failed',
      time: noticeTime(completedAt),
      ...(result !== undefined && { result }),
      lines: event?.kind === 'fenced' ? quote(event.output, QUOTED_LINES) : [],
    };
  });
}

const resourcesOf = async (context: EventContext): Promise<Element | undefined> =>
  (await (await context.cib()).call({ operation: 'query', section: 'resources' })).output;

/** Every node logs each result. The delegates are asked only for those that this node has missed. */
async function findEvents(access: EventAccess, failures: readonly DeviceFailure[]): Promise<FailureRecord[]> {
  const search = async (node: string, wanted: readonly DeviceFailure[]): Promise<readonly FailureRecord[]> => {
    const selectors = wanted.map(({ device, id }) => ({ resource: device, fencing: id }));
    const request: FailureSearch = { of: 'fenced', count: 1, selectors };
    return (await searchNode(access, { node, state: 'ready' }, request, QUOTE_TIMEOUT_MS)).events;
  };
  const { self } = await inTime(access.controller.nodes(), QUOTE_TIMEOUT_MS);
  const own = await search(self.name, failures);
  const missed = failures.filter(({ id }) => !own.some((event) => event.kind === 'fenced' && event.id === id));
  const others = [...groupBy(missed, ({ delegate }) => delegate)].map(([node, wanted]) => search(node, wanted));
  return [own, ...(await Promise.all(others))].flat();
}
