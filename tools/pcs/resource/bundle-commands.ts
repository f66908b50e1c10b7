import { sectionIn } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import type { Noun } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { warnOfOlderWords } from '../cli/older.js';
import { checkedWait } from '../cli/wait.js';
import { argsAfter, byKeyword, type Groups, pairs } from '../cli/words.js';
import { findElement, searchProblem } from '../editing/elements.js';
import { newSet, setValues } from '../editing/nvset.js';
import { warnOfOverrides } from '../editing/overrides.js';
import { withSchema } from '../validation/schema.js';
import {
  changeBundle,
  checkContainer,
  checkContainerChange,
  checkMappings,
  checkNetwork,
  checkType,
  containerOf,
  MappingCheck,
  unsupportedContainer,
} from './bundle.js';
import { warnUnchecked } from './meta.js';
import { setDisabled, startsDisabled } from './primitive.js';

type Pairs = ReadonlyMap<string, string>;

const KEYWORDS = ['meta', 'container', 'network', 'port-map', 'storage-map'];

function groupArguments(words: readonly string[]): Groups {
  const groups = byKeyword(words, KEYWORDS, false);
  for (const keyword of KEYWORDS) {
    const given = groups.get(keyword);
    if (!given) continue;
    const isEmpty = keyword.endsWith('map') ? given.some(({ length }) => length === 0) : given.flat().length === 0;
    if (isEmpty) throw new CommandLineError(`No ${keyword} options specified`);
  }
  return groups;
}

const each = (groups: Groups, keyword: string): Pairs[] => (groups.get(keyword) ?? []).map(pairs);

/** `masters` is the former name of `promoted-max`. Without a value, it still removes the attribute of that name. */
function containerOptions(words: readonly string[], { reports }: PcsContext): Map<string, string> {
  const current = words.map((word) => word.replace(/^masters=(?=.)/, 'promoted-max='));
  if (current.some((word, at) => word !== words[at])) warnOfOlderWords(reports, words, current);
  return pairs(current);
}

/** Parse the arguments of `bundle create` and `bundle reset`. */
function parseBundle(words: readonly string[], context: PcsContext) {
  const groups = groupArguments(words);
  const container = argsAfter(groups, 'container');
  const type = container[0] !== undefined && !container[0].includes('=') ? container.shift() : undefined;
  return {
    type,
    container: containerOptions(container, context),
    network: pairs(argsAfter(groups, 'network')),
    ports: each(groups, 'port-map'),
    storage: each(groups, 'storage-map'),
    meta: pairs(argsAfter(groups, 'meta')),
    removed: [],
  };
}

async function create([id, ...words]: readonly string[], context: PcsContext): Promise<void> {
  if (id === undefined) throw new CommandLineError();
  const { type = '', ...definition } = parseBundle(words, context);
  const wait = checkedWait(context);
  let workspace = await context.workspace();
  if (type === 'podman') workspace = await withSchema(workspace, '3.2', context.reports);
  const mappings = new MappingCheck(context, workspace.cib);
  mappings.id(id, 'bundle name');
  if (checkType(context, type)) checkContainer(context, definition.container);
  checkNetwork(context, definition.network);
  mappings.ports(definition.ports);
  mappings.storage(definition.storage);
  warnUnchecked(context.reports, definition.meta, 'bundle');
  context.reports.check();
  await context.commitEdit(workspace, (editor) => {
    const bundle = editor.section('resources').append(new Element('bundle', { id }, [new Element(type)]));
    changeBundle(editor, bundle, definition);
    newSet(editor, bundle, 'meta_attributes', definition.meta);
    if (context.has('disabled')) setDisabled(editor, bundle, true);
    return [id];
  });
  await wait.done([id], !startsDisabled(context, definition.meta));
}

function requireBundle(cib: Element, id: string): Element {
  const found = findElement(cib, id);
  const resources = sectionIn(cib, 'resources') as Element;
  if (found?.name !== 'bundle') throw new Refused(searchProblem(cib, id, resources, 'bundle'));
  return found;
}

async function reset([id, ...words]: readonly string[], context: PcsContext): Promise<void> {
  if (id === undefined) throw new CommandLineError();
  const definition = parseBundle(words, context);
  if (definition.type !== undefined) throw new CommandLineError(`missing value of '${definition.type}' option`);
  const wait = checkedWait(context);
  const workspace = await context.workspace();
  const { reports } = context;
  await context.commitEdit(workspace, (editor) => {
    const bundle = requireBundle(editor.cib, id);
    const container = containerOf(bundle);
    if (!container) reports.error(unsupportedContainer(bundle));
    reports.check();
    clearBundle(bundle, container as Element);
    const mappings = new MappingCheck(context, editor.cib);
    checkContainer(context, definition.container);
    checkNetwork(context, definition.network);
    mappings.ports(definition.ports);
    mappings.storage(definition.storage);
    warnUnchecked(reports, definition.meta, 'bundle');
    reports.check();
    editor.reindex();
    changeBundle(editor, bundle, definition);
    setValues(editor, bundle, 'meta_attributes', definition.meta, 'first');
    if (context.has('disabled')) setDisabled(editor, bundle, true);
    return [id];
  });
  await wait.done([id], !startsDisabled(context, definition.meta));
}

