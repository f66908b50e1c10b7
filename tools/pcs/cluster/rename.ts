import type { Rewrite } from '../../../cib/references/names.js';
import { type Renaming, rewritesFor } from '../../../cib/references/rename.js';
import { PLACES } from '../../../cib/references/table.js';
import { settingOf, withSettings } from '../../../lib/clients/sbd/sysconfig.js';
import { type Section, setValue, valueIn } from '../../../lib/corosync/document.js';
import { rewriteNames } from '../../../lib/editing/edits.js';
import { deviceUsesTls } from '../../../lib/hosts/corosync/device.js';
import { ensureSections } from '../../../lib/hosts/corosync/edit.js';
import type { Step } from '../../../lib/hosts/driver.js';
import type { HostEngine } from '../../../lib/hosts/hosts.js';
import { withNodeName } from '../../../lib/hosts/sbd/nodes.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { setOptions } from '../corosync/edit.js';
import { memberSections, membersOf } from '../corosync/facts.js';
import { readCorosync } from '../corosync/file.js';
import { type ChangeRequirements, isAnyNodeBehind, saveCorosync } from '../corosync/save.js';
import { checkClusterName, checkNodeName } from './check.js';

/** `pcs cluster rename` */
export async function renameCluster(words: readonly string[], context: PcsContext): Promise<void> {
  const [name] = words;
  if (name === undefined || words.length > 1) throw new CommandLineError();
  checkClusterName(context, name);
  context.reports.check();
  const root = readCorosync(context);
  if (deviceUsesTls(root))
    context.reports.warning("The quorum device's certificate has the old name: remove the device, and add it again");
  setOptions(ensureSections(root, 'totem'), new Map([['cluster_name', name]]));
  await saveCorosync(context, root, { stopped: true });
}

function parseNames(words: readonly string[], { reports }: PcsContext): readonly [string, string] {
  const [before, after] = words;
  if (before === undefined || after === undefined || words.length > 2) throw new CommandLineError();
  if (before === after) {
    reports.error(`Unable to rename node '${before}': new name is the same as the current name`);
  }
  checkNodeName(reports, after);
  reports.check();
  return [before, after];
}

/** `pcs cluster node rename-corosync` */
export async function renameInCorosync(words: readonly string[], context: PcsContext): Promise<void> {
  const [before, after] = parseNames(words, context);
  const { reports } = context;
  const root = readCorosync(context);
  const names = membersOf(root).map(({ name }) => name);
  const requirements: ChangeRequirements = {
    stopped: true,
    prepare: (engine, nodes) => sbdNameSteps(engine, nodes, after),
  };
  const hasOldName = (file: Section): boolean => membersOf(file).some(({ name }) => name === before);
  if (names.includes(after) && !hasOldName(root) && (await isAnyNodeBehind(context, root, hasOldName)))
    return saveCorosync(context, root, requirements);
  if (!names.includes(before)) reports.error(`Node '${before}' was not found in corosync.conf, unable to rename`);
  if (names.includes(after)) reports.error(`Node '${after}' already exists in corosync.conf, unable to rename`);
  reports.check();
  for (const node of memberSections(root)) if (valueIn(node, 'name') === before) setValue(node, 'name', after);
  const staleAddresses = addressesNamed(root, before);
  if (staleAddresses.length > 0) {
    reports.warning(
      `Node '${before}' has been renamed to '${after}', but the following addresses still reference the old name: ${staleAddresses.join('; ')}`,
    );
  }
  await saveCorosync(context, root, requirements);
}

/** Updates the SBD node name. sbd watches the disk slot with that name, so a stale name would break fencing. */
async function sbdNameSteps({ hosts, warn }: HostEngine, online: readonly string[], node: string): Promise<Step[]> {
  if (!online.includes(node)) {
    warn(`If ${node} uses SBD, set '-n ${node}' in its SBD_OPTS before the cluster starts there`);
    return [];
  }
  const sbd = await hosts.readSbd(node);
  if (!sbd.configured) return [];
  const text = withSettings(sbd.text, { SBD_OPTS: withNodeName(settingOf(sbd, 'SBD_OPTS'), node) });
  return [
    {
      name: 'sbd',
      title: `Setting the SBD node name on ${node}`,
      effect: 'none',
      run: () => hosts.writeSbd(node, text),
      undo: () => hosts.writeSbd(node, sbd.text),
    },
  ];
}

const addressesNamed = (root: Section, name: string): string[] =>
  membersOf(root)
    .flatMap((member) => {
      const links = [...member.addresses].filter(([, address]) => address === name);
      const node = member.name ?? member.id ?? '';
      return links.length > 0 ? [`${node}: ${links.map(([link]) => `ring${link}_addr`).join(', ')}`] : [];
    })
    .sort();

/** `pcs cluster node rename-cib` */
export async function renameInCib(words: readonly string[], context: PcsContext): Promise<void> {
  const [before, after] = parseNames(words, context);
  const { reports } = context;
  if (context.isAboutCluster) {
    const names = membersOf(readCorosync(context)).map(({ name }) => name);
    if (!names.includes(after)) {
      reports.forceableError(`Node '${after}' is not known to corosync, the node name may be incorrect`);
    }
    if (names.includes(before)) {
      reports.forceableError(
        `Node '${before}' is still known to corosync, the node may not have been renamed in corosync.conf yet`,
      );
    }
    reports.check();
  }
  const workspace = await context.workspace();
  const renaming: Renaming = { from: before, to: after, kinds: ['node'] };
  let found: Rewrite[] = [];
  workspace.edit((editor) => {
    // The cluster updates the node's own entry.
    found = rewritesFor(editor, [renaming]).filter(({ place }) => !place.defines);
    for (const rewrite of found.sort((a, b) => rankOf(a) - rankOf(b))) {
      reports.info(`${labelOf(rewrite)} updated from '${rewrite.before}' to '${rewrite.after}'`);
    }
    rewriteNames(editor, renaming, found);
    return [];
  });
  const configuration = workspace.cib.child('configuration');
  for (const level of configuration?.child('fencing-topology')?.elements('fencing-level') ?? []) {
    const pattern = level.get('target-pattern');
    if (pattern === undefined) continue;
    reports.warning(
      `Fencing level '${level.id}' uses target-pattern '${pattern}', which may match the renamed node, check the pattern and adjust the configuration if necessary`,
    );
  }
  if (configuration?.child('acls')?.elements().length) {
    reports.warning(
      'ACL rules exist in CIB and may contain references to node names, check the ACL configuration and adjust it if necessary',
    );
  }
  if (found.length > 0) await context.commit(workspace);
  else reports.info('No CIB configuration changes needed for node rename');
}

/** pcs reports in the order of the table, but all fencing levels together. */
const rankOf = ({ place }: Rewrite): number =>
  PLACES.findIndex((each) =>
    place.element === 'nvpair' ? each === place : each.element === place.element && each.kind === 'node',
  );

function labelOf({ element, place: { attribute } }: Rewrite): string {
  const { name, id, parent } = element;
  if (name === 'rsc_location') return `Location constraint '${id}': node`;
  if (name === 'expression') return `Rule '${parent?.id}': #uname expression`;
  if (name === 'nvpair') return `Resource '${parent?.parent?.id}': ${element.get('name')}`;
  if (name !== 'fencing-level') return `ACL permission '${id}': ${attribute}`;
  return `Fencing level '${id}': ${attribute}${attribute === 'target-value' ? ' for target-attribute=#uname' : ''}`;
}
