import { SECRET, SECRETS_FAILURE } from '../../cib/options/secrets.js';
import { openLive } from '../clients/cib/live.js';
import { reconnecting } from '../clients/retry.js';
import type { Environment } from '../os/environment.js';
import type { Clock } from '../os/time/clock.js';
import type { Execution } from './execute.js';
import { SecretFiles } from './secret-files.js';
import { SecretSource, type SecretValues } from './secret-source.js';

/** The source of a daemon that runs agents. */
export function hostSecrets(env: Environment, program: string, clock: Clock): SecretSource {
  const files = SecretFiles.of(env);
  const isRemote = program === 'pacemaker-remoted';
  const hasCluster = isRemote || env['METRONOME_RUN'] !== undefined;
  const connect = hasCluster ? reconnecting(() => openLive(env, program, { command: program }), clock) : undefined;
  return new SecretSource({ clock, connect, isRemote, readFile: (resource, name) => files.read(resource, name).value });
}

/** The values in this node's files, for an agent that a command runs, also while the cluster is stopped. */
export function storedValues(values: ReadonlyMap<string, string>, resource: string, env: Environment): SecretValues {
  const files = SecretFiles.of(env);
  const names = [...values.keys()].filter((name) => values.get(name) === SECRET);
  return Object.fromEntries(
    names.flatMap((name) => {
      const { value } = files.read(resource, name);
      return value === undefined ? [] : [[name, value]];
    }),
  );
}

/**
 * Replaces the placeholders in `values` with their secrets. A stop is attempted even without them.
 * @returns the result to report instead of running the agent, if a secret is missing
 */
export function revealSecrets(
  values: Map<string, string>,
  action: string,
  secrets: SecretValues,
): Execution | undefined {
  for (const [name, value] of values) {
    if (value !== SECRET) continue;
    if (Object.hasOwn(secrets, name)) values.set(name, secrets[name] as string);
    else if (action !== 'stop') return SECRETS_FAILURE;
  }
  return undefined;
}
