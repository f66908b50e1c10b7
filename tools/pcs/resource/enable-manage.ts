import { isPrimitive, within } from '../../../cib/cluster/model/relations.js';
import { RESOURCES } from '../../../cib/document/elements.js';
import { offValue, resourceView } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { ownOperations } from '../../../lib/editing/edits.js';
import { assignIds } from '../../../lib/editing/objects.js';
import type { ConfigurationEditor, Workspace } from '../../../lib/editing/workspace.js';
import { instancesNamed } from '../../../lib/services/presence.js';
import { currentState } from '../../../lib/waiting/waiting.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { checkedWait } from '../cli/wait.js';
import { notFound } from '../editing/elements.js';
import { warnOfOverrides } from '../editing/overrides.js';
import { byCharacters } from '../output/text.js';
import { isSchemaTrue } from '../validation/values.js';
import { containerOf, findResources, isClone, namedResources, primitivesIn, warnOfFenceDevices } from './find.js';
import { setDisabled, setMeta } from './primitive.js';
import { checkFencingRemains } from './removal.js';

/** Enables, disables, manages and unmanages resources. */

function requireIds(ids: readonly string[], action: string): void {
  if (ids.length === 0) throw new CommandLineError(`You must specify resource(s) to ${action}`);
}

/** `pcs resource enable` and `disable` */
const switchResources =
  (verb: 'enable' | 'disable') =>
  async (ids: readonly string[], context: PcsContext): Promise<void> => {
    requireIds(ids, verb);
    warnOfFenceDevices(context, (await context.workspace()).cib, ids, `pcs stonith ${verb}`);
    await setEnabled(context, ids, verb === 'enable');
  };
export const enable = switchResources('enable');
export const disable = switchResources('disable');

/** Enable or disable resources or fence devices. */
export async function setEnabled(context: PcsContext, ids: readonly string[], on: boolean): Promise<void> {
  const wait = checkedWait(context);
  const workspace = await context.workspace();
  if (!on) checkFencingRemains(context, workspace.cib, findResources(workspace.cib, ids));
  const named = await stageEnabled(context, workspace, ids, on);
  await context.commit(workspace);
  await wait.done(named, on);
}

/**
 * Edit without committing.
 * @returns the resource ids, with tags expanded
 * @throws Refused for an unknown id
 */
export async function stageEnabled(
  context: PcsContext,
  workspace: Workspace,
  ids: readonly string[],
  on: boolean,
): Promise<string[]> {
  const { reports } = context;
  let found: string[] = [];
  const { cluster } = await currentState(await context.cib(), context.world.now());
  workspace.edit((editor) => {
    const named = namedResources(context, editor.cib, ids);
    const all = on ? new Set(named.flatMap(elementsToEnable)) : named;
    for (const resource of all) {
      const parts = instancesNamed(cluster, resource.id ?? '').flatMap((instance) => [...within(instance)]);
      if (parts.length === 0) reports.error(notFound(resource.id ?? '', ...RESOURCES));
      const counted = parts.filter((part) => isPrimitive(part) || part.xml.id === resource.id);
      if (counted.some(({ managed }) => !managed)) reports.warning(`'${resource.id}' is unmanaged`);
      setDisabled(editor, resource, !on);
    }
    reports.check();
    found = named.flatMap(({ id }) => id ?? []);
    return found;
  });
  const owners = found.map((id) => workspace.findResource(id));
  await warnOfOverrides(context, owners, 'meta_attributes', [['target-role', on ? '' : 'Stopped']]);
  return found;
}

/** The elements that must be enabled for a resource to start. */
function elementsToEnable(resource: Element): Element[] {
  const inside = resource.elements().filter(({ name }) => name === 'primitive' || name === 'group');
  if (resource.name === 'bundle' || isClone(resource)) return [resource, ...inside];
  const container = containerOf(resource);
  return container && container.name !== 'group' ? [resource, container] : [resource];
}

