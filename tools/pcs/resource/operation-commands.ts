import { onlyHides, overrideKey, resourceView, settingsOf } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { dropTemplateCopies, ownOperations, unshareOperations } from '../../../lib/editing/edits.js';
import { assignIds, sameInterval } from '../../../lib/editing/objects.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { USE_FORCE } from '../../../lib/pcsd/report-text.js';
import { readAgent } from '../agents/agent.js';
import { agentNameOf } from '../agents/name.js';
import type { Noun, PcsCommand } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { findElement } from '../editing/elements.js';
import { idProblems } from '../output/messages.js';
import { byCharacters, listed } from '../output/text.js';
import { translateRoleOption } from '../validation/roles.js';
import { CLUSTER_UPGRADED, currentRole, withSchema } from '../validation/schema.js';
import { operationSeconds } from '../validation/values.js';
import { warnOfFenceDevices } from './find.js';
import { checkOperation, defaultInterval, normalizeOperation, type Operation, operationElement } from './operations.js';

/** `op add` of resources and of fence devices: `<id> <operation> [<option>=<value>]...` */
export async function addOperation([id, name, ...words]: readonly string[], context: PcsContext): Promise<void> {
  if (id === undefined) throw new CommandLineError();
  const { reports } = context;
  const options = looseOptions(words);
  let workspace = await context.workspace();
  if (options.get('on-fail') === 'demote') workspace = await withSchema(workspace, '3.4', reports, CLUSTER_UPGRADED);
  const resource = primitiveOf(workspace.cib, id);
  const known = await operationsOf(context, resource);
  if (name === undefined) throw new CommandLineError();
  const operation = checkedOperation(context, name, options, known);
  await context.commitEdit(workspace, (editor) => {
    const primitive = primitiveOf(editor.cib, id);
    changeOperations(context, editor, primitive, () =>
      putOperation(editor, primitive, operation, { strict: !context.has('force') }),
    );
    return [id];
  });
  warnOfIgnored(context, words);
}

/** Warn of the arguments that `looseOptions` ignores. */
export function warnOfIgnored({ reports }: PcsContext, words: readonly string[]): void {
  const ignored = words.filter((word) => !word.includes('='));
  if (ignored.length > 0) reports.warning(`Ignoring ${listed(ignored)}: expected <option>=<value>`);
}

/** Parse `name=value` arguments, ignoring words without `=`. */
export const looseOptions = (words: readonly string[]): Map<string, string> =>
  new Map(
    words
      .filter((word) => word.includes('='))
      .map((word) => [word.slice(0, word.indexOf('=')), word.slice(word.indexOf('=') + 1)]),
  );

export function primitiveOf(cib: Element, id: string): Element {
  const found = findElement(cib, id);
  if (found?.name !== 'primitive' || found.id !== id) throw new Refused(`Unable to find resource: ${id}`);
  return found;
}

/** The action names of a resource's agent; undefined, with a warning, if its metadata is unavailable. */
export async function operationsOf(context: PcsContext, resource: Element): Promise<string[] | undefined> {
  const agent = await readAgent(context, agentNameOf(resource));
  if (agent.problem === undefined) return agent.actions.map(({ name }) => name);
  context.reports.warning(agent.problem);
  return undefined;
}

/** @throws Refused if the operation is invalid */
export function checkedOperation(
  { reports }: PcsContext,
  name: string,
  options: ReadonlyMap<string, string>,
  known: readonly string[] | undefined,
): Operation {
  if (name.includes('=')) throw new Refused(`${name} does not appear to be a valid operation action`);
  if (options.has('name')) {
    reports.deprecation(
      "Specifying an operation name with 'name=<value>' syntax is deprecated and might be removed in a future release. Use the operation name as the first argument instead.",
    );
  }
  const operation = new Map([['name', name], ...options]);
  checkOperation(reports, operation, known);
  reports.check('');
  const created = normalizeOperation(operation);
  if (!created.get('interval')) created.set('interval', defaultInterval(name));
  return created;
}

/** An own operation hides all of the template's with its name and role, so `change` gets copies of them, without ids. */
export function changeOperations(
  { reports }: PcsContext,
  editor: ConfigurationEditor,
  primitive: Element,
  change: () => void,
): void {
  const remark = (text: string): void => reports.info(text);
  unshareOperations(editor, primitive, remark);
  if (!primitive.has('template')) return void change();
  const list = ownOperations(editor, primitive, undefined, remark);
  const before = list.elements('op');
  const copies = before.filter(({ id }) => id === undefined);
  change();
  for (const op of list.elements('op').filter((each) => !before.includes(each))) {
    const name = op.get('name');
    const interval = op.get('interval') ?? '0';
    if (copies.some((it) => it.parent && it.get('name') === name && sameInterval(it.get('interval') ?? '0', interval)))
      throw new Refused(
        `operation ${name} with interval ${interval} already specified for another role in the template`,
      );
  }
  dropTemplateCopies(editor, primitive, copies);
  assignIds(primitive, undefined, editor.ids);
}

/**
 * Add an operation to a resource.
 * @param before the operation to insert it before; by default it is appended
 * @param strict also reject the same action with another interval
 * @throws Refused for a duplicate
 */
