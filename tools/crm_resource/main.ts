import { command } from '../../lib/command/command.js';
import { ignoredOptions } from './choice.js';
import { OPTIONS } from './options.js';
import type { Report } from './report.js';

export const crmResource = command<Report, typeof OPTIONS>({
  name: 'crm_resource',
  printsData: ['get-parameter', 'query-xml', 'query-xml-raw'],
  actsLive: ['force-start', 'force-stop', 'force-promote', 'force-demote'],
  liveHarm: (args) =>
    args.has('force-start')
      ? undefined
      : { act: 'stop a live resource or change its role', force: '--force', isForced: args.has('force') },
  edits: ['set-parameter', 'delete-parameter', 'move', 'ban', 'clear', 'delete'],
  ignored: ignoredOptions,
  summary: 'query and manage resources and resource agents',
  formats: ['text', 'xml', 'json', 'none'],
  groups: [
    { id: 'queries', title: 'Queries:', help: 'Show queries' },
    { id: 'commands', title: 'Commands:', help: 'Show command options' },
    { id: 'locations', title: 'Locations:', help: 'Show location options' },
    { id: 'advanced', title: 'Advanced:', help: 'Show advanced options' },
    { id: 'additional', title: 'Additional Options:', help: 'Show additional options' },
  ],
  options: OPTIONS,
  positional: { title: 'NAME=VALUE', many: true },
  examples: [
    { text: 'Show the parameters of an agent', command: 'crm_resource --show-metadata ocf:heartbeat:IPaddr2' },
    { text: 'Move vip to web1', command: 'crm_resource --resource vip --move --node web1' },
    { text: 'Clear the move constraint', command: 'crm_resource --resource vip --clear' },
    { text: 'Explain why vip is not running on web2', command: 'crm_resource --resource vip --why --node web2' },
    {
      text: 'Stop vip',
      command: 'crm_resource --resource vip --meta --set-parameter target-role --parameter-value Stopped',
    },
  ],
  async run(args, context) {
    const { perform } = await import('./perform.js');
    return perform(args, context);
  },
  render: { text: ({ text }) => text, xml: ({ elements }) => elements },
});
