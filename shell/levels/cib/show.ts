import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import { describePatchset } from '../../../cib/patch/describe.js';
import { diff } from '../../../cib/patch/diff.js';
import type { PatchChange } from '../../../cib/patch/patchset.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { serializePretty } from '../../../cib/xml/serialize.js';
import { loadEngine, selectElements } from '../../../cib/xpath/select.js';
import { type ConfiguredObject, maskedPatch, noSuchObject } from '../../../lib/editing/objects.js';
import { Configuration } from '../../../lib/editing/workspace.js';
import { list, text } from '../../../lib/shape/shape.js';
import { type Grammar, many, optional, sequence, word } from '../../grammar/argument.js';
import { type CommandResult, command } from '../../level.js';
import { planOf, planText } from '../../plan/plan.js';
import { linesText } from '../../result.js';
import type { Session } from '../../session.js';
import { ConfigurationPrinter } from '../../syntax/printer.js';
import {
  CONFIGURATION,
  type DescribedConfiguration,
  definitions,
  describeCib,
  describeObjects,
} from '../description.js';
import { wholeCib } from '../schedule.js';
import { secretNames } from '../secrets.js';
import { objectsOf, withSelectedMembers } from '../selector.js';
import {
  COPY_PREFIX,
  configurationInUse,
  configurationNamed,
  isCopy,
  isOperand,
  type NamedConfiguration,
  OBJECT,
  OPERAND,
  OPERAND_HELP,
  renamesBetween,
} from './operand.js';
import { crmShadow } from './shadow.js';
import { commitPreview } from './status.js';

const XML: Grammar<string | undefined> = { usage: '[xml]', read: (reader) => reader.keyword('xml') };

const OBJECTS = many(word(OBJECT));

export const SHOW = command({
  name: 'show',
  later: true,
  summary: 'Show the configuration of a revision or a shadow copy',
  help: `In crm syntax, or in XML after \`xml\`. Defaults to the current configuration. IDs, tags and patterns select objects, with their members.\n\n${OPERAND_HELP}`,
  examples: ['show 0.12.0', 'show xml 0.12.0', 'show test'],
  effect: 'reads',
  printsData: true,
  grammar: sequence({ xml: XML, name: optional(word(OPERAND)), ids: OBJECTS }),
  async run({ xml, name, ids }, session): Promise<{ value: string | DescribedConfiguration }> {
    const cib = name === undefined ? await wholeCib(session) : (await configurationNamed(session, name)).cib;
    const isSelected = selection(ids, cib);
    if (xml) {
      // The XML is not masked: cibadmin would store the masks.
      const roots = ids.length === 0 ? [cib] : outermost(new Configuration(cib).objects.filter(isSelected));
      const text = roots.map((root) => serializePretty(root.clone())).join('');
      return { value: session.answer ? describeCib(cib, text) : text };
    }
    const secret = await secretNames(session);
    const printer = new ConfigurationPrinter(cib, secret);
    const objects = printer.sorted().filter(isSelected);
    if (session.answer) return { value: describeObjects(printer, objects, secret) };
    return { value: linesText(objects.map((object) => printer.text(object))) };
  },
  output: CONFIGURATION,
  render: { xml: (value) => (typeof value === 'string' ? [] : definitions(value)) },
});

const outermost = (objects: readonly ConfiguredObject[]): Element[] =>
  objects.map(({ element }) => element).filter((element) => !objects.some((other) => other.element === element.parent));

/**
 * Tests for the objects that ids, tags and patterns name in any of these CIBs, with their members. No words select all.
 * @throws CibError if a word names nothing
 */
function selection(words: readonly string[], ...cibs: Element[]): (object: { id?: string | undefined }) => boolean {
  if (words.length === 0) return () => true;
  const configurations = cibs.map((cib) => new Configuration(cib));
  const objects = words.flatMap((text) => {
    const found = configurations.flatMap((each) => withSelectedMembers(each, [text]));
    if (found.length === 0) throw noSuchObject(text);
    return found;
  });
  const ids = new Set<string | undefined>(objects.map(({ id }) => id));
  return ({ id }) => ids.has(id);
}

