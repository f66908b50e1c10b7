import { RESOURCES } from '../../../cib/document/elements.js';
import { PRIMITIVE_META } from '../../../cib/options/primitive.js';
import { guestSettings } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { intendedMeta } from '../../../lib/editing/checks.js';
import type { ConfigurationEditor, Workspace } from '../../../lib/editing/workspace.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { exclusive } from '../cli/parse.js';
import { checkedWait } from '../cli/wait.js';
import { pairs } from '../cli/words.js';
import { findElement, notFound, notOfType } from '../editing/elements.js';
import { setValues } from '../editing/nvset.js';
import { warnOfOverrides } from '../editing/overrides.js';
import type { Reports } from '../output/reports.js';
import { listed, plural } from '../output/text.js';
import { isFenceDevice } from '../stonith/find.js';
import { checkValue, type Options, PORT, TIME } from '../validation/checks.js';
import { roleIn } from '../validation/schema.js';
import { isClone, warnOfFenceDevices } from './find.js';
import { checkGuestConflicts, knownNodes } from './remote.js';

/** The owner of the meta-attributes. Defaults apply to both kinds. */
type Kind = 'resource' | 'stonith' | 'resource / stonith';

const PRIMITIVE_NAMES = PRIMITIVE_META.options.map(({ name }) => name);
const KNOWN: Readonly<Record<Kind, readonly string[]>> = {
  resource: PRIMITIVE_NAMES,
  stonith: [...PRIMITIVE_NAMES, 'provides'],
  'resource / stonith': [...PRIMITIVE_NAMES, 'provides'],
};

/** Warn of meta-attributes that the cluster ignores. Empty values are removals, and are not checked. */
export function checkMeta(reports: Reports, meta: ReadonlyMap<string, string>, kind: Kind): void {
  const unknown = [...meta]
    .filter(([name, value]) => value !== '' && !KNOWN[kind].includes(name))
    .map(([name]) => name);
  if (unknown.length === 0) return;
  const attribute = plural(unknown, 'attribute');
  const has = plural(unknown, 'has');
  reports.warning(
    `${kind.charAt(0).toUpperCase()}${kind.slice(1)} meta ${attribute} ${listed(unknown)} ${has} no effect on cluster resource handling, meta attributes with effect: ${listed(KNOWN[kind])}`,
  );
}

/** Only primitives have a list of known meta-attributes. */
export function warnUnchecked(reports: Reports, meta: ReadonlyMap<string, string>, kind: string): void {
  if ([...meta.values()].some((value) => value !== '')) reports.warning(`Meta attributes of ${kind} are not validated`);
  warnOfTypos(reports, meta);
}

/** Where any name is allowed, only a near miss is reported. */
export function warnOfTypos(reports: Reports, meta: ReadonlyMap<string, string>): void {
  for (const [name, value] of meta) {
    const meant = value === '' ? undefined : intendedMeta(name);
    if (meant) reports.warning(`Unknown meta attribute '${name}' (did you mean ${meant}?)`);
  }
}

/** Convert a legacy `master` element to a promotable clone. */
export function asClone(editor: ConfigurationEditor, element: Element): Element {
  if (element.name !== 'master') return element;
  element.name = 'clone';
  setValues(editor, element, 'meta_attributes', [['promotable', 'true']]);
  const monitors = [...element.walk()].filter((op) => op.name === 'op' && op.get('name') === 'monitor');
  for (const monitor of monitors) {
    const role = monitor.get('role');
    if (role !== undefined) monitor.set('role', roleIn(editor.cib, role));
  }
  return element;
}

/** `pcs resource meta` */
export async function updateMeta([id, ...words]: readonly string[], context: PcsContext): Promise<void> {
  exclusive(context.given, 'f', 'wait');
  if (id === undefined) throw new CommandLineError();
  warnOfFenceDevices(context, (await context.workspace()).cib, [id], 'pcs stonith meta');
  await changeMeta(context, id, pairs(words));
}

/** Change meta-attributes of any resource or fence device. */
export async function changeMeta(context: PcsContext, id: string, meta: ReadonlyMap<string, string>): Promise<void> {
  const { reports } = context;
  const wait = checkedWait(context);
  const workspace = await context.workspace();
  const { cib } = workspace;
  const resource = findElement(cib, id);
  if (!resource) throw new Refused(notFound(id, 'resource'));
  if (!RESOURCES.has(resource.name)) throw new Refused(notOfType(id, 'resource'));
  const isFencing = isFenceDevice(resource);
  const isKnown = resource.name === 'primitive' || resource.name === 'group';
  if (isKnown) checkMeta(reports, meta, isFencing ? 'stonith' : 'resource');
  else warnUnchecked(reports, meta, 'bundle / clone');
  if (!isFencing) await checkGuestMeta(context, cib, meta, guestSettings(resource));
  if (isClone(resource)) await checkCloneMeta(context, resource, meta);
  reports.check();
  await commitMeta(context, workspace, id, meta);
  await wait.done([id]);
}

export async function commitMeta(context: PcsContext, workspace: Workspace, id: string, meta: Options): Promise<void> {
  await context.commitEdit(workspace, (editor) => {
    setValues(editor, asClone(editor, findElement(editor.cib, id) as Element), 'meta_attributes', meta);
    return [id];
  });
  await warnOfOverrides(context, [workspace.findResource(id)], 'meta_attributes', meta);
}

async function checkCloneMeta(context: PcsContext, clone: Element, meta: ReadonlyMap<string, string>): Promise<void> {
  const { checkAgents } = await import('./clone.js');
  const inner = clone.child('primitive') ?? clone.child('group');
  if (inner) await checkAgents(context, inner, meta, 'all');
}

const GUEST_CHANGE_MESSAGE =
  "Changing connection parameters of an existing guest node is not sufficient for connecting to a different guest node, remove the existing guest node with 'pcs cluster node remove-guest' and add a new one with 'pcs cluster node add-guest'";

/** Validate changes to the meta-attributes that define a guest node. */
async function checkGuestMeta(
  context: PcsContext,
  cib: Element,
  changes: ReadonlyMap<string, string>,
  current: ReadonlyMap<string, string | undefined>,
): Promise<void> {
  const { reports } = context;
  checkValue(reports, changes, 'remote-connect-timeout', TIME, { removable: true });
  checkValue(reports, changes, 'remote-port', PORT, { removable: true });
  const [name, address] = ['remote-node', 'remote-addr'].map((each) =>
    changes.get(each) === current.get(each) ? undefined : changes.get(each),
  );
  if (name !== undefined || address !== undefined) {
    checkGuestConflicts(context, cib, await knownNodes(context, cib), name ?? '', address);
  }
  if (name !== undefined && !current.has('remote-node')) {
    reports.forceableError(
      "this command is not sufficient for creating a guest node, use 'pcs cluster node add-guest'",
    );
    return;
  }
  const changed = ['remote-node', 'remote-addr'].filter((each) => changes.has(each) && current.has(each));
  if (changed.some((each) => changes.get(each) !== current.get(each))) {
    if (changed.some((each) => changes.get(each) === '')) {
      reports.forceableError(
        "this command is not sufficient for removing a guest node, use 'pcs cluster node remove-guest'",
      );
    } else if (current.has('remote-node')) reports.forceableError(GUEST_CHANGE_MESSAGE);
  }
  // Without an address a guest is reached by its name
  if (address && !current.has('remote-addr') && current.get('remote-node'))
    reports.forceableError(GUEST_CHANGE_MESSAGE);
}
