import { shellLine } from '../../../lib/os/processes/shell-line.js';
import { boothOption, type Correction } from '../../../lib/services/explain/correction.js';
import type { PcsCommand } from '../cli/command.js';
import { CommandLineError } from '../cli/errors.js';

/** pcs grants tickets only through booth. */
export const pcsCommand = (correction: Correction): string =>
  correction.kind === 'grant' && correction.booth === undefined
    ? shellLine(['crm_ticket', '--ticket', correction.ticket, '--grant', '--force'])
    : `pcs ${pcsArguments(correction)}`;

/** The command line for a correction, without the program name. */
export const pcsArguments = (correction: Correction): string => shellLine(pcsWords(correction));

function pcsWords(correction: Correction): string[] {
  switch (correction.kind) {
    case 'delete-constraint':
      return ['constraint', 'delete', correction.id];
    case 'option':
      return ['property', 'set', `${correction.name}=${correction.value}`];
    case 'default':
      return ['resource', 'defaults', 'update', `${correction.name}=${correction.value}`];
    case 'refresh':
      return ['resource', 'refresh', correction.resource];
    case 'confirm':
      return ['stonith', 'confirm', correction.node];
    case 'activate':
      return ['booth', 'ticket', 'unstandby', correction.ticket];
    case 'start':
      return ['resource', 'enable', correction.resource];
    case 'manage':
      return ['resource', 'manage', correction.resource];
    case 'clear':
      return ['resource', 'clear', correction.resource];
    case 'end-maintenance':
      return ['resource', 'meta', correction.resource, 'maintenance=false'];
    case 'meta':
      return ['resource', 'meta', correction.resource, `${correction.name}=${correction.value}`];
    case 'cleanup':
      return ['resource', 'cleanup', correction.resource, ...(correction.node ? [`node=${correction.node}`] : [])];
    case 'move':
      return ['resource', 'move', correction.resource, correction.node];
    case 'move-promoted':
      return ['resource', 'move-with-constraint', correction.resource, correction.node, '--promoted'];
    case 'set-attribute':
      return ['node', 'attribute', correction.node, `${correction.name}=${correction.value}`];
    case 'end-standby':
      return ['node', 'unstandby', correction.node];
    case 'end-node-maintenance':
      return ['node', 'unmaintenance', correction.node];
    case 'delete-attribute':
      return ['node', 'attribute', correction.node, `${correction.name}=`];
    case 'start-nodes':
      return ['cluster', 'start', ...correction.nodes];
    case 'grant':
      return ['booth', 'ticket', 'grant', correction.ticket, ...boothOption('--name', correction.booth)];
  }
}

/** `pcs resource why` */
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
      import('../../../lib/scheduler/schedule.js'),
      import('../../../lib/why/explain.js'),
      import('../../../lib/why/text.js'),
    ]);
    const { output } = await (await context.cib()).call({ operation: 'query' });
    if (!output) throw new CommandLineError();
    const { root } = await upgradeConfigured(output);
    const isLive = (await context.cib()).backend === 'live';
    const cluster = schedule(root, { now: context.world.now().getTime(), explain: true });
    const [{ withIgnoredFailures }, { withOutputs }, { setupContext }] = await Promise.all([
      import('../../../lib/health/ignored-failures.js'),
      import('../../../lib/history/live/explanation-outputs.js'),
      import('../system/setup-context.js'),
    ]);
    const explanation = explain(cluster, id, node, { commandOf: pcsCommand, program: 'pcs', isLive });
    const setup = setupContext(context);
    const found = await withOutputs(setup, cluster, await withIgnoredFailures(setup, cluster, explanation));
    return { text: () => explanationText(found).trimEnd().split('\n'), json: () => found };
  },
};
