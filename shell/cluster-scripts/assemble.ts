import { CibError } from '../../cib/result/error.js';
import { includeAgent } from './agent_step.js';
import type { RawAction, Scope, Script, Step } from './model.js';
import { FORMAT, isYesValue, records, type Source, textIn } from './source.js';
import { override, stepsOf } from './steps.js';

/** Loaders for a script's includes. */
export interface Loaders {
  /**
   * An agent's metadata XML.
   * @throws CibError if there is none
   */
  agent(name: string): Promise<string>;
  /**
   * Another script.
   * @throws CibError if there is none
   */
  script(name: string): Promise<Script>;
}

/** A script whose includes are still being resolved. */
export interface PartialScript {
  readonly name: string;
  readonly scope: Scope;
  steps: Step[];
}

/**
 * Builds a script and resolves its includes.
 * @throws CibError `EINVAL`
 */
export async function assemble(
  name: string,
  source: Source,
  directory: string | undefined,
  loaders: Loaders,
): Promise<Script> {
  const { version } = source;
  if (String(version) !== String(FORMAT)) {
    throw new CibError('EINVAL', `Unsupported script version (expected ${FORMAT}, got ${version ?? 'None'})`);
  }
  const scope: Scope = { name };
  const draft: PartialScript = { name, scope, steps: stepsOf(source, scope) };
  const includes = new Map<string, RawAction>();
  for (const include of records(source['include'])) {
    if ('agent' in include) includes.set(...(await includeAgent(draft, include, loaders)));
    else if ('script' in include) includes.set(...(await includeScript(draft, include, loaders)));
    else throw new CibError('EINVAL', `Unknown include type: ${Object.keys(include).join(', ')}`);
  }
  const actions = records(source['actions']).map(({ include, ...action }) => {
    if (include === undefined) return action;
    const included = includes.get(String(include));
    if (included) return { ...action, ...included };
    throw new CibError(
      'EINVAL',
      `Script references '${include}', but only includes: ${[...includes.keys()].join(', ')}`,
    );
  });
  return {
    name,
    scope,
    directory,
    category: textIn(source, 'category') || 'Custom',
    shortdesc: takeDescription(source, draft.steps, 'shortdesc'),
    longdesc: takeDescription(source, draft.steps, 'longdesc'),
    steps: draft.steps,
    // By default, each include is an action.
    actions: 'actions' in source ? actions : [...includes.values()],
  };
}

/** A script without a description takes that of its first step. */
function takeDescription(source: Source, steps: readonly Step[], key: 'shortdesc' | 'longdesc'): string {
  const own = textIn(source, key);
  const [first] = steps;
  if (own !== '' || !first) return own;
  const text = first[key];
  first[key] = '';
  return text;
}

/**
 * Includes another script as a step that contains its steps.
 * @returns the name of the include, and the action that runs the script
 */
async function includeScript(draft: PartialScript, include: Source, loaders: Loaders): Promise<[string, RawAction]> {
  const script = await loaders.script(textIn(include, 'script'));
  const name = textIn(include, 'name') || script.name;
  const step: Step = {
    name,
    shortdesc: script.shortdesc,
    longdesc: script.longdesc,
    required: isYesValue(include['required'] ?? true),
    parameters: [],
    steps: script.steps.map(copy),
    script,
    has: new Set(['steps'] as const),
  };
  for (const overrides of records(include['parameters'])) {
    if ('step' in overrides && !('name' in overrides)) {
      const inner = stepNamed(name, step.steps, textIn(overrides, 'step'));
      for (const parameter of records(overrides['parameters'])) overrideParameter(inner, parameter, name, draft);
    } else overrideParameter(stepNamed(name, step.steps, ''), overrides, name, draft);
  }
  draft.steps.push(step);
  return [name, { include: name }];
}

/** Overrides apply to a copy, because other scripts may include the same one. */
const copy = (step: Step): Step => ({
  ...step,
  parameters: step.parameters.map((parameter) => ({ ...parameter })),
  steps: step.steps.map(copy),
});

function stepNamed(script: string, steps: readonly Step[], name: string): Step {
  const found =
    steps.find((step) => (step.name ?? '') === name) ?? (name === '' && steps.length === 1 ? steps[0] : undefined);
  if (found) return found;
  const problem =
    name === '' ? `Parameter '${script}' not found` : `Referenced step '${name}' not found in '${script}'`;
  throw new CibError('EINVAL', problem);
}

function overrideParameter(step: Step, overrides: Source, script: string, { scope }: PartialScript): void {
  const name = textIn(overrides, 'name');
  const parameter = step.parameters.find((one) => one.name === name);
  if (!parameter) throw new CibError('EINVAL', `Referenced parameter '${name}' not found in '${script}'`);
  override(parameter, overrides, scope);
}
