import { configuredSecrets } from '../../../lib/command/crm-conf.js';
import { shellLine } from '../../../lib/os/processes/shell-line.js';
import { boothOption, type Correction } from '../../../lib/services/explain/correction.js';
import type { Explanation } from '../../../lib/services/explain/explanation.js';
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
    'Explain why a resource runs where it does, or does not run: what triggered and what blocks it, the score of each node, and the ' +
    'smallest change that would alter the placement.',
  options: ['f'],
  formats: ['json'],
  async run([id, node, ...more], context) {
    if (id === undefined || more.length > 0) throw new CommandLineError();
    const [{ upgradeConfigured }, { schedule }, { answerWhy }, { explanationText }] = await Promise.all([
      import('../../../cib/upgrade/configured.js'),
      import('../../../lib/scheduler/schedule.js'),
      import('../../../lib/why/answer.js'),
      import('../../../lib/why/text.js'),
    ]);
    const { output } = await (await context.cib()).call({ operation: 'query' });
    if (!output) throw new CommandLineError();
    const { root } = await upgradeConfigured(output);
    const now = context.world.now().getTime();
    const cluster = schedule(root, { now, explain: true });
    const { setupContext } = await import('../system/setup-context.js');
    const question = {
      resources: [id],
      node,
      secret: configuredSecrets(context.env),
      commandOf: pcsCommand,
      program: 'pcs',
    } as const;
    const [found] = (await answerWhy(setupContext(context), cluster, question)) as [Explanation];
    return { text: () => explanationText(found, { now }).trimEnd().split('\n'), json: () => found };
  },
};
