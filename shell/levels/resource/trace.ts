import { DIGEST_TASKS } from '../../../cib/cluster/history/kept-digests.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { overrideKey, resourceView } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { dropTemplateCopies, ownOperations, templateOperations } from '../../../lib/editing/edits.js';
import { assignIds, isInterval, makeId, sameInterval } from '../../../lib/editing/objects.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { editNow } from '../../change/immediate.js';
import { many, optional, sequence, word } from '../../grammar/argument.js';
import { type Expectation, free, oneOf } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import type { Session } from '../../session.js';
import { configurationFor, namesResources, selected, selection } from '../resource-selection.js';

const OPERATIONS = [
  'probe',
  'monitor',
  'start',
  'stop',
  'migrate_to',
  'migrate_from',
  'promote',
  'demote',
  'notify',
  'reload',
];
const OPERATION: Expectation = oneOf('<operation>', OPERATIONS);
const PRIMITIVES = selection({
  until: (text) => OPERATIONS.includes(text) || isInterval(text) || text.startsWith('/'),
});
const TRACE_PARAMETER = 'trace_ra';
const DIRECTORY_PARAMETER = 'trace_dir';
/** In the id of a copy of a template's operation, so that `untrace` can tell it from the primitive's own. */
const COPY_MARK = '-inherited';

/** Selects operations. An undefined field matches all. */
interface Selector {
  readonly name: string | undefined;
  readonly interval: string | undefined;
}

/** `probe` is the monitor with interval 0. */
const selectorOf = (name: string | undefined, interval: string | undefined): Selector =>
  name === 'probe' ? { name: 'monitor', interval: interval ?? '0' } : { name, interval };

function operationsOf(resource: Element, { name, interval }: Selector): Element[] {
  return resourceView(resource)
    .operations.map(({ element }) => element)
    .filter(
      (op) =>
        (name === undefined || op.get('name') === name) &&
        (interval === undefined || sameInterval(op.get('interval') ?? '0', interval)),
    );
}

/**
 * After a resource, a last word that names none is meant as the operation.
 * @throws CibError
 */
async function selectedPrimitives(session: Session, words: readonly string[], usage = ''): Promise<string[]> {
  const configuration = await configurationFor(session, words);
  const last = words.at(-1) ?? '';
  if (words.length > 1 && !namesResources(configuration, last))
    throw new CibError('EINVAL', `invalid operation ${last}${usage && `; ${usage}`}`);
  return selected(session, words, 'primitives', configuration);
}

/** Edits primitives, and commits once. Reports an error if an id is not that of a primitive. */
const editPrimitives = (
  session: Session,
  ids: readonly string[],
  change: (editor: ConfigurationEditor, primitive: Element) => void,
): Promise<boolean> =>
  editNow(session, (workspace) => {
    for (const id of ids) {
      const object = workspace.findResource(id);
      if (object?.element.name === 'primitive') continue;
      session.answer?.failWith(object ? 'invalid' : 'not-found');
      session.say('error', object ? `element ${id} is not a primitive resource` : `resource ${id} does not exist`);
      return false;
    }
    workspace.edit((editor) => {
      for (const id of ids) change(editor, editor.findResource(id)?.element as Element);
      return [...ids];
    });
    return true;
  });

