import { booleanValue } from '../../../cib/options/boolean.js';
import { targetsOf } from '../../../cib/references/names.js';
import { constraintView } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import type { PcsCommand } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { finderIn } from '../editing/elements.js';
import { freeId, sanitizeId } from '../editing/nvset.js';
import { deprecatedOption } from '../output/messages.js';
import { fullPair, requireNewId } from '../validation/ids.js';
import { BOOLEANS } from '../validation/values.js';
import { duplicatesOf, refuseDuplicates } from './duplicates.js';
import { checkResource, inSameGroup } from './resources.js';

export const ACTIONS = ['start', 'stop', 'promote', 'demote'];

const HINT = {
  hint: "Use the 'pcs constraint order set' command if you want to create a constraint for more than two resources.",
  usage: true,
};

/** Parse the options in their given sequence, with `symmetrical` last. */
function parseOptions(words: readonly string[], cib: Element): [string, string][] {
  const found: [string, string][] = [];
  let symmetrical: string | undefined;
  for (const word of words) {
    if (word === 'symmetrical') symmetrical = 'true';
    else if (word === 'nonsymmetrical') symmetrical = 'false';
    else {
      const [name, value] = fullPair(word);
      if (name === 'id') requireNewId(cib, value);
      if (name !== 'symmetrical') found.push([name, value]);
      else if (BOOLEANS.includes(value.toLowerCase())) symmetrical = value.toLowerCase();
      else throw new Refused(`invalid symmetrical value '${value}', allowed values are: true, 1, false, 0`);
    }
  }
  return symmetrical === undefined ? found : [...found, ['symmetrical', symmetrical]];
}

/** `pcs constraint order [action] a then [action] b` */
export const addOrder: PcsCommand = {
  syntax:
    '<resource id> then [action] <resource id> [kind=Optional|Mandatory|Serialize] [symmetrical=true|false] [id=<id>]',
  help: 'Order an action of one resource before an action of another: start (the default), stop, promote or demote.',
  options: ['f', 'force'],
  async run(words, context) {
    const rest = [...words];
    const takeAction = (): string => (ACTIONS.includes(rest[0] ?? '') ? (rest.shift() as string) : 'start');
    if (rest.length < 3) throw new CommandLineError();
    const firstAction = takeAction();
    const first = rest.shift() as string;
    if (rest.shift() !== 'then') throw new CommandLineError();
    const thenAction = takeAction();
    const then = rest.shift();
    if (then === undefined) throw new CommandLineError();
    if (rest.includes('then')) throw new CommandLineError("Multiple 'then's cannot be specified.", HINT);
    const workspace = await context.workspace();
    for (const id of [first, then]) checkResource(context, workspace.cib, id);
    if (inSameGroup(finderIn(workspace.cib), [first, then])) {
      throw new Refused('Cannot create an order constraint for resources in the same group');
    }
    const given = [...rest, `first-action=${firstAction}`, `then-action=${thenAction}`];
    const options = parseOptions(given, workspace.cib);
    const strength = options.find(([name]) => name === 'score' || name === 'kind') ?? ['kind', 'Mandatory'];
    if (strength[0] === 'score') context.reports.deprecation(deprecatedOption('score', []));
    workspace.edit((editor) => {
      const label = options.some(([name]) => name === strength[0]) ? strength[1] : 'mandatory';
      const created = new Element('rsc_order', { first, then });
      for (const [name, value] of options) created.set(name, value);
      if (!created.id) created.set('id', freeId(editor, sanitizeId(`order-${first}-${then}-${label}`)));
      const section = editor.section('constraints');
      refuseDuplicates(context, duplicatesOf(section, created).map(orderText));
      section.append(created);
      return [created.id ?? ''];
    });
    const more = options.filter(([name]) => name !== 'kind' && name !== 'score').map((pair) => pair.join('='));
    context.reports.info(`Adding ${first} ${then} (${strength.join(': ')}) (Options: ${more.join(' ')})`);
    await context.commit(workspace);
  },
};

const MAIN_ATTRIBUTES = ['first', 'then', 'first-action', 'then-action', 'id', 'score', 'kind', 'symmetrical'];

function orderText(constraint: Element): string {
  const { primary, dependent } = constraintView(constraint);
  const get = (name: string): string => constraint.get(name) ?? '';
  const strength = get('kind') || !get('score') ? `(kind:${get('kind') || 'Mandatory'})` : `(score:${get('score')})`;
  const isAsymmetric = constraint.has('symmetrical') && booleanValue(get('symmetrical')) !== true;
  const more = constraint.attributes().filter(([name]) => !MAIN_ATTRIBUTES.includes(name));
  return [
    primary.role,
    primary.id,
    'then',
    dependent.role,
    dependent.id,
    strength,
    isAsymmetric ? '(non-symmetrical)' : '',
    more.length > 0 ? `(Options: ${more.map((pair) => pair.join('=')).join(' ')})` : '',
    `(id:${constraint.id})`,
  ]
    .filter(Boolean)
    .join(' ');
}

export const removeOrder: PcsCommand = {
  syntax: '<resource1> [<resourceN>]...',
  help: 'Remove resources from all order constraints.',
  options: ['f'],
  async run(words, context: PcsContext) {
    if (words.length === 0) throw new CommandLineError();
    await context.edit((editor) => {
      const section = editor.section('constraints');
      let isFound = false;
      for (const constraint of section.elements('rsc_order')) {
        if (targetsOf(constraint).some((id) => words.includes(id))) {
          constraint.remove();
          isFound = true;
        }
        if (removeFromSets(constraint, words)) isFound = true;
      }
      if (!isFound) throw new Refused('No matching resources found in ordering list');
    });
  },
};

/**
 * Remove resources from a constraint's sets, then any empty set or constraint.
 * @returns whether any was found
 */
export function removeFromSets(constraint: Element, ids: readonly string[]): boolean {
  let isFound = false;
  for (const set of constraint.elements('resource_set')) {
    const named = set.elements('resource_ref').filter(({ id = '' }) => ids.includes(id));
    for (const reference of named) reference.remove();
    isFound ||= named.length > 0;
    // A set that refers to another has no members of its own.
    if (named.length > 0 && !set.child('resource_ref')) set.remove();
  }
  if (isFound && !constraint.child('resource_set')) constraint.remove();
  return isFound;
}
