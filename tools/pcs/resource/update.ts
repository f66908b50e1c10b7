import { guestSettings } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { readAgent } from '../agents/agent.js';
import { agentNameOf } from '../agents/name.js';
import { checkChangedParameters } from '../agents/parameters.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { checkedWait } from '../cli/wait.js';
import { pairs } from '../cli/words.js';
import { findElement } from '../editing/elements.js';
import { setValues } from '../editing/nvset.js';
import { warnOfOverrides } from '../editing/overrides.js';
import { isFenceDevice } from '../stonith/find.js';
import { CLUSTER_UPGRADED, currentRole, withSchema } from '../validation/schema.js';
import { operationSeconds } from '../validation/values.js';
import { checkAgents, parseCloneArguments } from './clone.js';
import { isClone, warnOfFenceDevices } from './find.js';
import { commitMeta, warnOfTypos, warnUnchecked } from './meta.js';
import { changeOperations, checkedOperation, looseOptions, putOperation, warnOfIgnored } from './operation-commands.js';
import type { Operation } from './operations.js';
import { checkGuest, knownNodes } from './remote.js';

const isPair = (word: string): boolean => word.includes('=');

interface UpdateArguments {
  readonly parameters: readonly string[];
  readonly meta: readonly string[];
  /** The arguments of each operation, starting with the operation's name. */
  readonly operations: readonly (readonly string[])[];
}

/** `[<option>=<value>]… [op …]… [meta …]`; each word without `=` after `op` begins another operation. */
function parseUpdate(words: readonly string[]): UpdateArguments {
  const found = { parameters: [] as string[], meta: [] as string[], operations: [] as string[][] };
  let current: 'parameters' | 'meta' | 'op' = 'parameters';
  for (const word of words) {
    if (word === 'op') {
      current = 'op';
      found.operations.push([]);
    } else if (word === 'meta') current = 'meta';
    else if (current === 'op') {
      if (!word.includes('=') && found.operations.at(-1)?.length !== 0) found.operations.push([]);
      found.operations.at(-1)?.push(word);
    } else found[current].push(word);
  }
  return { ...found, operations: found.operations.filter(({ length }) => length > 0) };
}

/** `pcs resource update` */
export async function update(words: readonly string[], context: PcsContext): Promise<void> {
  if (words.length === 0) throw new CommandLineError();
  warnOfFenceDevices(context, (await context.workspace()).cib, words.slice(0, 1), 'pcs stonith update');
  await updateResource(words, context);
}

/** Change parameters, operations and meta-attributes of a resource or fence device. */
export async function updateResource([id, ...words]: readonly string[], context: PcsContext): Promise<void> {
  if (id === undefined || words.length === 0) throw new CommandLineError();
  const wanted = parseUpdate(words);
  const wait = checkedWait(context);
  const { reports } = context;
  let workspace = await context.workspace();
  if (wanted.operations.some((operation) => looseOptions(operation).get('on-fail') === 'demote')) {
    workspace = await withSchema(workspace, '3.4', reports, CLUSTER_UPGRADED);
  }
  const { cib } = workspace;
  const resource = findElement(cib, id);
  if (resource && isClone(resource)) {
    await updateClone(context, resource, wanted);
    return wait.done([id]);
  }
  if (resource?.name !== 'primitive') throw new Refused(`Unable to find resource: ${id}`);
  const parameters = looseOptions(wanted.parameters);
  const known = await checkParameters(context, resource, parameters);
  const meta = pairs(wanted.meta.filter(isPair));
  await checkGuestNodeChange(context, cib, resource, meta);
  if ([...meta.values()].some((value) => value !== '')) {
    const noun = isFenceDevice(resource) ? 'stonith' : 'resource';
    reports.warning(
      `Meta attributes are not validated by this command. For validation, please use 'pcs ${noun} meta' instead.`,
    );
    warnOfTypos(reports, meta);
  }
  const operations = wanted.operations.flatMap(([name = '', ...options]) => {
    if (name.includes('=')) throw new Refused(`${name} does not appear to be a valid operation action`);
    if (options.length === 0) return [];
    const given = looseOptions(options);
    return [{ operation: checkedOperation(context, name, given, known), hasInterval: Boolean(given.get('interval')) }];
  });
  await context.commitEdit(workspace, (editor) => {
    const element = findElement(editor.cib, id) as Element;
    setValues(editor, element, 'instance_attributes', parameters);
    setValues(editor, element, 'meta_attributes', meta);
    if (operations.length === 0) return [id];
    changeOperations(context, editor, element, () => {
      const existing = new Set(element.child('operations')?.elements('op'));
      for (const each of operations) replaceOperation(editor, element, each, existing);
    });
    return [id];
  });
  warnOfIgnored(context, [...wanted.parameters, ...wanted.meta]);
  await warnOfOverrides(context, [workspace.findResource(id)], 'instance_attributes', parameters);
  await warnOfOverrides(context, [workspace.findResource(id)], 'meta_attributes', meta);
  await wait.done([id]);
}

