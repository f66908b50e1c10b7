import { type AttributeRequest, performAttribute } from '../lib/attributes/perform.js';
import { combineResults, renderScript, type ScriptReport } from '../lib/attributes/script.js';
import { type CommandResult, command } from '../lib/command/command.js';
import { lastWins, overriddenBy } from '../lib/command/exclusive.js';
import { flag, value } from '../lib/os/arguments/option.js';
import { UsageError } from '../lib/os/arguments/parse.js';

const COMMANDS = ['query', 'update', 'delete'] as const;

export const crmMaster = command({
  name: 'crm_master',
  ignored: (args) => [
    ...lastWins(args, COMMANDS),
    ...lastWins(args, ['resource', 'promote']),
    ...lastWins(args, ['node']),
    ...overriddenBy(args.last('query', 'delete'), args, ['promote']),
  ],
  summary: "query, update or delete a resource's promotion score",
  description: 'This command is deprecated: use crm_attribute with the --promotion option.',
  script: { misuse: 'ERROR' },
  groups: [
    { id: 'command', title: 'Commands:', help: 'Show command options' },
    { id: 'additional', title: 'Additional Options:', help: 'Show additional options' },
  ],
  options: {
    quiet: flag('Print only the score', { short: 'q', aliases: ['Q'] }),
    query: flag('Show the promotion score (the default command)', {
      short: 'G',
      aliases: ['get-value'],
      group: 'command',
    }),
    update: value('SCORE', 'Set the promotion score', { short: 'v', aliases: ['attr-value'], group: 'command' }),
    delete: flag('Delete the promotion score', { short: 'D', aliases: ['delete-attr'], group: 'command' }),
    promote: value('RESOURCE', 'Prefer the node for this resource: the same as --resource RESOURCE --update INFINITY', {
      group: 'command',
      complete: 'resource',
    }),
    resource: value('RESOURCE', 'The resource, if not the one in OCF_RESOURCE_INSTANCE', {
      short: 'r',
      group: 'additional',
      complete: 'resource',
    }),
    node: value('NODE', 'Target node (default: the local node)', {
      short: 'N',
      aliases: ['U', 'uname'],
      group: 'additional',
      complete: 'node',
    }),
    lifetime: value('VALUE', 'Lifetime of the score (default: forever)', {
      short: 'l',
      group: 'additional',
      values: ['reboot', 'forever'],
    }),
    id: value('VALUE', '(Advanced) XML id of the score', { short: 'i', aliases: ['attr-id'], group: 'additional' }),
  },
  async run(args, context): Promise<CommandResult<ScriptReport>> {
    const resource = args.last('resource', 'promote')?.value || context.env['OCF_RESOURCE_INSTANCE'];
    if (!resource) throw new UsageError('No resource specified');
    const given = args.last(...COMMANDS)?.name;
    const request: AttributeRequest = {
      command: given ?? (args.has('promote') ? 'update' : 'query'),
      value: args.value('update') ?? 'INFINITY',
      name: `master-${resource}`,
      id: args.value('id'),
      quiet: args.has('quiet'),
      node: args.value('node'),
      // Always set, because a request without a type or node would address a cluster option.
      type: args.value('lifetime') ?? 'forever',
    };
    return combineResults([await performAttribute(request, context)], args.has('quiet'));
  },
  render: renderScript,
});
