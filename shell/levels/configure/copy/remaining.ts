/** Lists the values of a copy that must differ from the original's. */
import { mayBe, type ResourceView, resourceView } from '../../../../cib/view/view.js';
import { findAgent } from '../../../../lib/agents/read.js';
import { SECRET, storeAdvice } from '../../../../lib/agents/secrets.js';
import { type ConfiguredObject, objectAt, valuesOf } from '../../../../lib/editing/objects.js';
import type { Workspace } from '../../../../lib/editing/workspace.js';
import type { Session } from '../../../session.js';
import { pathOf } from '../paths/text.js';

/** Common agents do not declare these unique. */
const IDENTIFYING_PARAMETERS = ['ip', 'device', 'directory', 'datadir', 'pgdata', 'configfile', 'server'];
const BUNDLE_ATTRIBUTES = ['ip-range-start', 'control-port', 'port', 'range', 'source-dir'];

export async function remainingSteps(
  session: Session,
  workspace: Workspace,
  from: string,
  to: string,
): Promise<string[]> {
  const within = (id: string): ResourceView[] =>
    resourceView((workspace.find(id) as ConfiguredObject).element).within();
  const originals = within(from);
  const paths: string[] = [];
  const steps: string[] = [];
  for (const [at, copy] of within(to).entries()) {
    const { id, agent, parameters } = copy;
    const original = originals[at] as ResourceView;
    paths.push(...sharedEndpoints(workspace, original, copy));
    if (!agent) continue;
    if (!['ocf', 'stonith'].includes(agent.standard) && agent.type === original.agent?.type) paths.push(`${id}.@type`);
    const declared = (await findAgent(agent, session.env))?.parameters ?? [];
    const unique = declared.filter((each) => each.unique || each.uniqueGroup).map(({ name }) => name);
    for (const name of parameters.names()) {
      const isShared = (value?: string): boolean =>
        value !== undefined && mayBe(original.parameters.get(name), (other) => other === value);
      if (mayBe(parameters.get(name), (value) => value === SECRET))
        steps.push(`the secret ${name} of ${original.id} is not copied: ${storeAdvice(id, name)}`);
      else if ([...unique, ...IDENTIFYING_PARAMETERS].includes(name) && mayBe(parameters.get(name), isShared))
        paths.push(`${id}.params.${name}`);
    }
  }
  const advice = `use \`set\`, or append PATH=VALUE to \`copy ${from} ${to}\``;
  return paths.length > 0 ? [`${to} needs its own ${paths.join(', ')}: ${advice}`, ...steps] : steps;
}

/** The addresses, ports and directories of a bundle or a guest node. */
function sharedEndpoints(workspace: Workspace, original: ResourceView, copy: ResourceView): string[] {
  const names = copy.element.name === 'bundle' ? BUNDLE_ATTRIBUTES : ['remote-addr'];
  const endpoints = ({ element }: ResourceView) =>
    valuesOf(objectAt(element) as ConfiguredObject).filter(({ name }) => names.includes(name));
  const taken = endpoints(original);
  return endpoints(copy)
    .filter(({ name, value }) => taken.some((each) => each.name === name && each.value === value))
    .map((place) => pathOf(workspace, place));
}
