/** `--override CODE`. Every front end hands its codes to the gate in `CIB_override`, which programs may also set. */
import { type OptionSpec, value } from '../os/arguments/option.js';
import type { Environment } from '../os/environment.js';

export const OVERRIDE_HELP =
  'Accept the finding with this code, which a refusal names; several are separated by commas';

export const overrideOption = (group?: string): OptionSpec => value('CODE', OVERRIDE_HELP, group ? { group } : {});

export const overridesIn = (env: Environment): string[] => env['CIB_override']?.match(/[^\s,]+/g) ?? [];

/** The override that is no finding. */
export const NO_QUORUM = 'no-quorum';

/** @param isForced by a `--force` that the user has chosen, as opposed to one that the command requires */
export const mayLackQuorum = (isForced: boolean, env: Environment): boolean =>
  isForced || overridesIn(env).includes(NO_QUORUM);

export const withOverrides = (env: Environment, codes: readonly string[] = []): Environment =>
  codes.length === 0 ? env : { ...env, CIB_override: [...overridesIn(env), ...codes].join(',') };

/** The option that accepts these findings. */
export const overrideOf = (findings: readonly { readonly code: string }[]): string =>
  `--override ${[...new Set(findings.map(({ code }) => code))].join(',')}`;
