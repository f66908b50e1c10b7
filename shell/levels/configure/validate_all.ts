import type { Primitive } from '../../../cib/cluster/model/resource.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import { agentName, agentText } from '../../../cib/view/agent.js';
import { agentCall } from '../../../lib/agents/call.js';
import { agentFile } from '../../../lib/agents/list.js';
import { declaresAction } from '../../../lib/agents/read.js';
import { isLabCopy } from '../../../lib/os/lab.js';
import { asMessages, runOn, stagedPrimitives } from '../../agents/run.js';
import { word } from '../../grammar/argument.js';
import { fromSources } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { nodeName } from '../node/names.js';
import { onlyResource } from '../selector.js';

export const VALIDATE_ALL = command({
  name: 'validate-all',
  aliases: ['validate_all'],
  summary: 'Validate the parameters of a resource with its agent',
  help:
    'Runs the validate-all action on this host with the staged parameters. Requires an OCF agent that supports the ' +
    'action.',
  examples: ['validate-all vip'],
  effect: 'local',
  grammar: word(fromSources('<primitive>', (sources) => sources.ids('primitive'))),
  skill: 'administrator',
  async run(name, session) {
    const workspace = await session.workspace();
    const id = onlyResource(workspace, name);
    const found = workspace.findResource(id);
    if (!found) throw new CibError('ENXIO', `Not found: ${id}`);
    if (found.kind.name !== 'primitive') throw new CibError('EINVAL', `Not a primitive: ${id}`);
    const [primitive] = await stagedPrimitives(session, [id]);
    if (isLabCopy(session.env)) return remarks(`${id}: a stand-in accepts any parameters`);
    const call = agentCall(primitive as Primitive, await nodeName(session), 'validate-all');
    const agent = agentName(call.agent.standard, call.agent.provider, call.agent.type);
    const isDeclared =
      agent.standard === 'ocf' && (await declaresAction(agent, session.env, 'validate-all').catch(ignoreCibError));
    const file = agentFile(agent, session.env);
    if (!file || !isDeclared) {
      throw new CibError('ENOTSUP', `${id}: Cannot run validate-all for agent: ${agentText(agent)}`);
    }
    return asMessages(await runOn(session, call));
  },
});
