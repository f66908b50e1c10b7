import type { PcsCommand } from '../cli/command.js';
import { CommandLineError } from '../cli/errors.js';

/** Commands of `crm` that explanations name, and what is typed here for the same. */
const SAME: readonly (readonly [crm: RegExp, pcs: string])[] = [
  [/^crm configure delete (\S+)$/, 'pcs constraint delete $1'],
  [/^crm configure property (\S+)$/, 'pcs property set $1'],
  [/^crm resource cleanup (\S+) (\S+)$/, 'pcs resource cleanup $1 node=$2'],
  [/^crm resource (cleanup|manage|move) (.+)$/, 'pcs resource $1 $2'],
  [/^crm resource start (\S+)$/, 'pcs resource enable $1'],
  [/^crm resource meta (\S+) set (\S+) (\S+)$/, 'pcs resource meta $1 $2=$3'],
  [/^crm resource maintenance (\S+) off$/, 'pcs resource meta $1 maintenance=false'],
  [/^crm node online (\S+)$/, 'pcs node unstandby $1'],
  [/^crm node ready (\S+)$/, 'pcs node unmaintenance $1'],
  [/^crm node attribute (\S+) delete (\S+)$/, 'pcs node attribute $1 $2='],
  [/^crm site ticket grant (\S+)$/, 'pcs booth ticket grant $1'],
];

/** Commands of `crm` in the words of pcs; those that it has no others for stay as they are. */
export const translated = (commands: string): string =>
  commands
    .split('; ')
    .map((command) => {
      const found = SAME.find(([crm]) => crm.test(command));
      return found ? command.replace(found[0], found[1]) : command;
    })
    .join('; ');

/** `pcs resource why`: what the scheduler thinks of a resource. */
export const why: PcsCommand = {
  syntax: '<resource id> [<node>]',
  help:
    'Explain why a resource runs where it does, or does not run: what blocks it, the score of each node, and the ' +
    'smallest change that would alter the placement.',
  options: ['f'],
  formats: ['json'],
  async run([id, node, ...more], context) {
    if (id === undefined || more.length > 0) throw new CommandLineError();
    const [{ upgradeConfigured }, { schedule }, { explain }, { explanationText }] = await Promise.all([
      import('../../../cib/upgrade/configured.js'),
      import('../../../daemon/scheduler/schedule.js'),
      import('../../../daemon/scheduler/explain/explain.js'),
      import('../../../daemon/scheduler/explain/text.js'),
    ]);
    const { output } = await (await context.cib()).call({ operation: 'query' });
    if (!output) throw new CommandLineError();
    const { root } = await upgradeConfigured(output);
    const found = explain(schedule(root, { now: context.world.now().getTime(), explain: true }), id, node);
    const { remedy } = found;
    const told = remedy ? { ...found, remedy: { ...remedy, command: translated(remedy.command) } } : found;
    return { text: () => explanationText(told).trimEnd().split('\n'), json: () => told };
  },
};
