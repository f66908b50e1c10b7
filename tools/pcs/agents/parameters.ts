import { groupBy } from '../../../cib/order/lists.js';
import { agentText } from '../../../cib/view/agent.js';
import { configuredPrimitives, resourceView, settingsOf } from '../../../cib/view/view.js';
import { type Element, rootOf } from '../../../cib/xml/element.js';
import { snapshotAgents } from '../../../lib/agents/snapshot.js';
import { ON_BEHALF } from '../../../lib/pcsd/host.js';
import type { PcsContext } from '../cli/context.js';
import { deprecatedOption, missingOptions } from '../output/messages.js';
import { listed, plural, quoted } from '../output/text.js';
import { checkNames, checkNotEmpty, type Options } from '../validation/checks.js';
import { type Agent, isStonith } from './agent.js';
import { runValidateAll, SECRET, type Validation, validationText } from './validate.js';

/** Validates a resource's parameters against its agent's metadata and against other resources. */

const typeOf = (agent: Agent): string => (isStonith(agent.name) ? 'stonith' : 'resource');

/** Check the parameters of a resource that is not in the CIB yet. `validateWithAgent` also runs validate-all. */
export async function checkNewParameters(
  context: PcsContext,
  agent: Agent,
  given: Options,
  cib: Element,
  validateWithAgent = true,
): Promise<void> {
  const { reports } = context;
  const before = reports.count;
  for (const name of given.keys()) checkNotEmpty(reports, given, name);
  if (!agent.problem) {
    checkNames(reports, given, namesOf(agent), { type: typeOf(agent), forceable: true });
    checkRequiredParameters(context, agent, given, undefined);
    warnOfDeprecated(context, agent, given);
  }
  checkFencingAction(context, agent, given);
  if (agent.problem) return;
  checkUnique(context, agent, given, cib, undefined);
  if (validateWithAgent && reports.count === before) await selfValidation(context, agent, given);
}

/** Check changes to the parameters of a resource. An empty value removes the parameter. */
export async function checkChangedParameters(
  context: PcsContext,
  agent: Agent,
  changes: Options,
  resource: Element,
): Promise<void> {
  const { reports } = context;
  const before = reports.count;
  const { template } = resourceView(resource);
  const inherited = template ? settingsOf(template, 'instance_attributes').values() : [];
  const current = settingsOf(resource, 'instance_attributes').values();
  const final = new Map([...inherited, ...[...current, ...changes].filter(([name]) => changes.get(name) !== '')]);
  if (!agent.problem) {
    // Existing parameters were accepted earlier.
    const added = new Map([...changes].filter(([name]) => !current.has(name)));
    checkNames(reports, added, namesOf(agent), { type: typeOf(agent), forceable: true });
    warnOfDeprecated(context, agent, new Map([...changes].filter(([, value]) => value !== '')));
    checkRequiredParameters(context, agent, final, changes);
  }
  checkFencingAction(context, agent, changes);
  if (agent.problem) return;
  checkUnique(context, agent, changes, rootOf(resource), resource.id);
  if (reports.count > before || !canValidate(context, agent)) return;
  const original = await runValidateAll(context, agent, current);
  if (original.valid) return selfValidation(context, agent, final);
  if ([...current.values()].includes(SECRET)) {
    reports.warning(
      `Skipping agent self-validation: the agent rejects '${resource.id}' with dummy values in place of its secrets. To validate with the secrets, run 'crm configure validate-all ${resource.id}'`,
    );
    return;
  }
  reports.warning(
    original.valid === undefined
      ? `Invalid validation data from agent: ${original.reason}`
      : `The resource was misconfigured before the update, therefore agent self-validation will not be run for the updated configuration. Validation output of the original configuration:\n${validationText(original)}`,
  );
}

const namesOf = (agent: Agent): string[] => agent.parameters.map(({ name }) => name);

function warnOfDeprecated({ reports }: PcsContext, agent: Agent, given: Options): void {
  for (const { name, deprecated, replacedWith } of agent.parameters) {
    // `checkFencingAction` reports a fence agent's `action`.
    if (!deprecated || !given.has(name) || (isStonith(agent.name) && name === 'action')) continue;
    reports.warning(deprecatedOption(name, replacedWith, typeOf(agent)));
  }
}

