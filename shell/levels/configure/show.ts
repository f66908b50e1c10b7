import { type ConfiguredObject, inDisplayOrder, objectKey } from '../../../lib/editing/objects.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { maybe, object } from '../../answer/shape.js';
import { many, word } from '../../grammar/argument.js';
import type { Expectation } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import type { Session } from '../../session.js';
import { type Paint, PLAIN } from '../../syntax/paint.js';
import { ConfigurationPrinter } from '../../syntax/printer.js';
import {
  DESCRIBED_OBJECTS,
  type DescribedConfiguration,
  definitions,
  describeCib,
  describeObjects,
} from '../description.js';
import { secretNames } from '../secrets.js';
import { withSelectedMembers } from '../selector.js';
import { stagedDiff } from './changes.js';
import { FLAT_VALUES, type FlatConfiguration, flatElements, flatText, flatValues } from './flat.js';
import { SELECTOR, selectShown } from './selection.js';
import { withSharedObjects } from './shared-objects.js';

/** The printer, and the selected objects in the user's preferred order. */
async function selection(session: Session, workspace: Workspace, selectors: readonly string[], secret?: RegExp) {
  const sorted = (await session.preferences()).isOn('core.sort_elements');
  const printer = new ConfigurationPrinter(workspace.cib, secret);
  const chosen = filterBySelectors(printer.objects, workspace, selectors);
  return { printer, objects: printer.sorted(chosen, sorted ? undefined : workspace.bySequence) };
}

/** The selected objects in crm syntax. */
export async function shownText(
  session: Session,
  workspace: Workspace,
  selectors: readonly string[],
  paint: Paint = PLAIN,
  secret?: RegExp,
): Promise<string> {
  const { printer, objects } = await selection(session, workspace, selectors, secret);
  return objects.map((object) => `${printer.text(object, paint)}\n`).join('');
}

function filterBySelectors(
  objects: readonly ConfiguredObject[],
  workspace: Workspace,
  selectors: readonly string[],
): readonly ConfiguredObject[] {
  if (selectors.length === 0) return objects;
  const selectedKeys = new Set(selectShown(workspace, selectors).map(objectKey));
  return objects.filter((object) => selectedKeys.has(objectKey(object)));
}

const SHOWN: Expectation = {
  ...SELECTOR,
  mayNameClone: true,
  complete: (sources, partial) => [
    ...(SELECTOR.complete?.(sources, partial) ?? []),
    { text: 'flat', about: 'one path and value on each line', rank: 'keyword' },
  ],
};

export const SHOW = command({
  name: 'show',
  summary: 'Show the configuration, or a part of it',
  help:
    'Shows objects in crm syntax, or in XML after `xml`. Defaults to all objects. A selector is an ID, a glob ' +
    "pattern, a type, a tag, the objects related to a resource or to a part of an agent's name, or those changed since the last commit; on a terminal, `show changed` shows a diff. " +
    '`and` intersects two selectors. obscure:<pattern> hides the values of matching attributes; the default is ' +
    'core.obscure_pattern, which matches passwords.\n\n' +
    'After `flat`, shows one path and value on each line, for grep; `set` accepts each line. A group, clone or tag includes its members. A value from a template ' +
    'or an id-ref is listed under the object that stores it.',
  examples: [
    'show',
    'show type:primitive',
    'show xml vip',
    'show flat vip',
    'show related:vip',
    'show obscure:secret*',
  ],
  effect: 'reads',
  printsData: true,
  grammar: many(word(SHOWN)),
  async run(words, session): Promise<{ value: string | DescribedConfiguration | FlatConfiguration }> {
    const workspace = await session
      .workspace()
      .catch(async (error: unknown) => (await import('./stored.js')).storedConfiguration(session, error));
    const secrets = words.filter((text) => text.startsWith('obscure:')).map((text) => text.slice('obscure:'.length));
    const selectors = withSharedObjects(
      workspace,
      words.filter((text) => !text.startsWith('obscure:')),
    );
    const secret = await secretNames(session, secrets);
    if (selectors[0] === 'xml') {
      const { partOf, textOf } = await import('./xml.js');
      const cib = partOf(workspace, selectors.slice(1), secret);
      return { value: session.answer ? describeCib(cib, textOf(cib)) : `${textOf(cib)}\n` };
    }
    if (selectors[0] === 'flat' && !workspace.find('flat')) {
      const selected = selectShown(workspace, selectors.slice(1));
      // `type:group` and the like filter the objects, so they add no members.
      const isFilter = selectors.length === 1 || selectors.some((text) => /^(type:|related:|changed$|and$)/.test(text));
      const values = flatValues(
        workspace,
        inDisplayOrder(isFilter ? selected : withSelectedMembers(workspace, selectors.slice(1), undefined, selected)),
        secret,
      );
      return { value: session.answer ? { values } : flatText(values, session.console.paint) };
    }
    if (selectors.join() === 'changed' && session.isOnTerminal)
      return { value: await stagedDiff(session, workspace, secret) };
    if (!session.answer) {
      return { value: await shownText(session, workspace, selectors, session.console.paint, secret) };
    }
    const { printer, objects } = await selection(session, workspace, selectors, secret);
    return { value: describeObjects(printer, objects, secret) };
  },
  output: object({ objects: maybe(DESCRIBED_OBJECTS), values: maybe(FLAT_VALUES) }),
  render: {
    xml: (value) => (typeof value === 'string' ? [] : 'values' in value ? flatElements(value) : definitions(value)),
  },
});
