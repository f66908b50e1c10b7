/** Gives the primitives of typed statements the monitor and the timeouts without which the cluster cannot protect them. */
import { DEFAULT_TIMEOUT_MS } from '../../cib/cluster/operations/meta.js';
import { millisecondsOf, type ResourceView, resourceView } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import { advisedMonitors, isPromotable, withUnit } from '../../lib/agents/advise.js';
import { type AgentMetadata, advised, currentRole } from '../../lib/agents/metadata.js';
import { editOperations, needsOwnOperations } from '../../lib/editing/edits.js';
import { makeId } from '../../lib/editing/objects.js';
import { Workspace } from '../../lib/editing/workspace.js';
import type { Session } from '../session.js';
import { roleName, vocabularyOf } from '../syntax/vocabulary.js';
import { findMetadata } from './complete.js';

/** The id of an added monitor ends in this, after its interval. */
const MARK = '-advised';

/** A monitor whose interval was edited since has become the user's. */
const isAdded = (op: Element): boolean => op.id?.endsWith(`-monitor-${op.get('interval')}${MARK}`) === true;

const isForPrimary = (role: string | undefined): boolean => currentRole(role ?? '') === 'Promoted';

/** The added monitors that a monitor for this role replaces. */
export const addedMonitors = (primitive: Element, role: string | undefined): Element[] =>
  resourceView(primitive)
    .operations.flatMap(({ element, isOwn }) => (isOwn ? element : []))
    .filter((op) => isAdded(op) && role !== 'Stopped' && isForPrimary(op.get('role')) === isForPrimary(role));

/** Completes the staged edits for their commit. */
export async function addSafeOperations(session: Session, workspace: Workspace): Promise<void> {
  const newIds = new Map(workspace.renames);
  for (const typed of session.typedPrimitives) {
    const id = newIds.get(typed) ?? typed;
    const find = (): Element | undefined => workspace.findResource(id)?.element;
    const element = find();
    if (element?.name !== 'primitive' || resourceView(element).isFenceDevice) continue;
    const metadata = await findMetadata(element, session);
    if (!metadata) continue;
    addMonitors(workspace, resourceView(element), metadata);
    for (const name of ['monitor', 'start', 'stop', ...(isPromotable(metadata) ? ['promote', 'demote'] : [])])
      addTimeouts(workspace, resourceView(find() as Element), name, metadata);
  }
}

/** The staged edits as their commit would complete them. The workspace stays as it is. */
export async function withSafeOperations(session: Session, workspace: Workspace): Promise<Workspace> {
  const { base, cib, changed, renames } = workspace;
  const copy = Workspace.resumed(base, cib, [...changed], renames);
  await addSafeOperations(session, copy);
  return copy;
}

/** A disabled monitor says that the user wants none. */
function addMonitors(workspace: Workspace, { id, operations }: ResourceView, metadata: AgentMetadata): void {
  const monitors = advisedMonitors(metadata);
  const hasOwn = operations.some(
    ({ name, intervalMs, isEnabled }) => name === 'monitor' && (intervalMs > 0 || !isEnabled),
  );
  if (hasOwn || monitors.length === 0) return;
  const vocabulary = vocabularyOf(workspace.cib.get('validate-with'));
  editOperations(
    workspace,
    id,
    'monitor',
    () => {},
    (editor, primitive) => {
      for (const { interval, role } of monitors) {
        const op = new Element('op', { name: 'monitor', interval, ...(role && { role: roleName(role, vocabulary) }) });
        const marked = `${makeId(op, id, editor.ids)}${MARK}`;
        op.set('id', editor.ids.has(marked) ? makeId(op, id, editor.ids) : marked);
        editor.insert(editor.childOf(primitive, 'operations'), op);
      }
    },
  );
}

/** A timeout that the operation states stays, as do the operations that other resources share. */
function addTimeouts(workspace: Workspace, resource: ResourceView, name: string, metadata: AgentMetadata): void {
  if (needsOwnOperations(resource.element, name)) return;
  const configured = resource.operations.filter((op) => op.name === name);
  const implied =
    name === 'monitor' || configured.length > 0 ? [] : [{ intervalMs: 0, role: undefined, element: undefined }];
  for (const { intervalMs, role, element } of [...configured, ...implied]) {
    if (element?.has('timeout') || element?.some((each) => each.get('name') === 'timeout')) continue;
    const advice = advised(metadata, name, 'timeout', { role }) ?? advised(metadata, name, 'timeout');
    const effectiveMs = millisecondsOf(resource.operationMeta(name, intervalMs).usual('timeout') ?? '');
    if (advice === undefined || (effectiveMs || DEFAULT_TIMEOUT_MS) >= (millisecondsOf(advice) ?? 0)) continue;
    editOperations(
      workspace,
      resource.id,
      name,
      () => {},
      (editor, primitive) => {
        const list = editor.childOf(primitive, 'operations');
        const own = element && list.child('op', element.id);
        if (own) return editor.set(own, 'timeout', withUnit(advice));
        const op = new Element('op', { name, interval: '0s', timeout: withUnit(advice) });
        editor.insert(list, op.set('id', makeId(op, resource.id, editor.ids)));
      },
    );
  }
}
