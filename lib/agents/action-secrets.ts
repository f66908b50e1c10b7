import { SECRET_NAMES, secretsOf } from '../../cib/options/secrets.js';
import type { ResourceAction } from '../clients/executor/executor.js';
import type { Environment } from '../os/environment.js';
import { lastRevealed, SECRET } from './secrets.js';

/**
 * The values to mask in an action's output. A reader could not do that: by then they may have been changed, and those
 * of `cibsecret` are not in the CIB.
 */
export const actionSecrets = (
  { resource, parameters }: Pick<ResourceAction, 'resource' | 'parameters'>,
  env: Environment,
): string[] =>
  Object.entries(parameters).flatMap(([name, configured]) => {
    const value = configured === SECRET ? (lastRevealed(resource, name, env) ?? '') : configured;
    const parts = secretsOf(name, value, SECRET_NAMES).map(({ text }) => text);
    return configured === SECRET ? [value, ...parts] : parts;
  });
