import { Element } from '../../../cib/xml/element.js';
import type { PcsCommand } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { pairs } from '../cli/words.js';
import { finderIn, notFound } from '../editing/elements.js';
import { freeId, sanitizeId } from '../editing/nvset.js';
import { alreadyExists, idProblems } from '../output/messages.js';
import { capitalized } from '../output/text.js';
import { checkNames, checkValue, type Options, oneOf, SCHEMA_BOOLEAN } from '../validation/checks.js';
import { checkScore } from '../validation/forms.js';
import { checkNewId } from '../validation/ids.js';
import { translateRoleOption } from '../validation/roles.js';
import { roleIn, withSchema } from '../validation/schema.js';
import { ROLES } from './colocation.js';
import { duplicatesOf, reportDuplicates } from './duplicates.js';
import { ACTIONS } from './order.js';
import { findConstrainable, inSameGroup } from './resources.js';
import { checkTicket, LOSS_POLICIES } from './ticket.js';

/** Constraints on sets of resources: `pcs constraint … set a b sequential=false set c setoptions …`. */

interface ResourceSet {
  readonly ids: readonly string[];
  readonly options: Options;
}

interface Kind {
  /** The XML element name. `label` is the prefix of generated ids. */
  readonly element: string;
  readonly label: string;
  readonly syntax: string;
  readonly help: string;
  /** Allowed `setoptions`, besides `id`. */
  readonly options: readonly string[];
  /** Validate and normalize the options. */
  complete(context: PcsContext, options: Options): Options;
}

/** Normalize the values of case-insensitive options. */
const normalize = (options: Options, forms: Readonly<Record<string, (value: string) => string>>): Options =>
  new Map([...options].map(([name, value]) => [name, (Object.hasOwn(forms, name) && forms[name]?.(value)) || value]));

const lower = (value: string): string => value.toLowerCase();

const COLOCATION: Kind = {
  element: 'rsc_colocation',
  label: 'colocation',
  syntax: '[score=<score>] [influence=<boolean>] [id=<id>]',
  help: 'Colocate resource sets: each member with the previous one, and later sets with earlier ones.',
  options: ['score', 'influence'],
  complete({ reports }, options) {
    const score = options.get('score') ?? 'INFINITY';
    checkScore(reports, score);
    return new Map([...options, ['score', score]]);
  },
};

const ORDER: Kind = {
  element: 'rsc_order',
  label: 'order',
  syntax: '[kind=Optional|Mandatory|Serialize] [symmetrical=<boolean>] [id=<id>]',
  help: 'Order resource sets: the members of a set start in sequence, then those of the next set.',
  options: ['symmetrical', 'kind'],
  complete({ reports }, options) {
    const found = normalize(options, { kind: capitalized, symmetrical: lower });
    checkValue(reports, found, 'kind', oneOf(['Optional', 'Mandatory', 'Serialize']), { typed: options.get('kind') });
    const typed = options.get('symmetrical');
    checkValue(reports, found, 'symmetrical', oneOf(['0', '1', 'false', 'true']), { typed });
    return found;
  },
};

const TICKET: Kind = {
  element: 'rsc_ticket',
  label: 'ticket',
  syntax: 'ticket=<ticket> [loss-policy=<policy>] [id=<id>]',
  help: 'Make resource sets depend on a ticket.',
  options: ['loss-policy', 'ticket'],
  complete({ reports }, options) {
    const found = normalize(options, { 'loss-policy': lower });
    checkTicket(reports, found.get('ticket'));
    checkNames(reports, found, ['id', 'loss-policy', 'ticket']);
    checkValue(reports, found, 'loss-policy', LOSS_POLICIES, { typed: options.get('loss-policy') });
    return found;
  },
};

const splitAt = (words: readonly string[], separator: string): string[][] =>
  words.reduce<string[][]>(
    (groups, word) => {
      if (word === separator) groups.push([]);
      else groups.at(-1)?.push(word);
      return groups;
    },
    [[]],
  );

/** @throws CommandLineError */
function parseSets(words: readonly string[]): { readonly sets: ResourceSet[]; readonly options: Options } {
  const [inSets = [], options = [], ...more] = splitAt(words, 'setoptions');
  if (more.length > 0) throw new CommandLineError("Keyword 'setoptions' may be mentioned at most once");
  const sets = splitAt(inSets, 'set').map((set) => ({
    ids: set.filter((word) => !word.includes('=')),
    options: pairs(set.filter((word) => word.includes('='))),
  }));
  if (sets.some(({ ids }) => ids.length === 0)) throw new CommandLineError();
  return { sets, options: pairs(options) };
}

