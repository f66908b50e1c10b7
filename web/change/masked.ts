/** Keeps the secrets of a request's commands out of its review and its errors. */
import { CibError } from '../../cib/result/error.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { InputMask } from '../../shell/input-mask.js';
import type { ChangeRequest, Plan } from './request.js';

function maskOf(request: ChangeRequest): (text: string) => string {
  const names = configuredSecrets();
  const mask = new InputMask(() => names);
  if (request.kind === 'commands') for (const line of request.lines) mask.add(line);
  return (text) => mask.hide(text);
}

export function maskedPlan(plan: Plan, request: ChangeRequest): Plan {
  const hide = maskOf(request);
  const { commands, remarks, problem, errors, warnings } = plan;
  return {
    ...plan,
    commands: commands.map(hide),
    remarks: remarks.map(hide),
    ...(problem && { problem: hide(problem) }),
    ...(errors && { errors: errors.map(hide) }),
    ...(warnings && { warnings: warnings.map(hide) }),
  };
}

export function maskedError(error: unknown, request: ChangeRequest): unknown {
  if (!(error instanceof CibError)) return error;
  const hide = maskOf(request);
  return new CibError(error.code, hide(error.message), error.place, error.details.map(hide));
}
