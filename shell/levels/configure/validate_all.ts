import { CibError } from '../../../cib/result/error.js';
import { agentText } from '../../../cib/view/agent.js';
import { agentFile } from '../../../lib/agents/list.js';
import { runAgent } from '../../../lib/agents/run.js';
import { agentOf, metadataOf } from '../../../lib/editing/checks/agents.js';
import { isLabCopy } from '../../../lib/os/lab.js';
import { definitionOn } from '../../agents/definition.js';
import { agentParameters } from '../../agents/direct-run.js';
import { word } from '../../grammar/argument.js';
import { fromSources } from '../../grammar/expectation.js';
import { command, type Message } from '../../level.js';

/** The prefixes of agents' log lines. */
const LEVELS: Readonly<Record<string, Message['level']>> = { ERROR: 'error', WARNING: 'warning', INFO: 'info' };

export const VALIDATE_ALL = command({
  name: 'validate-all',
  edits: () => false,
  aliases: ['validate_all'],
  summary: 'Validate the parameters of a resource with its agent',
  help:
    'Runs the validate-all action on this host with the staged parameters. Requires an OCF agent that supports the ' +
    'action.',
  examples: ['validate-all vip'],
  grammar: word(fromSources('<primitive>', (sources) => sources.ids('primitive'))),
  skill: 'administrator',
  async run(id, session) {
    const workspace = await session.workspace();
    const found = workspace.findResource(id);
    if (!found) throw new CibError('ENXIO', `Not found: ${id}`);
    if (found.kind.name !== 'primitive') throw new CibError('EINVAL', `Not a primitive: ${id}`);
    const resource = await definitionOn(session, found.element, session.host, 'validate-all');
    if (isLabCopy(session.env)) return { messages: parseLogLine(`${id}: a stand-in accepts any parameters`) };
    const agent = agentOf(resource);
    const metadata = agent.standard === 'ocf' ? await metadataOf(agent, session.env) : undefined;
    const file = agentFile(agent, session.env);
    if (!file || !metadata?.actions.some(({ name }) => name === 'validate-all')) {
      throw new CibError('ENOTSUP', `${id}: Cannot run validate-all for agent: ${agentText(agent)}`);
    }
    const parameters = agentParameters(resource, 'validate-all');
    const { status, lines } = await runAgent(agent, 'validate-all', parameters, session.env, { instance: id });
    return { messages: lines.flatMap(parseLogLine), failed: status !== 0 };
  },
});

function parseLogLine(line: string): Message[] {
  if (line.trim() === '') return [];
  const [, mark = '', text] = /^(ERROR|WARNING|INFO|DEBUG): (.*)$/.exec(line) ?? [];
  return [{ level: LEVELS[mark] ?? 'info', text: text ?? line }];
}