export const TRACE = command({
  name: 'trace',
  summary: 'Trace the operations of a resource agent',
  help:
    'Writes one trace file per run to the given directory (default: trace_ra under path.heartbeat_dir). Defaults ' +
    'to the operations that can be traced without a restart. Tracing `start` restarts a running resource and its dependants, and so does its `untrace`; `promote`, `migrate_from` and `probe` do so if they were the last to run. ' +
    'Other operations, except monitors, are traced the next time they run. Only OCF agents can be traced: any other resource is skipped with a warning. A group or clone stands for its primitives.',
  examples: ['trace vip', 'trace vip start', 'trace vip monitor 10', 'trace vip stop /tmp/traces'],
  effect: 'edits',
  grammar: {
    ...sequence({ resources: PRIMITIVES, words: many(word(OPERATION)) }),
    usage: `${PRIMITIVES.usage} [<operation>] [<interval>] [<directory>]`,
  },
  async run({ resources, words }, session) {
    const usage = 'usage: trace <rsc> [<op>] [<interval>] [<log-dir>]';
    const atMostOne = (found: readonly string[]) => {
      if (found.length > 1) throw new CibError('EINVAL', usage);
      return found[0];
    };
    const place = atMostOne(words.filter((text) => text.startsWith('/')));
    const interval = atMostOne(words.filter((text) => isInterval(text)));
    const selector = selectorOf(
      atMostOne(words.filter((text) => !text.startsWith('/') && !isInterval(text))),
      interval,
    );
    if (selector.name !== undefined && !OPERATIONS.includes(selector.name)) {
      throw new CibError('EINVAL', `invalid operation ${selector.name}; ${usage}`);
    }
    const directory = place ?? `${(await session.preferences()).get('path.heartbeat_dir')}/trace_ra`;
    const ids = await selectedPrimitives(session, resources, usage);
    const types = new Map<string, string>();
    const ok = await editPrimitives(session, ids, (editor, primitive) => {
      const { standard = 'ocf', type = '' } = resourceView(primitive).agent ?? {};
      // Any other agent would ignore `trace_ra`, and be restarted for nothing.
      if (standard.toLowerCase() !== 'ocf') return session.say('warning', untraceable(primitive, standard, type));
      types.set(primitive.id ?? '', type);
      const operations = ownOperations(editor, primitive, selector.name, (text) => session.say('info', text));
      enableTracing(editor, operations, selector, directory);
    });
    if (!ok) return { failed: true };
    const { name } = selector;
    const what = name === 'monitor' ? 'non-monitor operations' : `the ${name} operation`;
    const advice = (id: string): string =>
      name === undefined
        ? `except for start, which \`trace ${id} start\` adds with a restart`
        : `restart ${id} to trace ${what}`;
    const { activeNodes, currentState } = await import('../../../lib/waiting/waiting.js');
    // ACLs may hide the status, and the change is already committed.
    const state = await currentState(await session.cib(), session.now()).catch(ignoreCibError);
    const isRestarted = (id: string): boolean =>
      name === 'start' && state !== undefined && activeNodes(state.cluster, id).length > 0;
    return remarks(
      ...[...types].flatMap(([id, type]) => [
        `Trace for ${id}${name === undefined ? '' : `:${name}`} is written to ${directory}/${type}`,
        isRestarted(id) ? 'Trace set' : `Trace set, ${advice(id)}`,
      ]),
    );
  },
});

function untraceable({ id }: Element, standard: string, type: string): string {
  const journal = /^(?:systemd|service)$/i.test(standard) ? `, or \`journalctl -u ${type}\` on its node` : '';
  return `Cannot trace ${id}: ${standard}:${type} is not an OCF agent. See \`crm resource logs ${id}\`${journal}`;
}

/** The cluster restarts a resource if the parameters of its last start, promotion, migration or probe have changed. */
const restartsIfChanged = (op: Element): boolean =>
  DIGEST_TASKS.test(op.get('name') ?? '') && sameInterval(op.get('interval') ?? '0', '0');

function enableTracing(editor: ConfigurationEditor, operations: Element, selector: Selector, directory: string): void {
  const resource = operations.parent as Element;
  const id = resource.id ?? '';
  const isNamed = selector.name !== undefined && (selector.name !== 'monitor' || selector.interval !== undefined);
  const found = operationsOf(resource, selector).filter((op) => isNamed || !restartsIfChanged(op));
  const missing = missingOperations(resource, selector);
  if (found.length === 0 && selector.interval !== undefined && !sameInterval(selector.interval, '0')) {
    const problem = `Operation ${selector.name ?? 'monitor'} with interval ${selector.interval} not found in ${id}`;
    throw new CibError('ENXIO', problem);
  }
  if (found.length === 0 && selector.name === 'monitor' && selector.interval === undefined) {
    throw new CibError('ENXIO', `No monitor operation configured for ${id}`);
  }
  const copies = (): Element[] => operations.elements('op').filter((op) => op.id === undefined);
  const traced = new Set(found.map(overrideKey));
  dropTemplateCopies(
    editor,
    resource,
    copies().filter((op) => !traced.has(overrideKey(op))),
  );
  for (const copy of copies()) editor.ids.add(copy.set('id', makeId(copy, id + COPY_MARK, editor.ids)).id as string);
  for (const name of missing)
    found.push(operations.append(new Element('op', { name, interval: selector.interval ?? '0' })));
  for (const op of found) {
    // A changed operation moves to the end, as in crmsh.
    op.remove();
    operations.append(op);
    const set =
      op.elements('instance_attributes').find((each) => isUnshared(editor, each) && !each.child('rule')) ??
      op.append(new Element('instance_attributes'));
    setPair(set, TRACE_PARAMETER, '1');
    setPair(set, DIRECTORY_PARAMETER, directory);
  }
  assignIds(resource, undefined, editor.ids);
}

