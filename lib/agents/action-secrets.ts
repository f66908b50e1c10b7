import { type Secret, SecretSearch } from '../../cib/options/secret-text.js';
import { SECRET, secretsOf } from '../../cib/options/secrets.js';
import type { ResourceAction } from '../clients/executor/executor.js';
import { configuredSecrets } from '../command/crm-conf.js';
import type { Environment } from '../os/environment.js';
import type { Operation } from './execute.js';
import type { SecretValues } from './secret-source.js';
import { secretValue } from './secret-values.js';

/**
 * The values to mask in an action's output. A reader could not do that: by then they may have been changed, and those
 * of `cibsecret` are not in the CIB.
 */
export function actionSecrets(
  { resource, parameters }: Pick<ResourceAction, 'resource' | 'parameters'>,
  env: Environment,
  revealed: SecretValues = {},
): Secret[] {
  const names = configuredSecrets(env);
  return Object.entries(parameters).flatMap(([label, configured]) => {
    if (configured !== SECRET) return secretsOf(label, configured, names);
    const text = revealed[label] ?? secretValue(resource, label, env);
    return [{ label, text }, ...secretsOf(label, text, names)];
  });
}

/** Masks the output of an agent that a command has run. In XML, only the known values are replaced. */
export function maskedRun<
  Run extends { readonly stdout?: string; readonly stderr?: string; readonly reason?: string | undefined },
>(
  run: Run,
  { instance, action, parameters }: Pick<Operation, 'instance' | 'action' | 'parameters'>,
  env: Environment,
): Run {
  if (action === 'meta-data' || action === 'metadata') return run;
  const given = { resource: instance, parameters: Object.fromEntries(parameters) };
  const search = new SecretSearch().addStored(actionSecrets(given, env));
  const texts = (['stdout', 'stderr', 'reason'] as const).flatMap((key) => {
    const text = run[key];
    if (text === undefined) return [];
    return [[key, text.trimStart().startsWith('<') ? search.everywhere(text) : search.inOutput(text)]];
  });
  return { ...run, ...Object.fromEntries(texts) };
}
