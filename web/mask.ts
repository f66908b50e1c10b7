import { configuredSecrets } from '../lib/command/crm-conf.js';
import type { Mask } from '../lib/command/mask.js';
import { shellLine } from '../lib/os/processes/shell-line.js';
import { InputMask } from '../shell/input-mask.js';
import type { ChangeRequest } from './change/request.js';

/** The mask for the answer to one request. It lacks the values of `cibsecret`, which a user could otherwise probe. */
export function maskOf(request?: ChangeRequest): Mask {
  const names = configuredSecrets();
  const mask = new InputMask(() => names);
  if (!request || !('lines' in request)) return mask;
  for (const line of request.lines) mask.add(line);
  for (const { name, value = '' } of request.values ?? []) mask.add(shellLine([`${name}=${value}`]));
  return mask;
}