function checkFencingAction({ reports }: PcsContext, agent: Agent, given: Options): void {
  if (!isStonith(agent.name) || !given.get('action')) return;
  reports.forceableError(deprecatedOption('action', ['pcmk_off_action', 'pcmk_reboot_action'], 'stonith'));
}

/**
 * Report missing required parameters. A deprecated parameter satisfies its replacement.
 * @param changes check only these parameters
 */
function checkRequiredParameters(
  { reports }: PcsContext,
  agent: Agent,
  given: Options,
  changes: Options | undefined,
): void {
  const missing: string[] = [];
  for (const { name, required, deprecated } of agent.parameters) {
    if (!required || deprecated) continue;
    const older = replacedBy(agent, name);
    const alternatives = [name, ...older];
    if (changes && changes.size > 0 && !alternatives.some((each) => changes.has(each))) continue;
    if (alternatives.some((each) => given.has(each))) continue;
    if (older.length === 0) missing.push(name);
    else {
      const all = [`'${name}'`, ...older.sort().map((each) => `'${each}' (deprecated)`)];
      const names = `${all.slice(0, -1).join(', ')} or ${all.at(-1)}`;
      reports.forceableError(`${typeOf(agent)} option ${names} has to be specified`);
    }
  }
  if (missing.length > 0) reports.forceableError(missingOptions(missing, typeOf(agent)));
}

/** The names of all parameters that `name` replaces, directly or indirectly. */
function replacedBy({ parameters }: Agent, name: string): string[] {
  const found = new Set([name]);
  for (const newer of found) {
    for (const parameter of parameters) if (parameter.replacedWith.includes(newer)) found.add(parameter.name);
  }
  return [...found].slice(1);
}

/** Report unique parameters, or groups of them, that have the same values in another resource. */
function checkUnique(
  { reports }: PcsContext,
  agent: Agent,
  given: Options,
  cib: Element,
  self: string | undefined,
): void {
  const groups = groupBy(agent.parameters, ({ uniqueGroup }) => uniqueGroup);
  const sameAgent = configuredPrimitives(cib).filter(
    (other) => other.id !== self && other.agent && agentText(other.agent) === agent.fullName,
  );
  for (const [group, parameters] of groups) {
    const names = parameters.map(({ name }) => name);
    const values = names.sort().map((name) => given.get(name) ?? '');
    if (values.every((value) => value === '')) continue;
    const conflicting = sameAgent.filter((other) =>
      names.every((name, at) => (other.parameters.usual(name) ?? '') === values[at]),
    );
    if (conflicting.length === 0) continue;
    const ids = listed(conflicting.map(({ id }) => id));
    reports.forceableError(
      names.length === 1
        ? `Value '${values[0]}' of option '${names[0]}' is not unique across '${agent.fullName}' resources. Following resources are configured with the same value of the instance attribute: ${ids}`
        : `Value ${quoted(values)} of ${plural(names, 'option')} ${quoted(names)} (group '${group}') is not unique across '${agent.fullName}' resources. Following resources are configured with the same values of the instance attributes: ${ids}`,
    );
  }
}

const canValidate = ({ env }: PcsContext, { name, actions }: Agent): boolean =>
  env[ON_BEHALF] === undefined &&
  !snapshotAgents(env) &&
  (name.standard === 'ocf' || isStonith(name)) &&
  actions.some((action) => action.name === 'validate-all');

/** Run the agent's validate-all. Its findings are warnings, unless --agent-validation is given. */
async function selfValidation(context: PcsContext, agent: Agent, given: Options): Promise<void> {
  if (!canValidate(context, agent)) return;
  const { reports } = context;
  const result: Validation = await runValidateAll(context, agent, given);
  if (result.valid && result.reason === '') return;
  const strict = context.has('agent-validation');
  if (!strict) {
    reports.warning(
      'Validating resource options using the resource agent itself is enabled by default and produces warnings. In a future version, this might be changed to errors. Specify --agent-validation to switch to the future behavior.',
    );
  }
  const isError = result.valid !== true && strict && !reports.forced;
  const hint = isError ? ' (use --force to override)' : '';
  const text =
    result.valid === undefined
      ? `Invalid validation data from agent: ${result.reason}${hint}`
      : `Validation result from agent${hint}:\n${validationText(result)}`;
  if (isError) reports.error(text);
  else reports.warning(text);
}
