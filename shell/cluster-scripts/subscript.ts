import { CibError } from '../../cib/result/error.js';
import type { Draft, Parts } from './assemble.js';
import type { RawAction, Step } from './model.js';
import { isYesValue, records, type Source, textIn } from './source.js';
import { override } from './steps.js';

/**
 * Includes another script as a step that contains its steps.
 * @returns the name of the include, and the action that runs the script
 */
export async function includeScript(draft: Draft, include: Source, parts: Parts): Promise<[string, RawAction]> {
  const script = await parts.script(textIn(include, 'script'));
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
  for (const wanted of records(include['parameters'])) {
    if ('step' in wanted && !('name' in wanted)) {
      const inner = stepNamed(name, step.steps, textIn(wanted, 'step'));
      for (const parameter of records(wanted['parameters'])) change(inner, parameter, name, draft);
    } else change(stepNamed(name, step.steps, ''), wanted, name, draft);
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

function change(step: Step, wanted: Source, script: string, { scope }: Draft): void {
  const name = textIn(wanted, 'name');
  const parameter = step.parameters.find((one) => one.name === name);
  if (!parameter) throw new CibError('EINVAL', `Referenced parameter '${name}' not found in '${script}'`);
  override(parameter, wanted, scope);
}
