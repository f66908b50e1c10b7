import { digestedParameters, digestOf, entryIds } from '../../../cib/cluster/history/entry.js';
import { Execution, Exit } from '../../../cib/cluster/history/operation.js';
import { FEATURE_SET } from '../../../cib/document/empty.js';
import { toXmlText } from '../../../cib/xml/characters.js';
import { Element } from '../../../cib/xml/element.js';
import type { ActionResult, ExecutionStatus } from '../../clients/executor/executor.js';
import { NO_COORDINATOR, readKey, writeKey } from '../transition/key.js';
import type { AgentTraits } from './traits.js';

/** How an operation ended, or that it has not. */
export type RecordedStatus = ExecutionStatus | 'pending';

/** A result as it is recorded. */
export interface OperationResult extends Omit<ActionResult, 'status' | 'output'> {
  readonly status: RecordedStatus;
}

/** Not what was wanted of it: the exit status does not count where the agent did not get to say one. */
export function hasFailed({ status, exitStatus }: OperationResult, expected: number): boolean {
  if (status === 'pending' || status === 'cancelled') return false;
  return exitStatus !== expected || !['done', 'errorHard', 'errorFatal', 'notInstalled'].includes(status);
}

/** A reload that worked leaves a resource as a start does; one that failed tells of it as a monitor does. */
const recordedTask = ({ status, request: { action } }: OperationResult): string =>
  action === 'reload' || action === 'reload-agent' ? (status === 'done' ? 'start' : 'monitor') : action;

const isMigration = (task: string): boolean => task === 'migrate_to' || task === 'migrate_from';

/**
 * The entries that a result adds to a resource's history (`lrm_rsc_op`), as Pacemaker writes them.
 * @param node name of the node where it ran
 * @param traits of the agent; undefined if they do not matter to this operation
 * @param origin what made the entry: a name for who looks for a mistake
 */
export function historyEntries(
  given: OperationResult,
  node: string,
  traits: AgentTraits | undefined,
  origin: string,
): Element[] {
  const notification = given.request.action === 'notify' && given.status !== 'pending';
  // Nobody can do anything about a notification that failed
  const result: OperationResult = notification ? { ...given, status: 'done', exitStatus: Exit.ok } : given;
  const { request, status, exitStatus, call } = result;
  const { resource, interval } = request;
  const attributes = new Map(Object.entries(request.parameters));
  const expected = readKey(request.userData)?.expected ?? Exit.ok;
  const key = request.userData || writeKey({ action: call, transition: -1, expected, coordinator: NO_COORDINATOR });
  const failed = hasFailed(result, expected);
  const task = recordedTask(result);
  const migration = isMigration(request.action);
  const values: [string, string | undefined][] = [
    ['operation_key', `${resource}_${task}_${interval}`],
    ['operation', task],
    ['crm-debug-origin', origin],
    ['crm_feature_set', attributes.get('crm_feature_set') ?? FEATURE_SET],
    ['transition-key', key],
    ['transition-magic', `${Execution[status]}:${exitStatus};${key}`],
    ['exit-reason', failed && !migration && !notification ? toXmlText(result.exitReason) : ''],
    ['on_node', node],
    ['call-id', String(call)],
    ['rc-code', String(exitStatus)],
    ['op-status', String(Execution[status])],
    ['interval', String(interval)],
    ['last-rc-change', String(interval > 0 && result.changedAt > 0 ? result.changedAt : result.ranAt)],
    ['exec-time', String(Math.round(result.executionTime))],
    ['queue-time', String(Math.round(result.queueTime))],
  ];
  if (migration) {
    for (const name of ['migrate_source', 'migrate_target']) values.push([name, attributes.get(`CRM_meta_${name}`)]);
  }
  const parameters = digestedParameters(attributes);
  values.push(['op-digest', digestOf(parameters)], ...traitDigests(parameters, interval, traits));
  return entryIds({ resource, task, interval, failed, attributes }).map((id) => {
    const known = values.filter((pair): pair is [string, string] => pair[1] !== undefined);
    return new Element('lrm_rsc_op', ['id', id, ...known.flat()]);
  });
}

/** What tells a changed parameter that takes a restart, or that is a secret, from others. */
function traitDigests(
  parameters: ReadonlyMap<string, string>,
  interval: number,
  traits: AgentTraits | undefined,
): [string, string][] {
  const digests: [string, string][] = [];
  if (!traits) return digests;
  const { reload, restart, secret } = traits;
  // Names are looked for with the blanks around them
  const list = (names: readonly string[]): string => ` ${names.join(' ')} `;
  if (interval === 0 && reload !== undefined) {
    const counting = new Map([...parameters].filter(([name]) => restart.includes(name)));
    digests.push(
      ['op-force-restart', restart.length > 0 ? list(restart) : ''],
      ['op-restart-digest', digestOf(counting)],
    );
  }
  if (secret.length > 0) {
    const open = new Map([...parameters].filter(([name]) => !secret.includes(name) && name !== 'CRM_meta_timeout'));
    digests.push(['op-secure-params', list(secret)], ['op-secure-digest', digestOf(open)]);
  }
  return digests;
}