export const DIFF = command({
  name: 'diff',
  summary: 'Compare two revisions or shadow copies, or one with the cluster',
  help:
    'Shows the changes that lead from the first configuration to the second, which defaults to the current one: in ' +
    'crm syntax, or as a patchset after `xml`. IDs, tags and patterns select objects, with their members. ' +
    `\`status\` shows a copy's own edits.\n\n${OPERAND_HELP}\n\n` +
    'With no argument, a terminal shows what committing the shadow copy in use would change, in crm syntax. A pipe gets ' +
    'the differences between the two configurations as a patchset, and `xml` adds those of the status. `plan` also ' +
    'shows the actions. To compare a file with the cluster, use `configure apply --plan FILE`.',
  examples: ['diff', 'diff 0.12.0', 'diff 0.12.0 0.15.0', 'diff live test', 'diff "1 hour ago" website'],
  effect: 'reads',
  grammar: {
    ...sequence({ xml: XML, first: optional(word(OPERAND)), second: optional(word(OPERAND)), more: OBJECTS }),
    usage: '[xml] [<config> [<config>] [<id> ...]]',
  },
  async run({ xml, first, second, more }, session) {
    if (first === undefined) return copyDiff(session, xml !== undefined);
    const from = await configurationNamed(session, first);
    const isOnlyOne = second === undefined || (await namesObject(session, from, second));
    const to = await (isOnlyOne ? configurationInUse(session) : configurationNamed(session, second));
    const ids = isOnlyOne && second !== undefined ? [second, ...more] : more;
    const isSelected = selection(ids, from.cib, to.cib);
    const secret = await secretNames(session);
    if (xml || session.answer) {
      const patch = diff(from.cib, to.cib, { ignoreVersion: true });
      await loadEngine();
      const changes = patch.changes.filter(
        (change) => ids.length === 0 || idsAround(change, from.cib).some((id) => isSelected({ id })),
      );
      return { value: describePatchset(maskedPatch({ ...patch, changes }, secret)) };
    }
    const plan = (await planOf(from.cib, to.cib, secret, renamesBetween(from, to) ?? [])).filter(
      ({ id, renamedFrom }) => isSelected({ id }) || isSelected({ id: renamedFrom }),
    );
    // A copy is neither older nor newer than the cluster, so the direction is not obvious.
    if (!from.past && plan.length > 0) session.hint(`From ${from.title} to ${to.title}:\n`);
    return { value: linesIn(planText(plan, session.console.paint)) };
  },
  output: list('line', text(), 'Lines that describe the patchset'),
});

/**
 * Whether the second argument of `diff` selects objects, instead of naming a configuration.
 * @throws CibError if it could do both
 */
async function namesObject(session: Session, from: NamedConfiguration, word: string): Promise<boolean> {
  // A node's id can look like a revision.
  if (/^\d/.test(word) || word === 'live') return false;
  const isConfiguration = isOperand(session, word);
  // Two shadow copies can be compared without a cluster.
  const reading = configurationInUse(session);
  const current = await (isConfiguration ? reading.catch(ignoreCibError) : reading);
  const isObject = [from, current].some((each) => each && objectsOf(new Configuration(each.cib), word).length > 0);
  if (!isObject || !isConfiguration) return isObject;
  const forObject = `for the object, use \`cib diff ${from.name} ${current?.name ?? 'live'} ${word}\``;
  const [kind, forOther] = isCopy(session, word)
    ? ['a shadow copy', `for the copy, \`cib diff ${from.name} ${COPY_PREFIX}${word}\``]
    : ['a time', 'for the time, give a date or a time of day'];
  throw new CibError('EINVAL', `${word} names both an object and ${kind}: ${forObject}; ${forOther}`);
}

/** The ids of the element that a change concerns, of its ancestors, and of the elements that it creates or deletes. */
function idsAround(change: PatchChange, before: Element): (string | undefined)[] {
  const created = change.operation === 'create' && change.node.kind === 'element' ? [change.node] : [];
  const whole = change.operation === 'delete' ? selectElements(before, change.path) : created;
  return [
    ...change.path.split('/').map((step) => /\[@id='([^']*)'\]/.exec(step)?.[1]),
    ...whole.flatMap((element) => [...element.walk()].map(({ id }) => id)),
  ];
}

const linesIn = (text: string): string[] => text.split('\n').slice(0, -1);

async function copyDiff(session: Session, hasStatus: boolean): Promise<CommandResult<string[]>> {
  if (hasStatus || session.answer || !session.env['CIB_shadow'])
    return { value: linesIn(await crmShadow(session, ['--diff'], 'there is no shadow copy to compare')) };
  const { cib: cluster } = await configurationNamed(session, 'live');
  const { cib: copy } = await configurationInUse(session);
  const patch = isSameConfiguration(cluster, copy)
    ? undefined
    : maskedPatch(diff(cluster, copy), await secretNames(session));
  return { value: patch ? describePatchset(patch) : [], onTerminal: () => commitPreview(session) };
}
