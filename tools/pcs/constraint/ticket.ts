import { Element } from '../../../cib/xml/element.js';
import type { PcsCommand } from '../cli/command.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { pairs } from '../cli/words.js';
import { finderIn } from '../editing/elements.js';
import { freeId, sanitizeId } from '../editing/nvset.js';
import { missingOptions } from '../output/messages.js';
import type { Reports } from '../output/reports.js';
import { capitalized } from '../output/text.js';
import { checkNames, checkValue, oneOf } from '../validation/checks.js';
import { checkNewId, checkTicketName } from '../validation/ids.js';
import { translateRole } from '../validation/roles.js';
import { roleIn } from '../validation/schema.js';
import { ROLES } from './colocation.js';
import { duplicatesOf, reportDuplicates } from './duplicates.js';
import { removeFromSets } from './order.js';
import { findConstrainable } from './resources.js';

export const LOSS_POLICIES = oneOf(['fence', 'stop', 'freeze', 'demote']);

export function checkTicket(reports: Reports, ticket: string | undefined): void {
  if (!ticket) reports.error(missingOptions(['ticket']));
  else checkTicketName(reports, ticket);
}

export const addTicket: PcsCommand = {
  syntax: '<ticket> [<role>] <resource id> [<option>=<value>]... [id=<constraint-id>]',
  help: 'Make a resource, or one of its roles, depend on a ticket.',
  options: ['f', 'force'],
  async run(words, context) {
    const end = words.findIndex((word) => word.includes('='));
    const [ticket, ...named] = end < 0 ? words : words.slice(0, end);
    if (ticket === undefined) throw new CommandLineError('Ticket not specified');
    const [resource, role] = [...named].reverse();
    if (resource === undefined || named.length > 2) {
      throw new CommandLineError(`invalid resource specification: '${named.join(' ')}'`);
    }
    const typed = pairs(end < 0 ? [] : words.slice(end));
    if (typed.has('rsc-role')) {
      throw new CommandLineError('Resource role must not be specified among options, specify it before resource id');
    }
    const { reports } = context;
    const workspace = await context.workspace();
    findConstrainable(reports, finderIn(workspace.cib), resource);
    checkTicket(reports, ticket);
    const policy = typed.get('loss-policy')?.toLowerCase();
    const options = new Map([...typed, ...(policy === undefined ? [] : [['loss-policy', policy] as const])]);
    checkNames(reports, options, ['id', 'loss-policy']);
    checkNewId(reports, workspace.cib, options.get('id'));
    const roles = new Map(role === undefined ? [] : [['role', capitalized(translateRole(reports, role))]]);
    checkValue(reports, roles, 'role', oneOf(ROLES), { typed: role });
    checkValue(reports, options, 'loss-policy', LOSS_POLICIES, { typed: typed.get('loss-policy') });
    reports.check();
    await context.commitEdit(workspace, (editor) => {
      const schemaRole = role && roleIn(editor.cib, capitalized(role));
      const label = ['ticket', ticket, resource, ...(schemaRole ? [schemaRole] : [])].join('-');
      const created = new Element('rsc_ticket', {
        id: options.get('id') ?? freeId(editor, sanitizeId(label)),
        ...(schemaRole ? { 'rsc-role': schemaRole } : {}),
        ...(policy ? { 'loss-policy': policy } : {}),
        ticket,
        rsc: resource,
      });
      const section = editor.section('constraints');
      reportDuplicates(context, duplicatesOf(section, created));
      reports.check();
      section.append(created);
      return [created.id ?? ''];
    });
  },
};

export const removeTicket: PcsCommand = {
  syntax: '<ticket> <resource id>',
  help: 'Remove a resource from the constraints of a ticket.',
  options: ['f'],
  async run([ticket, resource, ...more], context) {
    if (resource === undefined || more.length > 0) throw new CommandLineError();
    await context.edit((editor) => {
      const constraints = editor.section('constraints').elements('rsc_ticket');
      let isFound = false;
      for (const constraint of constraints.filter((each) => each.get('ticket') === ticket)) {
        if (constraint.get('rsc') === resource) constraint.remove();
        else if (!removeFromSets(constraint, [resource])) continue;
        isFound = true;
      }
      if (!isFound) throw new Refused('no matching ticket constraint found');
    });
  },
};