/** Reduce a bundle to its image and its resource. */
function clearBundle(bundle: Element, container: Element): void {
  for (const set of bundle.elements('meta_attributes')) if (set.has('id-ref')) set.remove();
  const keep = new Map([
    [container, ['image']],
    ...bundle.elements('network').map((each) => [each, []] as [Element, string[]]),
    ...bundle.elements('storage').map((each) => [each, []] as [Element, string[]]),
    ...bundle.elements('meta_attributes').map((each) => [each, ['id']] as [Element, string[]]),
  ]);
  for (const [element, attributes] of keep) {
    for (const child of element.elements()) child.remove();
    for (const name of element.attributeNames()) if (!attributes.includes(name)) element.unset(name);
  }
}

/** `port-map add <options>`, `port-map remove <id>…` */
function mappingChange(groups: Groups, keyword: string): { readonly added: Pairs[]; readonly removed: string[] } {
  const added: Pairs[] = [];
  const removed: string[] = [];
  for (const [action, ...rest] of groups.get(keyword) ?? []) {
    if (action === 'add' && rest.length > 0) added.push(pairs(rest));
    else if ((action === 'delete' || action === 'remove') && rest.length > 0) removed.push(...rest);
    else {
      throw new CommandLineError(
        `When using '${keyword}' you must specify either 'add' and options or either of 'delete' or 'remove' and id(s)`,
      );
    }
  }
  return { added, removed };
}

async function update([id, ...words]: readonly string[], context: PcsContext): Promise<void> {
  if (id === undefined) throw new CommandLineError();
  const groups = groupArguments(words);
  const ports = mappingChange(groups, 'port-map');
  const storage = mappingChange(groups, 'storage-map');
  const container = containerOptions(argsAfter(groups, 'container'), context);
  const network = pairs(argsAfter(groups, 'network'));
  const meta = pairs(argsAfter(groups, 'meta'));
  const wait = checkedWait(context);
  const workspace = await context.workspace();
  const { cib } = workspace;
  const bundle = requireBundle(cib, id);
  // The new value replaces one that is stored under the former name.
  if (container.has('promoted-max') && words.some((word) => word.startsWith('masters='))) container.set('masters', '');
  checkContainerChange(context, bundle, container);
  checkNetwork(context, network, bundle);
  const mappings = new MappingCheck(context, cib);
  mappings.ports(ports.added);
  mappings.storage(storage.added);
  checkMappings(context, cib, bundle, 'port-map', ports.removed);
  checkMappings(context, cib, bundle, 'storage-map', storage.removed);
  warnUnchecked(context.reports, meta, 'bundle');
  context.reports.check();
  await context.commitEdit(workspace, (editor) => {
    const element = requireBundle(editor.cib, id);
    const removed = [...ports.removed, ...storage.removed];
    changeBundle(editor, element, { container, network, ports: ports.added, storage: storage.added, removed });
    setValues(editor, element, 'meta_attributes', meta, 'first');
    return [id];
  });
  await warnOfOverrides(context, [workspace.findResource(id)], 'meta_attributes', meta);
  await wait.done([id]);
}

const OPTIONS = '[network <options>] [port-map <options>]... [storage-map <options>]... [meta <meta attributes>]';

export const BUNDLE: Noun = {
  commands: {
    create: {
      syntax: `<bundle id> container <container type> [<container options>] ${OPTIONS}`,
      help: 'Create a container bundle. The container type is docker or podman.',
      options: ['f', 'force', 'disabled', 'wait'],
      run: create,
    },
    reset: {
      syntax: `<bundle id> [container <container options>] ${OPTIONS}`,
      help: 'Replace the configuration of a bundle, keeping only its container type and its resource.',
      options: ['f', 'force', 'disabled', 'wait'],
      run: reset,
    },
    update: {
      syntax:
        '<bundle id> [container <container options>] [network <network options>] [port-map (add <options>) | (delete | remove <id>...)]... [storage-map (add <options>) | (delete | remove <id>...)]... [meta <meta attributes>]',
      help: 'Change options of a bundle; an empty value removes one.',
      options: ['f', 'force', 'wait'],
      run: update,
    },
  },
};