const SET_OPTIONS = ['action', 'require-all', 'role', 'sequential'];

function checkSet({ reports }: PcsContext, options: Options, typed = options): void {
  checkNames(reports, options, SET_OPTIONS, { type: 'set' });
  checkValue(reports, options, 'action', oneOf(ACTIONS));
  checkValue(reports, options, 'require-all', SCHEMA_BOOLEAN);
  checkValue(reports, options, 'role', oneOf(ROLES), { typed: typed.get('role') });
  checkValue(reports, options, 'sequential', SCHEMA_BOOLEAN);
}

/** Validate a ticket constraint's sets and options, reporting all errors together. */
function checkTicketSets(context: PcsContext, cib: Element, sets: readonly ResourceSet[], options: Options) {
  const { reports } = context;
  const find = finderIn(cib);
  for (const id of sets.flatMap(({ ids }) => ids)) if (!find(id)) reports.error(notFound(id));
  reports.check();
  const found = sets.map(({ ids, options: typed }) => {
    for (const id of ids) findConstrainable(reports, find, id);
    const options = normalize(typed, { role: capitalized });
    checkSet(context, options, typed);
    return { ids, options };
  });
  checkNewId(reports, cib, options.get('id'));
  const complete = TICKET.complete(context, options);
  reports.check();
  return { sets: found, options: complete };
}

/** Validate an order or colocation, stopping at the first error as pcs does. */
function checkOtherSets(context: PcsContext, cib: Element, kind: Kind, sets: readonly ResourceSet[], options: Options) {
  const { reports } = context;
  const find = finderIn(cib);
  checkNames(reports, options, [...kind.options, 'id']);
  reports.check('');
  const id = options.get('id');
  if (id !== undefined) {
    const [problem] = [...idProblems(id, 'constraint id'), ...(find(id) ? [alreadyExists(id)] : [])];
    if (problem !== undefined) reports.error(problem);
    reports.check('');
  }
  const complete = kind.complete(context, options);
  reports.check('');
  for (const set of sets) {
    checkSet(context, set.options);
    reports.check();
    for (const id of set.ids) {
      findConstrainable(reports, find, id);
      reports.check();
    }
  }
  if (kind === ORDER && inSameGroup(find, [...new Set(sets.flatMap(({ ids }) => ids))])) {
    reports.error('Cannot create an order constraint for resources in the same group');
    reports.check('');
  }
  return { sets, options: complete };
}

const createCommand = (kind: Kind): PcsCommand => ({
  syntax: `<resource1> [<resourceN>]... [<option>=<value>]... [set <resourceX>...] [setoptions ${kind.syntax}]`,
  help: `${kind.help} Options of a set: action, role, sequential, require-all.`,
  options: ['f', 'force'],
  async run(words, context) {
    const given = parseSets(words);
    const typedSets = given.sets.map((set) => ({ ...set, options: translateRoleOption(context.reports, set.options) }));
    const opened = await context.workspace();
    const hasInfluence = kind === COLOCATION && given.options.has('influence');
    const workspace = hasInfluence ? await withSchema(opened, '3.6', context.reports) : opened;
    const { sets, options } =
      kind === TICKET
        ? checkTicketSets(context, workspace.cib, typedSets, given.options)
        : checkOtherSets(context, workspace.cib, kind, typedSets, given.options);
    await context.commitEdit(workspace, (editor) => {
      const all = sets.flatMap(({ ids }) => ids);
      const label = all.slice(0, 3).map((id) => `${id.charAt(0)}${id.at(-1)}`);
      const id = options.get('id') ?? freeId(editor, sanitizeId(`${kind.label}_set_${label.join('')}`));
      const section = editor.section('constraints');
      const created = new Element(kind.element, { id });
      for (const [name, value] of options) if (value !== '') created.set(name, value);
      for (const set of sets) {
        const element = created.append(new Element('resource_set', { id: freeId(editor, `${id}_set`) }));
        for (const [name, value] of set.options) {
          if (value !== '') element.set(name, name === 'role' ? roleIn(editor.cib, value) : value);
        }
        for (const resource of set.ids) element.append(new Element('resource_ref', { id: resource }));
      }
      reportDuplicates(context, duplicatesOf(section, created));
      context.reports.check();
      section.append(created);
      return [id];
    });
  },
});

export const colocateSets = createCommand(COLOCATION);
export const orderSets = createCommand(ORDER);
export const ticketSets = createCommand(TICKET);
