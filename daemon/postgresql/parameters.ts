/** Reads the settings from an action's environment. */
import { existsSync } from 'node:fs';
import { hostname } from 'node:os';
import { withoutInstance } from '../../cib/cluster/find.js';
import { isTrue } from '../../cib/options/boolean.js';
import type { Environment } from '../../lib/os/environment.js';
import type { Policy } from './core/view.js';
import { findLayout, ledgerOf } from './layout.js';
import { recordedDirectory, takenDirectories } from './residence.js';
import type { ServerParameters, Settings } from './run-files.js';

export const parameter = (env: Environment, name: string): string | undefined => env[`OCF_RESKEY_${name}`] || undefined;

export const resourceOf = (env: Environment): string => withoutInstance(env['OCF_RESOURCE_INSTANCE'] ?? 'PostgreSQL');

export const nodeOf = (env: Environment): string => parameter(env, 'CRM_meta_on_node') ?? hostname();

export const policyOf = (env: Environment): Policy => ({
  initialPrimary: parameter(env, 'initial_primary'),
  waitsForStandby: !/^(?:false|no|off|n|0)$/i.test(parameter(env, 'wait_for_standby') ?? ''),
  excluded: parameter(env, 'excluded_nodes')?.split(/[\s,]+/) ?? [],
});

export const serverParametersOf = (env: Environment): ServerParameters => ({
  settings: parameter(env, 'settings'),
  access: parameter(env, 'pg_hba'),
});

/** @throws CibError if there is no installation, or several */
export function settingsOf(env: Environment): Settings {
  const given = (name: string): string | undefined => parameter(env, name);
  const recorded = recordedDirectory(env, resourceOf(env));
  const kept =
    recorded !== undefined && existsSync(ledgerOf({ datadir: recorded })) && existsSync(recorded)
      ? recorded
      : undefined;
  const paths = { datadir: given('datadir') ?? kept, bindir: given('bindir'), config: given('config') };
  const taken = takenDirectories(env, resourceOf(env));
  return {
    resource: resourceOf(env),
    node: nodeOf(env),
    host: given('host') ?? nodeOf(env),
    user: given('user') ?? 'postgres',
    layout: findLayout(paths, '/', (datadir) => taken.has(datadir)),
    wasFounded: recorded !== undefined,
    policy: policyOf(env),
  };
}

/** Why the parameters are invalid on every node. */
export function parameterProblem(env: Environment): string | undefined {
  const password = parameter(env, 'password');
  if (password === undefined) return 'The parameter password is required';
  // Other characters would need SASLprep.
  if (!/^[ -~]+$/.test(password)) return 'Invalid password: expected printable ASCII characters';
  const path = ['datadir', 'bindir', 'config'].find((name) => parameter(env, name)?.startsWith('/') === false);
  if (path) return `Invalid ${path} '${parameter(env, path)}': expected an absolute path`;
  if (Number(parameter(env, 'CRM_meta_promoted_max') ?? 1) > 1) return 'Invalid promoted-max: expected 1';
  return isTrue(parameter(env, 'CRM_meta_globally_unique')) ? 'Invalid globally-unique: expected false' : undefined;
}
