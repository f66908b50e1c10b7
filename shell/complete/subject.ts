import { type AgentName, agentName } from '../../cib/view/agent.js';
import { resourceView } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { type AgentMetadata, advised, type Parameter } from '../../lib/agents/metadata.js';
import { findAgent } from '../../lib/agents/read.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import { resolveAgent } from '../agents/names.js';
import type { Candidate } from '../grammar/expectation.js';
import type { Word } from '../grammar/words.js';
import type { Session } from '../session.js';

/** Completions from the metadata of the agent that a command refers to. */
export class Subject {
  constructor(
    private readonly metadata: AgentMetadata,
    /** Whether it is a fence agent, which also takes the common fencing parameters. */
    readonly fencing: boolean,
    /** Operation whose attributes are being typed, if any. */
    readonly operation: string | undefined,
  ) {}

  get parameters(): Candidate[] {
    const known = this.metadata.parameters.filter(({ deprecated }) => !deprecated);
    return known.map(({ name, required, advanced, short, long, default: initial }) => ({
      text: name,
      about: `${required ? '(required) ' : ''}${short}`,
      detail: [initial && `Default: ${initial}.`, long !== short && long].filter(Boolean).join(' '),
      ...(required ? { rank: 'required' } : advanced && { rank: 'rare' }),
    }));
  }

  supports(operation: string): boolean {
    return operation === 'monitor' || this.metadata.actions.some(({ name }) => name === operation);
  }

  /** A parameter's allowed values, or else its default. */
  valuesOf(name: string): Candidate[] {
    const parameter = this.metadata.parameters.find((each) => each.name === name);
    if (!parameter) return [];
    const values = parameter.values.length > 0 ? parameter.values : plainValues(parameter);
    return values.map((text) => (text === parameter.default ? { text, about: 'default' } : { text }));
  }

  /** The advised timeout or interval for the operation being typed. */
  advice(attribute: string): Candidate[] {
    if (this.operation === undefined) return [];
    const value = advised(this.metadata, this.operation, attribute);
    return value === undefined ? [] : [{ text: value, about: 'advised' }];
  }
}

const plainValues = ({ type, default: initial }: Parameter): string[] =>
  type === 'boolean' ? ['true', 'false'] : initial === undefined || /\s/.test(initial) ? [] : [initial];

/** The agent that a command refers to; undefined if there is none, or it is not installed. */
export async function subjectOf(
  session: Session,
  workspace: Workspace | undefined,
  words: readonly Word[],
): Promise<Subject | undefined> {
  const agent = agentOf(session, workspace, words);
  const metadata = agent && (await findAgent(agent, session.env));
  return metadata && new Subject(metadata, agent.standard === 'stonith', currentOperation(words));
}

function agentOf(session: Session, workspace: Workspace | undefined, words: readonly Word[]): AgentName | undefined {
  const [command, id, agent] = words.map(({ text }) => text);
  if (command === 'validate') return id === undefined ? undefined : resolveAgent(id, session.env);
  if (command === 'primitive' || command === 'rsc_template') {
    if (agent === undefined) return undefined;
    return agent.startsWith('@') ? configuredAgent(workspace, agent.slice(1)) : resolveAgent(agent, session.env);
  }
  // Commands on a resource that is configured: its id comes first.
  return id === undefined ? undefined : configuredAgent(workspace, id);
}

function configuredAgent(workspace: Workspace | undefined, id: string): AgentName | undefined {
  const element: Element | undefined = workspace?.findResource(id)?.element;
  const agent = element && ['primitive', 'template'].includes(element.name) ? resourceView(element).agent : undefined;
  return agent && agentName(agent.standard, agent.provider, agent.type);
}

/** The operation named by the last `op`, unless an attribute list has started since. */
function currentOperation(words: readonly Word[]): string | undefined {
  const texts = words.map(({ text }) => text);
  const at = texts.lastIndexOf('op');
  if (at < 0) return undefined;
  const rest = texts.slice(at + 2);
  return rest.some((text) => ['params', 'meta', 'utilization'].includes(text)) ? undefined : texts[at + 1];
}
