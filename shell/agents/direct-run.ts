import { dirname } from 'node:path';
import { CibError } from '../../cib/result/error.js';
import { parseInterval } from '../../cib/time/interval.js';
import type { Element } from '../../cib/xml/element.js';
import { execute } from '../../lib/agents/execute.js';
import { ocfDirectory, unitName } from '../../lib/agents/list.js';
import { agentOf } from '../../lib/editing/checks/agents.js';
import { topmost } from '../../lib/editing/objects.js';
import type { Ran, Runner } from '../../lib/hosts/runner.js';
import { isLabCopy } from '../../lib/os/lab.js';
import type { Environment } from '../session.js';
import { DEFAULT_TIMEOUT } from './definition.js';

/** Runs a primitive's agent directly, on this or another node. */

/** The resource state that an exit status indicates. */
export type ResourceState = 'ok' | 'stopped' | 'promoted' | 'failed';

/** An agent class: the command line and stdin for an operation, and the meaning of its exit statuses. */
interface Standard {
  argv(resource: Element, action: string, env: Environment): readonly string[];
  input?(resource: Element, action: string): string;
  readonly states: Readonly<Record<number, ResourceState>>;
}

const OCF: Standard = {
  argv(resource, action, env) {
    const directory = ocfDirectory(env);
    const variables = {
      OCF_ROOT: dirname(directory),
      OCF_RA_VERSION_MAJOR: '1',
      OCF_RA_VERSION_MINOR: '1',
      OCF_RESOURCE_INSTANCE: resource.id ?? '',
      OCF_RESOURCE_TYPE: resource.get('type') ?? '',
      OCF_RESOURCE_PROVIDER: resource.get('provider') ?? '',
      ...Object.fromEntries(
        [...agentParameters(resource, action)].map(([name, value]) => [`OCF_RESKEY_${name}`, value]),
      ),
    };
    const file = `${directory}/${resource.get('provider')}/${resource.get('type')}`;
    return ['env', ...Object.entries(variables).map(([name, value]) => `${name}=${value}`), file, action];
  },
  states: { 0: 'ok', 7: 'stopped', 8: 'promoted' },
};

const asStatus = (action: string): string => (action === 'monitor' ? 'status' : action);
const INIT_STATES: Standard['states'] = { 0: 'ok', 3: 'stopped' };

const LSB: Standard = {
  argv: (resource, action) => [`/etc/init.d/${resource.get('type')}`, asStatus(action)],
  states: INIT_STATES,
};

const SYSTEMD: Standard = {
  argv: (resource, action) => ['systemctl', asStatus(action), unitName(resource.get('type') ?? '')],
  states: INIT_STATES,
};

/** A fence agent runs only for the duration of an operation, so it has no stopped state. */
const STONITH: Standard = {
  argv: (resource) => [resource.get('type') ?? ''],
  input: (resource, action) =>
    [...pairsOf(resource, 'instance_attributes'), ['action', action]]
      .map(([name, value]) => `${name}=${value}\n`)
      .join(''),
  states: { 0: 'ok' },
};

const STANDARDS: Readonly<Record<string, Standard>> = { ocf: OCF, lsb: LSB, systemd: SYSTEMD, stonith: STONITH };

/** Whether the resource's agent can be run directly. */
export const canRunDirectly = (resource: Element): boolean =>
  resource.name === 'primitive' && (resource.get('class') ?? '') in STANDARDS;

export interface DirectRun extends Ran {
  readonly state: ResourceState;
}

/** @throws CibError `ENOTSUP` unless `canRunDirectly` accepts the resource, or an error from the runner */
export async function runDirectly(
  runner: Runner,
  host: string | undefined,
  resource: Element,
  action: string,
  env: Environment,
): Promise<DirectRun> {
  const standard = STANDARDS[resource.get('class') ?? ''];
  if (!standard || !canRunDirectly(resource))
    throw new CibError('ENOTSUP', `Calling '${action}' for resource not supported`);
  if (isLabCopy(env)) {
    const parameters = agentParameters(resource, action);
    const operation = { action, parameters, instance: resource.id ?? '', timeoutMs: timeoutOf(resource) };
    if (standard === STONITH) return { status: 0, stdout: '', stderr: '', state: 'ok' };
    const onHost = { ...env, METRONOME_NODE: host ?? env['METRONOME_NODE'] };
    const { exit, reason = '' } = await execute(agentOf(resource), operation, onHost);
    return { status: exit, stdout: '', stderr: reason, state: OCF.states[exit] ?? 'failed' };
  }
  const ran = await runner.run(host, standard.argv(resource, action, env), standard.input?.(resource, action));
  return { ...ran, state: standard.states[ran.status] ?? 'failed' };
}

function pairsOf(resource: Element, set: string): [string, string][] {
  return [...resource.elements(set)].flatMap((element) =>
    [...element.elements('nvpair')].map((pair): [string, string] => [pair.get('name') ?? '', pair.get('value') ?? '']),
  );
}

/** An arbitrary non-zero interval: agents treat 0 as a probe. */
const MONITOR_INTERVAL_MS = 10_000;

/** In milliseconds. @param definition from `definitionOn` */
export const timeoutOf = (definition: Element): number =>
  parseInterval(definition.child('operations')?.child('op')?.get('timeout') ?? DEFAULT_TIMEOUT);

/**
 * The parameters of an OCF action, with the meta-attributes that agents rely on: timeout, interval and clone options.
 */
export function agentParameters(resource: Element, action: string): Map<string, string> {
  const meta = new Map([topmost(resource), resource].flatMap((owner) => pairsOf(owner, 'meta_attributes')));
  meta.set('timeout', String(timeoutOf(resource)));
  if (action === 'monitor') meta.set('interval', String(MONITOR_INTERVAL_MS));
  const parameters = new Map(pairsOf(resource, 'instance_attributes'));
  for (const [name, value] of meta) parameters.set(`CRM_meta_${name.replaceAll('-', '_')}`, value);
  return parameters;
}
