import { CibError } from '../../cib/result/error.js';
import type { Loaders, PartialScript } from './assemble.js';
import type { RawAction, Step } from './model.js';
import { isYesValue, records, type Source, textIn } from './source.js';
import { override } from './steps.js';

/**
 * Includes another script as a step that contains its steps.
 * @returns the name of the include, and the action that runs the script
 */
export async function includeScript(
  draft: PartialScript,
  include: Source,
  loaders: Loaders,
): Promise<[string, RawAction]> {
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