export function putOperation(
  editor: ConfigurationEditor,
  resource: Element,
  operation: Operation,
  { before, strict }: { readonly before?: Element | undefined; readonly strict: boolean },
): void {
  const id = operation.get('id');
  if (id !== undefined) {
    const [problem] = idProblems(id, 'operation id');
    if (problem !== undefined) throw new Refused(problem);
    if (findElement(editor.cib, id)) throw new Refused(`id '${id}' is already in use, please specify another one`);
    editor.ids.delete(id);
  }
  const list = resource.child('operations') ?? resource.append(new Element('operations'));
  const created = operationElement(editor, resource.id ?? '', operation);
  assignSetIds(created);
  for (const op of list.elements('op'))
    if (onlyHides(op, resourceView(resource).template) && overrideKey(op) === overrideKey(created)) op.remove();
  const seconds = (op: Element): string => String(operationSeconds(op.get('interval') ?? '') ?? op.get('interval'));
  const sameAction = list.elements('op').filter((op) => op.get('name') === created.get('name'));
  /** A template's operation for the same role is overridden instead. */
  const clashing = (clashes: (op: Element) => boolean): Element[] => {
    for (const op of sameAction)
      if (op.id === undefined && overrideKey(op) === overrideKey(created) && clashes(op)) op.remove();
    return sameAction.filter((op) => op.id !== undefined && clashes(op));
  };
  const duplicates = clashing((op) => seconds(op) === seconds(created));
  if (duplicates.length > 0) {
    throw new Refused(
      `operation ${created.get('name')} with interval ${seconds(created)}s already specified for ${resource.id}:\n${duplicates.map(operationLine).join('\n')}`,
    );
  }
  const conflicting = clashing(
    (op) => strict && (created.get('name') !== 'monitor' || monitorKey(op) === monitorKey(created)),
  );
  if (conflicting.length > 0) {
    throw new Refused(
      `operation ${created.get('name')} already specified for ${resource.id}, ${USE_FORCE}:\n${conflicting.map(operationLine).join('\n')}`,
    );
  }
  list.insert(created, before?.parent ? list.children.indexOf(before) : list.children.length);
}

/** pcs generates different ids for these sets in `op add` than in `resource create`. */
function assignSetIds(op: Element): void {
  const set = op.child('instance_attributes')?.set('id', `params-${op.id}`);
  for (const pair of set?.elements('nvpair') ?? []) {
    pair.set('id', `${op.id}-${pair.get('name')}-${pair.get('value')}`);
  }
}

/** Monitors of a resource differ by role and depth. */
const monitorKey = (op: Element): string =>
  `${currentRole(op.get('role') ?? 'Started')} ${settingsOf(op, 'instance_attributes').usual('OCF_CHECK_LEVEL')}`;

function operationLine(op: Element): string {
  const options = op.attributes().filter(([name]) => name !== 'id' && name !== 'name');
  const pairs = op.elements().flatMap((set) => set.elements('nvpair'));
  return [
    op.get('name'),
    ...options.sort(([a], [b]) => byCharacters(a, b)).map(([name, value]) => `${name}=${value}`),
    ...pairs.map((pair) => `${pair.get('name')}=${pair.get('value')}`),
    `(${op.id})`,
  ].join(' ');
}

/** `op delete` of resources and of fence devices. */
export async function deleteOperation([id, ...words]: readonly string[], context: PcsContext): Promise<void> {
  if (id === undefined) throw new CommandLineError();
  const workspace = await context.workspace();
  await context.commitEdit(workspace, (editor) => {
    const [name, ...rest] = words;
    if (name === undefined) {
      const operation = findElement(editor.cib, id);
      if (operation?.name !== 'op') throw new Refused(`unable to find operation id: ${id}`);
      const owner = operation.parent?.parent?.id ?? '';
      operation.remove();
      return [owner];
    }
    const options = translateRoleOption(context.reports, looseOptions(rest));
    const primitive = primitiveOf(editor.cib, id);
    if (primitive.child('operations')) unshareOperations(editor, primitive, (text) => context.reports.info(text));
    const all = primitive.child('operations')?.elements('op') ?? [];
    const named = all.filter((op) => op.get('name') === name);
    const matches = (op: Element): boolean => {
      const own = op.attributes().filter(([option]) => option !== 'id' && option !== 'name');
      const level = settingsOf(op, 'instance_attributes').usual('OCF_CHECK_LEVEL');
      if (level !== undefined && options.has('OCF_CHECK_LEVEL')) own.push(['OCF_CHECK_LEVEL', level]);
      const isSame = ([option, value]: readonly [string, string]): boolean =>
        options.get(option) === (option === 'role' ? currentRole(value) : value);
      return own.length === options.size && own.every(isSame);
    };
    const found = rest.length === 0 ? named : named.filter(matches).slice(0, 1);
    const { template, operations } = resourceView(primitive);
    if (named.length === 0 && operations.some((op) => op.name === name))
      throw new Refused(`Operation ${name} of '${id}' comes from its template '${template?.id}': remove it there`);
    if (found.length === 0) throw new Refused(`Unable to find operation matching: ${words.join(' ')}`);
    for (const op of found) op.remove();
    return [id];
  });
}

const remove: PcsCommand = {
  syntax: '<resource id> <operation action> [<option>=<value>]... | <operation id>',
  help: 'Remove an operation, identified by its options or by its id.',
  options: ['f'],
  async run(words, context) {
    if (words.length === 0) throw new CommandLineError();
    warnOfFenceDevices(context, (await context.workspace()).cib, words.slice(0, 1), 'pcs stonith op delete');
    await deleteOperation(words, context);
  },
};

export const OPERATIONS: Noun = {
  commands: {
    add: {
      syntax: '<resource id> <operation action> [<option>=<value>]...',
      help: 'Add an operation to a resource.',
      options: ['f', 'force'],
      async run(words, context) {
        if (words.length === 0) throw new CommandLineError();
        warnOfFenceDevices(context, (await context.workspace()).cib, words.slice(0, 1), 'pcs stonith op add');
        await addOperation(words, context);
      },
    },
    delete: remove,
    remove,
  },
};
