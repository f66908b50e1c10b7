import type { Element } from '../../cib/xml/element.js';
import { parseAgentXml } from '../../lib/agents/metadata-xml.js';
import type { Loaders, PartialScript } from './assemble.js';
import type { Parameter, RawAction, Step } from './model.js';
import { isYesValue, records, type Source, textIn } from './source.js';
import { override } from './steps.js';

/**
 * Includes a resource agent as a step with the agent's parameters, which expands to a primitive.
 * @returns the name of the include, and the action that creates the primitive
 */
export async function includeAgent(
  draft: PartialScript,
  include: Source,
  loaders: Loaders,
): Promise<[string, RawAction]> {
  const agent = textIn(include, 'agent');
  const metadata = parseAgentXml(await loaders.agent(agent));
  const name = textIn(include, 'name') || metadata.get('name') || (agent.split(':').at(-1) as string);
  const step = stepNamed(draft.steps, name);
  step.longdesc = textIn(include, 'longdesc') || textOf(metadata, 'longdesc');
  step.shortdesc = (textIn(include, 'shortdesc') || textOf(metadata, 'shortdesc')).trim();
  step.required = isYesValue(include['required'] ?? true);
  step.parameters.push(
    newParameter('id', { shortdesc: 'Identifier for the cluster resource', required: true, unique: true }),
  );
  for (const element of metadata.child('parameters')?.elements('parameter') ?? []) describe(step, element);
  for (const overrides of records(include['parameters'])) {
    const parameter = parameterNamed(step, textIn(overrides, 'name'));
    parameter.advanced = false;
    override(parameter, overrides, draft.scope);
  }
  hoistOrScope(draft, step, agent, textIn(include, 'ops'));
  const id = step.name === undefined ? 'id' : `${name}:id`;
  return [name, { cib: step.expansion, ...(!step.required && { optionalId: `{{${id}}}` }) }];
}

function stepNamed(steps: Step[], name: string): Step {
  const found = steps.find((step) => step.name === name);
  if (found) return found;
  const has = new Set(['parameters'] as const);
  const step: Step = { name, shortdesc: '', longdesc: '', required: true, parameters: [], steps: [], has };
  steps.push(step);
  return step;
}

function parameterNamed(step: Step, name: string): Parameter {
  const found = step.parameters.find((parameter) => parameter.name === name);
  if (found) return found;
  const parameter = newParameter(name, {});
  step.parameters.push(parameter);
  return parameter;
}

const newParameter = (name: string, given: Partial<Parameter>): Parameter => ({
  name,
  shortdesc: '',
  longdesc: '',
  required: false,
  unique: false,
  type: name === 'id' ? 'resource' : '',
  ...given,
});

/** Adds a parameter from the agent's metadata. Optional parameters are marked as advanced. */
function describe(step: Step, element: Element): void {
  const parameter = parameterNamed(step, element.get('name') ?? '');
  parameter.required = isYesValue(element.get('required') ?? false);
  parameter.unique = isYesValue(element.get('unique') ?? false);
  parameter.advanced = !parameter.required;
  parameter.isFromAgent = true;
  parameter.longdesc = textOf(element, 'longdesc');
  parameter.shortdesc = textOf(element, 'shortdesc').trim();
  const content = element.child('content');
  const type = content?.get('type');
  const example = content?.get('default');
  if (type !== undefined) parameter.type = type;
  if (example !== undefined) parameter.example = example;
  const options = content?.elements('option') ?? [];
  if (options.length > 0) parameter.values = options.map((option) => option.get('value'));
}

const textOf = (element: Element, name: string): string => element.child(name)?.text ?? '';

/**
 * A step named after its script becomes the unnamed step, so that its parameters need no prefix, unless they conflict
 * with those of an existing unnamed step.
 */
function hoistOrScope(draft: PartialScript, step: Step, agent: string, operations: string): void {
  const base = draft.steps.find(({ name }) => name === undefined);
  const taken = new Set(base?.parameters.map(({ name }) => name));
  const hoisted =
    step.name === draft.name &&
    (!base || (taken.size > 0 && !step.parameters.some((parameter) => taken.has(parameter.name))));
  const prefix = hoisted ? '' : `${step.name}:`;
  const lines = operations.split('\n').flatMap((line) => line.trim() || []);
  const parameters = step.parameters
    .filter(({ name }) => name !== 'id')
    .map(({ name }) => {
      const path = `${prefix}${name}`;
      return `{{#${path}}}${name}="{{${path}}}"{{/${path}}}`;
    });
  const head = `primitive {{${prefix}id}} ${agent}`;
  step.expansion = { template: [head, ...parameters, ...lines].join('\n\t'), scope: draft.scope, isCib: true };
  if (!hoisted) return;
  delete step.name;
  if (!base) return;
  step.parameters = [...base.parameters, ...step.parameters];
  draft.steps = draft.steps.filter((one) => one !== base);
}