/** @returns the agent's action names, if its metadata is available */
async function checkParameters(
  context: PcsContext,
  resource: Element,
  parameters: ReadonlyMap<string, string>,
): Promise<string[] | undefined> {
  const agent = await readAgent(context, agentNameOf(resource));
  if (agent.problem !== undefined) context.reports.forceableError(agent.problem);
  else await checkChangedParameters(context, agent, parameters, resource);
  context.reports.check('');
  return agent.problem === undefined ? agent.actions.map(({ name }) => name) : undefined;
}

async function checkGuestNodeChange(
  context: PcsContext,
  cib: Element,
  resource: Element,
  meta: ReadonlyMap<string, string>,
): Promise<void> {
  const name = meta.get('remote-node');
  if (name === undefined || isFenceDevice(resource)) return;
  if (guestSettings(resource).get('remote-node') === name) return;
  checkGuest(context, cib, await knownNodes(context, cib), meta, true);
  context.reports.check();
}

/**
 * Replace an operation with the same name and role, preferably with the same interval too, or add a new one.
 * @param existing the operations before the command; a new monitor does not replace another new one
 */
function replaceOperation(
  editor: ConfigurationEditor,
  resource: Element,
  { operation, hasInterval }: { readonly operation: Operation; readonly hasInterval: boolean },
  existing: ReadonlySet<Element>,
): void {
  const all = resource.child('operations')?.elements('op') ?? [];
  const roleOf = (role: string | undefined): string => currentRole(role ?? '');
  const similar = all.filter(
    (op) => op.get('name') === operation.get('name') && roleOf(op.get('role')) === roleOf(operation.get('role')),
  );
  const seconds = operationSeconds(operation.get('interval') ?? '');
  const same = similar.find((op) => operationSeconds(op.get('interval') ?? '') === seconds);
  const first = similar.find((op) => existing.has(op) || op.get('name') !== 'monitor');
  // The default interval must not select an operation.
  if (!hasInterval && same && first && same !== first) {
    const intervals = similar.map((op) => op.get('interval')).join(', ');
    throw new Refused(
      `${resource.id} has several ${operation.get('name')} operations (${intervals}): specify the interval`,
    );
  }
  const replaced = same ?? first;
  const before = replaced && all[all.indexOf(replaced) + 1];
  if (replaced) {
    replaced.remove();
    editor.ids.delete(replaced.id ?? '');
  }
  putOperation(editor, resource, operation, { before, strict: false });
}

/** All options of a clone are meta-attributes. */
async function updateClone(context: PcsContext, clone: Element, wanted: UpdateArguments): Promise<void> {
  const words = [
    'meta',
    ...wanted.parameters,
    ...wanted.meta.filter(isPair),
    ...wanted.operations.flatMap((each) => ['op', ...each]),
  ];
  const { meta } = parseCloneArguments(words, context);
  const inner = clone.child('primitive') ?? clone.child('group');
  if (inner) await checkAgents(context, inner, meta);
  warnUnchecked(context.reports, meta, 'clone');
  await commitMeta(context, await context.workspace(), clone.id ?? '', meta);
}