/** `pcs resource manage` */
export async function manage(ids: readonly string[], context: PcsContext): Promise<void> {
  requireIds(ids, 'manage');
  await changeManaged(context, ids, '', (editor, named) => {
    for (const resource of new Set(named.flatMap(elementsToManage))) {
      setMeta(editor, resource, new Map([['is-managed', offValue(resource, 'meta_attributes', 'is-managed') ?? '']]));
      if (!context.has('monitor') || resource.name !== 'primitive') continue;
      const isSharedAndDisabled = (op: Element): boolean => op.parent?.parent !== resource && !isEnabled(op);
      if (monitorsOf(resource).some(isSharedAndDisabled)) unshareMonitors(context, editor, resource);
      for (const monitor of monitorsIn(resource.child('operations'))) monitor.unset('enabled');
    }
    for (const primitive of [...named].sort(byId).flatMap(primitivesIn)) {
      const monitors = monitorsOf(primitive);
      if (monitors.length === 0 || monitors.some(isEnabled)) continue;
      context.reports.warning(
        `Resource '${primitive.id}' has no enabled monitor operations. Re-run with '--monitor' to enable them.`,
      );
    }
  });
}

/** `pcs resource unmanage` */
export async function unmanage(ids: readonly string[], context: PcsContext): Promise<void> {
  requireIds(ids, 'unmanage');
  await changeManaged(context, ids, 'false', (editor, named) => {
    for (const resource of new Set(named.flatMap(elementsToUnmanage))) {
      setMeta(editor, resource, new Map([['is-managed', 'false']]));
      if (!context.has('monitor')) continue;
      if (monitorsOf(resource).some(isEnabled)) unshareMonitors(context, editor, resource);
      for (const monitor of monitorsIn(resource.child('operations'))) monitor.set('enabled', 'false');
    }
  });
}

async function changeManaged(
  context: PcsContext,
  ids: readonly string[],
  value: string,
  change: (editor: ConfigurationEditor, named: readonly Element[]) => void,
): Promise<void> {
  const workspace = await context.workspace();
  warnOfFenceDevices(context, workspace.cib, ids);
  await context.commitEdit(workspace, (editor) => {
    const named = namedResources(context, editor.cib, ids);
    change(editor, named);
    context.reports.check();
    return named.flatMap(({ id }) => id ?? []);
  });
  const changed = findResources(workspace.cib, ids).flatMap(elementsToUnmanage);
  const owners = changed.map(({ id = '' }) => workspace.findResource(id));
  await warnOfOverrides(context, owners, 'meta_attributes', [['is-managed', value]]);
}

const byId = (a: Element, b: Element): number => byCharacters(a.id ?? '', b.id ?? '');

const isEnabled = (op: Element): boolean => isSchemaTrue(op.get('enabled') ?? 'true');

const monitorsIn = (operations: Element | undefined): Element[] =>
  operations?.elements('op').filter((op) => op.get('name') === 'monitor') ?? [];

/** The monitors in effect, including those that come from a template or through `id-ref`. */
const monitorsOf = (primitive: Element): Element[] =>
  resourceView(primitive).operations.flatMap(({ name, element }) => (name === 'monitor' ? element : []));

/** Give a primitive its own copy of shared monitors, so that changing them affects no other resource. */
function unshareMonitors({ reports }: PcsContext, editor: ConfigurationEditor, primitive: Element): void {
  const operations = ownOperations(editor, primitive, 'monitor', (text) => reports.info(text));
  if (monitorsIn(operations).every(({ id }) => id !== undefined)) return;
  assignIds(primitive, undefined, editor.ids);
  reports.info(
    `${primitive.id} now has its own copy of the monitors of template ${resourceView(primitive).template?.id}`,
  );
}

/** A resource with its ancestors and descendants, any of which can make it unmanaged. */
function elementsToManage(resource: Element): Element[] {
  const ancestors: Element[] = [];
  for (let at = containerOf(resource); at; at = containerOf(at)) ancestors.push(at);
  const inside = [...resource.walk()].filter(({ name }) => name === 'primitive' || name === 'group');
  return [resource, ...ancestors, ...inside];
}

/**
 * Groups and clones stay managed, so that members added later are managed too. A bundle is included, because its
 * implicit resources inherit the setting.
 */
const elementsToUnmanage = (resource: Element): Element[] =>
  resource.name === 'bundle' ? [resource, ...resource.elements('primitive')] : primitivesIn(resource);
