import { CibError } from '../../../cib/result/error.js';
import { CLIENT, type LabKind, MAX_NODES } from '../../../lib/lab/layout.js';
import { mapGrammar, nothing } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { type OptionTable, withOptions } from '../../grammar/options.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { chosenLab, openLab } from './open.js';

/** Long enough for a heavily loaded host. */
const IDLE_TIMEOUT_MS = 60_000;

const UP_OPTIONS = {
  from: {
    flags: ['--from'],
    value: 'FILE',
    nonEmpty: true,
    summary: 'copy the cluster of a snapshot, a CIB or a file in crm syntax',
  },
  netns: { flags: ['--netns'], summary: 'run each node in its own network namespace (needs root)' },
  engine: {
    flags: ['--engine'],
    value: 'ENGINE',
    choices: ['embedded', 'corosync'],
    summary: 'membership engine: the built-in one, or the installed Corosync with --netns',
  },
} as const satisfies OptionTable;

const DOWN_OPTIONS = {
  delete: { flags: ['--delete'], summary: 'also delete the lab files' },
} as const satisfies OptionTable;

/** If the node count or lab kind is omitted, an existing lab keeps its current setting. */
const UP_ARGUMENTS = mapGrammar(withOptions(UP_OPTIONS, free('<number of nodes>')), ({ options, words }) => {
  const [count, ...more] = words;
  const isCount = count === undefined || (/^\d+$/.test(count) && Number(count) > 0 && Number(count) <= MAX_NODES);
  if (!isCount || more.length > 0)
    throw new CibError('EINVAL', `a lab has 1 to ${MAX_NODES} nodes, not ${words.join(' ')}`);
  const engine = (options.engine ?? 'embedded') as LabKind['engine'];
  const isGiven = options.netns || options.engine !== undefined;
  const kind = isGiven ? { netns: options.netns || engine === 'corosync', engine } : undefined;
  if (options.from !== undefined && (isGiven || count !== undefined))
    throw new CibError('EINVAL', '--from cannot be combined with a number of nodes, --netns or --engine');
  return { from: options.from, count: count === undefined ? undefined : Number(count), kind };
});

export const UP = command({
  name: 'up',
  summary: 'Start all nodes of a lab',
  help: `A new lab has three nodes by default. An existing lab restarts with its saved state, and grows if more nodes are requested; \`down --delete\` removes it.

With \`--netns\`, real resource agents work as on separate hosts: each node has its own addresses, processes, /run, /etc and /var. \`sh ${CLIENT}\` opens an extra host from which to test the services.

With \`--from\`, a new lab gets the nodes, votes, configuration and placement of another cluster. Stand-ins replace all agents, fence devices and alerts, so nothing that the file names is run or contacted. See \`fail\` and \`actions\`.`,
  examples: ['up', 'up 5', 'up 3 --netns', 'up --engine corosync', 'up --from cluster.xml'],
  effect: 'operates',
  grammar: UP_ARGUMENTS,
  async run({ count, kind, from }, session) {
    const lab = chosenLab(session);
    const nodes =
      from === undefined
        ? await lab.up(count, kind)
        : await (await import('./copy.js')).copyFromFile(session, lab, from);
    if (from === undefined) await lab.waitForIdle(IDLE_TIMEOUT_MS);
    const isLarger = count !== undefined && nodes.length > count;
    return remarks(
      `${nodes.join(', ')}: online, cluster is idle`,
      ...(isLarger ? [`The lab already has ${nodes.length} nodes; to start over: crm lab down --delete`] : []),
      `Open a shell on a node: crm lab sh ${nodes[0]}`,
    );
  },
});

export const ADD = command({
  name: 'add',
  summary: 'Add a node to the lab, and start it',
  effect: 'operates',
  grammar: nothing,
  async run(_, session) {
    const lab = openLab(session);
    const nodes = await lab.up(lab.nodes.length + 1);
    await lab.waitForIdle(IDLE_TIMEOUT_MS);
    return remarks(`${nodes.at(-1)} has been added`);
  },
});

export const DOWN = command({
  name: 'down',
  summary: 'Power off all lab nodes and keep their files',
  help: `The next \`up\` starts them again, with the same configuration. For a clean shutdown, first run \`crm cluster stop --all\` on a node.`,
  examples: ['down', 'down --delete'],
  effect: 'operates',
  grammar: withOptions(DOWN_OPTIONS),
  run({ options }, session) {
    const lab = openLab(session);
    lab.down();
    if (options.delete) lab.layout.remove();
    return remarks(options.delete ? 'The lab is deleted' : 'The lab is down');
  },
});
