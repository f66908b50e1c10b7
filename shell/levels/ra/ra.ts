import { CLUSTER_OPTIONS } from '../../../cib/options/cluster.js';
import { DAEMON_OPTIONS } from '../../../cib/options/daemons.js';
import { FENCING_PARAMETERS } from '../../../cib/options/fencing.js';
import { CibError } from '../../../cib/result/error.js';
import { agentName, agentText } from '../../../cib/view/agent.js';
import { providers, providersOf, standards, types } from '../../../lib/agents/list.js';
import { list, object, text } from '../../../lib/shape/shape.js';
import { AGENT_OUTPUT, type AgentDescription, agentDescription, describeAgent } from '../../agents/describe.js';
import { resolveAgent } from '../../agents/names.js';
import { many, nothing, optional, sequence, word } from '../../grammar/argument.js';
import { type Expectation, fromSources } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { linesText } from '../../result.js';
import type { Session } from '../../session.js';
import { agentsText } from '../../transcript.js';
import { level } from '../define.js';

const AGENT: Expectation = {
  title: '[<class>:[<provider>:]]<type>',
  complete: (sources, partial) => sources.agents(partial).map((text) => ({ text, open: text.endsWith(':') })),
};

const CLASS = fromSources('<class>', ({ session }) => standards(session.env));
const TYPE = fromSources('<type>', ({ session }) => types('ocf', undefined, session.env));
const PARAMETER: Expectation = {
  title: '<param>=<value>',
  complete: (sources) =>
    sources.attributes('instance_attributes').map((one) => ({ ...one, text: `${one.text}=`, open: true })),
};

const CLASSES = command({
  name: 'classes',
  summary: 'List the classes of resource agents on this host',
  effect: 'reads',
  grammar: nothing,
  run: (_, session) => ({ value: { classes: standards(session.env).sort(), providers: providers(session.env) } }),
  output: object({ classes: list('class', text()), providers: list('provider', text(), 'OCF providers') }),
  render: {
    text: ({ classes, providers: known }) =>
      linesText(classes.map((name) => (name === 'ocf' ? `ocf / ${known.join(' ')}` : name))),
  },
});

const PROVIDERS = command({
  name: 'providers',
  summary: 'List the providers of an agent',
  examples: ['providers IPaddr2'],
  effect: 'reads',
  grammar: sequence({ type: word(TYPE), standard: optional(word(CLASS)) }),
  skill: 'administrator',
  run({ type, standard = 'ocf' }, session) {
    if (standard !== 'ocf') throw new CibError('EINVAL', `no providers for class ${standard}`);
    return { value: providersOf(type, session.env) };
  },
  output: list('provider', text()),
  render: { text: (providers: readonly string[]) => `${providers.join(' ')}\n` },
});

const WIDTH = 80;

/** Lay out names row by row, in as many equal-width columns as fit on a line. */
function columns(list: readonly string[]): string {
  const width = Math.max(0, ...list.map((name) => name.length)) + 2;
  const count = Math.max(1, Math.floor(WIDTH / width));
  let text = '';
  for (let at = 0; at < list.length; at += count) {
    const row = list.slice(at, at + count).map((name) => name.padEnd(width));
    text += `${row.join('').trimEnd()}\n`;
  }
  return text;
}

const LIST = command({
  name: 'list',
  summary: 'List the agents of a class',
  help: 'For class ocf, optionally specify a provider.',
  examples: ['list ocf', 'list ocf pacemaker', 'list systemd'],
  effect: 'reads',
  grammar: sequence({
    standard: word(CLASS),
    provider: optional(word(fromSources('<provider>', ({ session }) => providers(session.env)))),
  }),
  skill: 'administrator',
  run({ standard, provider }, session) {
    if (!standards(session.env).includes(standard)) throw new CibError('ENXIO', `class ${standard} does not exist`);
    if (provider !== undefined && !(standard === 'ocf' && providers(session.env).includes(provider))) {
      throw new CibError('ENXIO', `there is no provider ${provider} for class ${standard}`);
    }
    return { value: [...new Set(types(standard, provider, session.env))] };
  },
  output: list('agent', text()),
  render: {
    text: (agents: readonly string[], session) => agentsText(session, agents, columns),
  },
});

