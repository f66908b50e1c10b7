import { configuredPrimitives, guestSettings, resourceView, sectionIn } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { readAgent } from '../agents/agent.js';
import { namedAgent } from '../agents/name.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { checkedWait } from '../cli/wait.js';
import { pairs } from '../cli/words.js';
import { searchProblem } from '../editing/elements.js';
import { removeElements, reportRemoval } from '../editing/removal.js';
import { alreadyExists, emptyValue, unknownOptions } from '../output/messages.js';
import { listed, plural } from '../output/text.js';
import { parsePrimitive } from '../resource/create-words.js';
import { checkedPrimitive, primitiveElement, setMeta } from '../resource/primitive.js';
import { checkGuestConflicts, knownNodes } from '../resource/remote.js';
import { checkResourcesStop, purgeNodes } from '../resource/remote-removal.js';
import { checkStopped, removalPolicy } from '../resource/removal.js';
import { checkNames, checkValue, type Options, PORT, TIME } from '../validation/checks.js';
import { addressOf, prepareHost, releaseHosts, reportSkippedConflictCheck } from './remote-hosts.js';

/** Adds and removes remote nodes and guest nodes. */

const AGENT = 'ocf:pacemaker:remote';

/** `pcs cluster node add-remote` */
export async function addRemote([name, ...words]: readonly string[], context: PcsContext): Promise<void> {
  if (name === undefined) throw new CommandLineError();
  const hasAddress = words[0] !== undefined && !words[0].includes('=') && !['op', 'meta'].includes(words[0]);
  const settings = parsePrimitive(hasAddress ? words.slice(1) : words);
  const wait = checkedWait(context);
  const { reports } = context;
  const workspace = await context.workspace();
  reportSkippedConflictCheck(context);
  const fullAgent = await readAgent(context, await namedAgent(context, AGENT));
  // The address is a positional argument.
  const agent = { ...fullAgent, parameters: fullAgent.parameters.filter((parameter) => parameter.name !== 'server') };
  const address = hasAddress ? (words[0] as string) : addressOf(context, name);
  if (settings.parameters.has('server')) {
    const names = agent.parameters.map((parameter) => parameter.name);
    reports.error(unknownOptions(['server'], names, 'resource'));
  }
  const nodes = await knownNodes(context, workspace.cib);
  if (nodes.addresses.has(address)) reports.error(alreadyExists(address));
  if (nodes.names.has(name) && !(nodes.addresses.has(address) && address === name)) reports.error(alreadyExists(name));
  reports.check();
  const primitive = await checkedPrimitive(context, workspace.cib, { id: name, agent, ...settings });
  const parameters = new Map([...primitive.parameters, ['server', address]]);
  workspace.edit((editor) => {
    editor.section('resources').append(primitiveElement(editor, { ...primitive, parameters }));
    return [name];
  });
  await prepareHost(context, name);
  await context.commit(workspace);
  await wait.done([name], true);
}

const GUEST_OPTIONS = ['remote-addr', 'remote-connect-timeout', 'remote-port'];

/** `pcs cluster node add-guest` */
export async function addGuest([name, id, ...words]: readonly string[], context: PcsContext): Promise<void> {
  if (name === undefined || id === undefined) throw new CommandLineError();
  const options = pairs(words);
  const wait = checkedWait(context);
  const { reports } = context;
  const workspace = await context.workspace();
  reportSkippedConflictCheck(context);
  if (!options.has('remote-addr')) options.set('remote-addr', addressOf(context, name));
  const { cib } = workspace;
  await checkGuest(context, cib, name, options);
  const resources = sectionIn(cib, 'resources');
  const found = primitives(cib).find((primitive) => primitive.id === id);
  if (!found) reports.error(searchProblem(cib, id, resources as Element, 'primitive'));
  else if (resourceView(found).guestNode !== undefined) {
    reports.error(`the resource '${id}' is already a guest node`);
  }
  reports.check();
  workspace.edit((editor) => {
    const resource = primitives(editor.cib).find((primitive) => primitive.id === id) as Element;
    setMeta(editor, resource, new Map([...options, ['remote-node', name]]));
    return [id];
  });
  await prepareHost(context, name);
  await context.commit(workspace);
  await wait.done([id], true);
}

