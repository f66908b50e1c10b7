import { isConstraint, resourcesOf } from '../../../cib/references/constraints.js';
import { sectionEntries, sectionIn } from '../../../cib/view/view.js';
import type { Noun, PcsCommand, PcsResult } from '../cli/command.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError } from '../cli/errors.js';
import { olderListings } from '../cli/older.js';
import { rejectDuplicates } from '../cli/words.js';
import { findElement } from '../editing/elements.js';
import { removeElements, reportRemoval } from '../editing/removal.js';
import { byCharacters, indented, listed } from '../output/text.js';
import { addColocation, removeColocation } from './colocation.js';
import { configCommand, showLocations } from './config.js';
import { addLocation, preferenceCommand } from './location.js';
import { addRule, locationByRule } from './location-rule.js';
import { addOrder, removeOrder } from './order.js';
import { colocateSets, orderSets, ticketSets } from './sets.js';
import { addTicket, removeTicket } from './ticket.js';

/**
 * Remove constraints by id.
 * @param accepted the accepted element names, and their label in errors
 */
async function removeByIds(
  context: PcsContext,
  ids: readonly string[],
  accepted: { readonly names: readonly string[]; readonly title: string },
): Promise<void> {
  if (ids.length === 0) throw new CommandLineError();
  rejectDuplicates(ids);
  const workspace = await context.workspace();
  const section = sectionIn(workspace.cib, 'constraints');
  const known = (section?.elements() ?? []).flatMap((constraint) => [
    ...(isConstraint(constraint) ? [constraint] : []),
    ...(constraint.name === 'rsc_location' ? constraint.elements('rule') : []),
  ]);
  const missing = ids.filter((id) => !known.some((each) => each.id === id && accepted.names.includes(each.name)));
  if (missing.length > 0) throw new CommandLineError(`Unable to find ${accepted.title}: ${listed(missing)}`);
  await context.commitEdit(workspace, (editor) => {
    reportRemoval(context.reports, removeElements(editor, ids, context.reports));
    context.reports.check();
  });
}

const ALL = {
  names: ['rsc_location', 'rsc_colocation', 'rsc_order', 'rsc_ticket', 'rule'],
  title: 'constraints or constraint rules',
};
const RULES = { names: ['rule'], title: 'constraint rules' };
const LOCATIONS = { names: ['rsc_location'], title: 'location constraints' };

const remove: PcsCommand = {
  syntax: '<constraint id>...',
  help: 'Remove constraints or location rules by their ids (shown by: pcs constraint config --full).',
  options: ['f'],
  run: (words, context) => removeByIds(context, words, ALL),
};

const removeRule: PcsCommand = {
  syntax: '<rule id>...',
  help: 'Remove location rules. A constraint is removed with its last rule.',
  options: ['f'],
  run: (words, context) => removeByIds(context, words, RULES),
};

const removeLocation: PcsCommand = {
  syntax: '<id>',
  help: "Remove a location constraint by its id. Use 'pcs constraint delete' instead.",
  options: ['f'],
  run(words, context) {
    context.reports.deprecation(
      "This command is deprecated and will be removed. Please use 'pcs constraint delete' or 'pcs constraint remove' instead.",
    );
    return removeByIds(context, words, LOCATIONS);
  },
};

const ref: PcsCommand = {
  syntax: '<resource>...',
  help: 'List the constraints that refer to a resource or its parent clone.',
  options: ['f'],
  async run(words, context): Promise<PcsResult> {
    if (words.length === 0) throw new CommandLineError();
    const { cib } = await context.workspace();
    const constraints = sectionEntries(cib, 'constraints').filter(isConstraint);
    const text = () =>
      [...new Set(words)].sort(byCharacters).flatMap((id) => {
        const parent = findElement(cib, id)?.parent;
        const ids = parent && ['clone', 'master'].includes(parent.name) ? [id, parent.id] : [id];
        const found = constraints.filter((constraint) => resourcesOf(constraint).some((each) => ids.includes(each)));
        const names = found.map((constraint) => constraint.id ?? '').sort(byCharacters);
        return [`Resource: ${id}`, ...indented(names.length === 0 ? ['No Matches'] : names)];
      });
    return { text };
  },
};

const configCommands = {
  all: configCommand('Show constraints. --all includes expired ones; --full shows IDs.'),
  orders: configCommand('Show order constraints.', 'order'),
  colocations: configCommand('Show colocation constraints.', 'colocation'),
  tickets: configCommand('Show ticket constraints.', 'ticket'),
};

export const CONSTRAINT: Noun = {
  otherwise: 'config',
  commands: {
    config: configCommands.all,
    ...olderListings('constraint config', configCommands.all),
    location: {
      otherwise: 'config',
      commands: {
        '<resource>': {
          commands: { prefers: preferenceCommand(true), avoids: preferenceCommand(false), rule: locationByRule },
        },
        config: showLocations,
        ...olderListings('constraint location config', showLocations),
        add: addLocation,
        delete: removeLocation,
        remove: removeLocation,
      },
    },
    order: {
      otherwise: 'config',
      commands: {
        '[action]': addOrder,
        set: orderSets,
        config: configCommands.orders,
        ...olderListings('constraint order config', configCommands.orders),
        delete: removeOrder,
        remove: removeOrder,
      },
    },
    colocation: {
      otherwise: 'config',
      commands: {
        add: addColocation,
        set: colocateSets,
        config: configCommands.colocations,
        ...olderListings('constraint colocation config', configCommands.colocations),
        delete: removeColocation,
        remove: removeColocation,
      },
    },
    ticket: {
      otherwise: 'config',
      commands: {
        add: addTicket,
        set: ticketSets,
        config: configCommands.tickets,
        ...olderListings('constraint ticket config', configCommands.tickets),
        delete: removeTicket,
        remove: removeTicket,
      },
    },
    delete: remove,
    remove,
    ref,
    rule: { commands: { add: addRule, delete: removeRule, remove: removeRule } },
  },
};
