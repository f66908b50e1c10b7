import { Element } from '../cib/xml/element.js';
import type { GroupProcess } from '../lib/clients/membership/administration.js';
import { type CommandResult, command } from '../lib/command/command.js';
import { withEngine } from '../lib/command/corosync.js';
import { flag, value } from '../lib/os/arguments/option.js';

interface Value {
  readonly processes: readonly (GroupProcess & { readonly addresses: readonly string[] })[];
  readonly namesOnly: boolean;
  readonly delimiter?: string | undefined;
  readonly raw: boolean;
}

export const corosyncCpgtool = command({
  name: 'corosync-cpgtool',
  summary: 'show CPG groups and their members',
  formats: ['text', 'xml', 'json'],
  options: {
    delimiter: value('CHARACTER', 'Field delimiter', { short: 'd' }),
    raw: flag('Do not escape group names', { short: 'e' }),
    names: flag('Show names of groups only', { short: 'n' }),
  },
  run: (args, context): Promise<CommandResult<Value>> =>
    withEngine(context, async (engine) => {
      const processes: Value['processes'][number][] = [];
      for (const one of await engine.groups()) processes.push({ ...one, addresses: await engine.addresses(one.node) });
      const delimiter = args.value('delimiter')?.slice(0, 1) || undefined;
      return { value: { processes, namesOnly: args.has('names'), delimiter, raw: args.has('raw') } };
    }),
  render: {
    text: (value) => (value.namesOnly ? namesText(value) : processesText(value)),
    xml: ({ processes }) =>
      processes.map(
        ({ group, pid, node }) => new Element('process', { group, pid: String(pid), nodeid: String(node) }),
      ),
  },
});

/** Escape a group name, which may contain control characters. */
const nameOf = (group: string, raw: boolean): string =>
  raw
    ? group
    : group.replace(/[^ -~]|\\/g, (character) =>
        character === '\\' ? '\\\\' : `\\x${character.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
      );

function namesText({ processes, delimiter, raw }: Value): string {
  const names = [...new Set(processes.map(({ group }) => group))].map((group) => nameOf(group, raw));
  return names.map((name) => name + (delimiter ?? '\n')).join('') + (delimiter ? '\n' : '');
}

function processesText({ processes, delimiter, raw }: Value): string {
  if (delimiter) {
    const rows = processes.map(({ group, pid, node }) => [nameOf(group, raw), pid, node].join(delimiter));
    return `${[['GRP_NAME', 'PID', 'NODEID'].join(delimiter), ...rows].join('\n')}\n`;
  }
  const cell = (text: string | number) => String(text).padStart(10);
  let text = `Group Name\t${cell('PID')}\t${cell('Node ID')}\n`;
  let last: string | undefined;
  for (const { group, pid, node, addresses } of processes) {
    if (group !== last) text += `${nameOf(group, raw)}\n`;
    last = group;
    text += `\t\t${cell(pid)}\t${cell(node)} (${addresses.join(' ')})\n`;
  }
  return text;
}