async function checkGuest(context: PcsContext, cib: Element, name: string, options: Options): Promise<void> {
  const { reports } = context;
  checkNames(reports, options, GUEST_OPTIONS, { type: 'guest' });
  checkValue(reports, options, 'remote-connect-timeout', TIME);
  checkValue(reports, options, 'remote-port', PORT);
  if (name.trim() === '') reports.error(emptyValue('node name'));
  checkGuestConflicts(context, cib, await knownNodes(context, cib), name, options.get('remote-addr'));
}

const primitives = (cib: Element): Element[] => configuredPrimitives(cib).map(({ element }) => element);

/** Report that there is no such node, or that there are several. */
function checkFound({ reports }: PcsContext, found: readonly Element[], type: string, identifier: string): void {
  if (found.length === 0) reports.error(`${type} node '${identifier}' does not appear to exist in configuration`);
  if (found.length > 1) {
    reports.forceableError(
      `more than one resource for '${identifier}' found: ${listed(found.map(({ id }) => id ?? ''))}`,
    );
  }
  reports.check();
}

/** `pcs cluster node remove-remote` */
export async function removeRemote(words: readonly string[], context: PcsContext): Promise<void> {
  const [identifier = ''] = words;
  if (words.length !== 1) throw new CommandLineError();
  const { reports } = context;
  if (!context.isLive) {
    reports.warning(
      'Resources are not going to be stopped before deletion because the command does not run on a live cluster',
    );
  }
  const workspace = await context.workspace();
  const found = primitives(workspace.cib).filter((primitive) => {
    const { id, isRemoteConnection, parameters } = resourceView(primitive);
    return isRemoteConnection && (id === identifier || parameters.usual('server') === identifier);
  });
  checkFound(context, found, 'remote', identifier);
  const ids = found.map(({ id }) => id ?? '');
  const stopsFirst = !context.has('no-stop');
  await checkStopped(context, ids, stopsFirst);
  await checkResourcesStop(context, ids);
  reports.check();
  await releaseHosts(context, [...ids].sort());
  reports.info(`Removing ${plural(ids, 'resource')}: ${listed(ids)}`);
  workspace.edit((editor) => {
    reportRemoval(reports, removeElements(editor, ids, reports));
    return [];
  });
  await context.commit(workspace, stopsFirst ? removalPolicy(context) : undefined);
  await purgeNodes(context, ids);
}

/** `pcs cluster node remove-guest`: keeps the resource. */
export async function removeGuest(words: readonly string[], context: PcsContext): Promise<void> {
  const [identifier = ''] = words;
  if (words.length !== 1) throw new CommandLineError();
  const wait = checkedWait(context);
  const workspace = await context.workspace();
  const isGuest = (primitive: Element): boolean => {
    const node = resourceView(primitive).guestNode;
    const address = guestSettings(primitive).get('remote-addr');
    return node !== undefined && [primitive.id, node, address].includes(identifier);
  };
  const found = primitives(workspace.cib).filter(isGuest);
  checkFound(context, found, 'guest', identifier);
  const names = found.map((primitive) => resourceView(primitive).guestNode ?? '').sort();
  await checkResourcesStop(context, names);
  context.reports.check();
  await releaseHosts(context, names);
  await context.commitEdit(workspace, (editor) => {
    const guests = primitives(editor.cib).filter(isGuest);
    const options = new Map([...GUEST_OPTIONS, 'remote-node'].map((name) => [name, '']));
    for (const guest of guests) setMeta(editor, guest, options);
    return guests.map(({ id }) => id ?? '');
  });
  await purgeNodes(context, names);
  await wait.done();
}

/** `pcs cluster node clear`: purges a removed node. */
export async function clearNode(words: readonly string[], context: PcsContext): Promise<void> {
  const [name = ''] = words;
  if (words.length !== 1) throw new CommandLineError();
  const nodes = await knownNodes(context, (await context.workspace()).cib);
  if (nodes.names.has(name) || nodes.addresses.has(name)) {
    context.reports.forceableError(
      `Node '${name}' seems to be still in the cluster; this command should be used only with nodes that have been removed from the cluster`,
    );
  }
  context.reports.check();
  await purgeNodes(context, [name], 'error');
  context.reports.check();
}
