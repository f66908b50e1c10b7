import { configuredSecrets } from '../lib/command/crm-conf.js';
import type { Mask } from '../lib/command/mask.js';
import { InputMask } from '../shell/input-mask.js';
import type { ChangeRequest } from './change/request.js';

/** The mask for the answer to one request. It lacks the values of `cibsecret`, which a user could otherwise probe. */
export function maskOf(request?: ChangeRequest): Mask {
  const names = configuredSecrets();
  const mask = new InputMask(() => names);
  if (request && 'lines' in request) for (const line of request.lines) mask.add(line);
  return mask;
}