/** Whether the element has no `id-ref` and nothing refers to it. */
const isUnshared = (editor: ConfigurationEditor, element: Element): boolean =>
  !element.has('id-ref') && editor.referrersOf(element.id ?? '').length === 0;

/** Selected operations that are not configured yet. */
function missingOperations(resource: Element, selector: Selector): string[] {
  if (selector.name !== undefined) return operationsOf(resource, selector).length > 0 ? [] : [selector.name];
  if (!sameInterval(selector.interval ?? '0', '0')) return [];
  const names = ['stop', ...(resourceView(resource).isInPromotable ? ['demote'] : [])];
  return names.filter((name) => operationsOf(resource, { name, interval: undefined }).length === 0);
}

function setPair(set: Element, name: string, value: string): void {
  const pair = [...set.elements('nvpair')].find((each) => each.get('name') === name);
  if (pair) pair.set('value', value);
  else set.append(new Element('nvpair', { name, value }));
}

export const UNTRACE = command({
  name: 'untrace',
  summary: 'Stop tracing a resource agent',
  examples: ['untrace vip', 'untrace vip start'],
  effect: 'edits',
  grammar: sequence({
    resources: PRIMITIVES,
    operation: optional(word(OPERATION)),
    interval: optional(word(free('<interval>'))),
  }),
  async run({ resources, operation, interval }, session) {
    if (operation !== undefined && !OPERATIONS.includes(operation)) {
      throw new CibError('EINVAL', `invalid operation ${operation}`);
    }
    const selector = selectorOf(operation, interval);
    const ids = await selectedPrimitives(session, resources);
    const ok = await editPrimitives(session, ids, (editor, primitive) => disableTracing(editor, primitive, selector));
    if (!ok) return { failed: true };
    return remarks(...ids.map((id) => `Stop tracing ${id}${selector.name === undefined ? '' : `:${selector.name}`}`));
  },
});

function disableTracing(editor: ConfigurationEditor, resource: Element, selector: Selector): void {
  const found = operationsOf(resource, selector);
  if (found.length === 0 && selector.name !== undefined) {
    const every = selector.interval === undefined ? '' : ` with interval ${selector.interval}`;
    throw new CibError('ENXIO', `Operation ${selector.name}${every} not found in ${resource.id}`);
  }
  const place = resource.child('operations');
  const isTrace = (pair: Element): boolean =>
    pair.name === 'nvpair' && [TRACE_PARAMETER, DIRECTORY_PARAMETER].includes(pair.get('name') ?? '');
  const traced = found.filter((op) => op.some(isTrace));
  const shared = traced.find(({ parent }) => parent !== place)?.parent?.parent;
  if (shared) throw new CibError('EINVAL', `The trace of ${resource.id} is set in ${shared.id}: remove it there`);
  const inherited = templateOperations(editor, resource);
  for (const op of traced) {
    for (const set of op.elements('instance_attributes')) {
      for (const pair of set.elements().filter(isTrace)) pair.remove();
      if (set.children.length === 0 && isUnshared(editor, set)) set.remove();
    }
    op.remove();
    const isAlike = (other: Element): boolean => overrideKey(other) === overrideKey(op);
    const hidesInherited = inherited.some(isAlike) && !place?.elements('op').some(isAlike);
    if (!isPlaceholder(op) || hidesInherited || !isUnshared(editor, op)) place?.append(op);
  }
  dropTemplateCopies(
    editor,
    resource,
    traced.filter(({ id }) => id?.includes(`${COPY_MARK}-`)),
  );
  if (place?.children.length === 0 && isUnshared(editor, place)) place.remove();
}

/** An operation without settings, which existed only to hold the trace. */
const isPlaceholder = (op: Element): boolean =>
  op.children.length === 0 &&
  op.attributeNames().every((name) => ['id', 'name', 'interval'].includes(name)) &&
  sameInterval(op.get('interval') ?? '0', '0');