/** Lists of options that `info` describes like agents. */
const BUILT_IN = ['cluster', ...Object.keys(DAEMON_OPTIONS)];

const DESCRIBED: Expectation = {
  ...AGENT,
  complete: (sources, partial) => [
    ...(AGENT.complete?.(sources, partial) ?? []),
    ...BUILT_IN.map((text) => ({ text })),
  ],
};

const INFO = command({
  name: 'info',
  aliases: ['meta'],
  summary: 'Describe an agent: its parameters and operations',
  help: 'Shows the metadata of the agent. `cluster` describes the cluster properties, and `pacemaker-fenced` the parameters of every fence device. `pacemaker-based`, `pacemaker-controld` and `pacemaker-schedulerd` describe the properties that each daemon reads.',
  examples: ['info IPaddr2', 'info ocf:pacemaker:Dummy', 'info systemd:nginx', 'info stonith:fence_ipmilan'],
  effect: 'reads',
  grammar: { ...many(word(DESCRIBED), 1), usage: '[<class>:[<provider>:]]<type>' },
  skill: 'administrator',
  output: AGENT_OUTPUT,
  render: { text: agentDescription },
  run: async (words, session) => ({ value: await describe(words, session) }),
});

async function describe(
  [first = '', standard, provider]: readonly string[],
  session: Session,
): Promise<AgentDescription> {
  if (BUILT_IN.includes(first)) {
    const { short = '', long = '', options } = DAEMON_OPTIONS[first]?.() ?? { options: CLUSTER_OPTIONS.options };
    return describeAgent(first, { name: '', version: '', short, long, parameters: [], actions: [] }, options);
  }
  // The legacy argument order: type, class, provider.
  const agent = standard === undefined ? resolveAgent(first, session.env) : agentName(standard, provider, first);
  if (!agent) throw new CibError('EINVAL', 'Expected [<class>:[<provider>:]]<type>');
  const { readAgent } = await import('../../../lib/agents/read.js');
  try {
    const common = agent.standard === 'stonith' ? FENCING_PARAMETERS.options : [];
    return describeAgent(agentText(agent), await readAgent(agent, session.env), common);
  } catch (error) {
    if (!(error instanceof CibError) || error.code !== 'ENOENT') throw error;
    throw new CibError('ENOENT', `${agentText(agent)}: got no meta-data, does this RA exist?`);
  }
}

const VALIDATE_TIMEOUT_MS = 60_000;

const VALIDATE = command({
  name: 'validate',
  summary: 'Validate parameters with an agent',
  help: 'Runs the validate-all action of an OCF agent on this host.',
  examples: ['validate ocf:heartbeat:IPaddr2 ip=10.0.0.1'],
  effect: 'local',
  grammar: sequence({ agent: word(AGENT), parameters: many(word(PARAMETER)) }),
  skill: 'administrator',
  async run({ agent: text, parameters }, session) {
    const agent = resolveAgent(text, session.env);
    if (agent?.standard !== 'ocf') throw new CibError('EINVAL', 'Only OCF agents are supported by this command');
    const [{ readAgent }, { asMessages, runOn }] = await Promise.all([
      import('../../../lib/agents/read.js'),
      import('../../agents/run.js'),
    ]);
    const { actions } = await readAgent(agent, session.env);
    if (!actions.some(({ name }) => name === 'validate-all')) {
      throw new CibError('ENOTSUP', 'validate-all action not supported by agent');
    }
    const pairs = parameters.map((pair): [string, string] => {
      const at = pair.indexOf('=');
      if (at < 1) throw new CibError('EINVAL', `Expected <param>=<value>, got '${pair}'`);
      return [pair.slice(0, at), pair.slice(at + 1)];
    });
    const call = { agent, action: 'validate-all', instance: agent.type, timeoutMs: VALIDATE_TIMEOUT_MS };
    return asMessages(await runOn(session, { ...call, parameters: new Map(pairs) }));
  },
});

export const RA = level({
  name: 'ra',
  summary: 'Resource agents and their metadata',
  help: 'Lists and describes the installed agents. Their metadata is cached until the agent changes.',
  entries: [CLASSES, LIST, PROVIDERS, INFO, VALIDATE],
});
