/** Secrets are stored under a primitive's id, so a new primitive has none, or that of a deleted one. */

import { booleanValue } from '../../../cib/options/boolean.js';
import { SECRET } from '../../../cib/options/secrets.js';
import { ignoreCibError, ignoreCode } from '../../../cib/result/error.js';
import { clusterOptions, mayBe, type ResourceView, resourcesIn, sectionIn } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { SecretFiles, storeAdvice } from '../../agents/secret-files.js';
import { type LiveClient, liveSource, runsPacemaker } from '../../clients/cib/client.js';
import { readSecrets } from '../../clients/cib/secrets.js';
import { isLabCopy } from '../../os/lab.js';
import { type CheckFinding, findingOn } from './finding.js';
import { deployedCib, isOnSnapshot, type Scope } from './scope.js';
import { guardedIn } from './unfinished.js';

interface Placeholder {
  readonly resource: ResourceView;
  readonly name: string;
}

/** Includes those that a primitive inherits or refers to. */
function placeholdersIn(cib: Element): Placeholder[] {
  if (!sectionIn(cib, 'resources')?.some((pair) => pair.get('value') === SECRET)) return [];
  return resourcesIn(cib).flatMap((resource) => {
    const { element, parameters } = resource;
    const names = element.name === 'primitive' ? parameters.names() : [];
    return names.flatMap((name) =>
      mayBe(parameters.get(name), (value) => value === SECRET) ? { resource, name } : [],
    );
  });
}

const keyOf = ({ resource, name }: Placeholder): string => `${resource.id} ${name}`;

/** When a former resource's secret was stored: 0 for any other secret, false if it is missing, undefined if the caller cannot tell. */
type Lookup = (id: string, name: string) => number | false | undefined;

async function lookupIn(client: LiveClient, { settings, edits }: Scope): Promise<Lookup> {
  const listing = (await runsPacemaker(client)) ? undefined : readSecrets(client, { step: 'list' });
  const secrets = (await listing?.catch(ignoreCode('EPROTONOSUPPORT')))?.secrets;
  const files = SecretFiles.of(settings.env);
  if (!secrets) return (id, name) => files.has(id, name) && 0;
  const timeOf = (id: string, name: string): number | undefined => {
    const secret = secrets.find((each) => each.resource.split(':')[0] === id && each.name === name);
    return secret && (secret.wasUsed ? secret.time : 0);
  };
  const formerIds = new Map(edits.renames?.map(([before, after]) => [after, before]));
  // The CIB manager follows only the renames of a user who may also read the values.
  const follows = formerIds.size > 0 && (await readSecrets(client, { step: 'get' }).catch(ignoreCode('EACCES')));
  return (id, name) =>
    follows && timeOf(formerIds.get(id) ?? '', name) !== undefined ? 0 : (timeOf(id, name) ?? false);
}

/** Reports only the placeholders that a change adds. */
export async function secretFindings(scope: Scope): Promise<CheckFinding[]> {
  const { workspace, client, settings } = scope;
  const live = liveSource(client);
  const all = !isLabCopy(settings.env) && (live || isOnSnapshot(scope)) ? placeholdersIn(workspace.cib) : [];
  const deployed = all.length > 0 ? deployedCib(scope) : undefined;
  const known = new Set(deployed && placeholdersIn(deployed).map(keyOf));
  const added = all.filter((each) => !known.has(keyOf(each)));
  if (!deployed || added.length === 0) return [];
  const lookup = live && (await lookupIn(live, scope));
  const guarded = guardedIn(workspace.cib);
  const existing = new Set(resourcesIn(deployed).map(({ id }) => id));
  return added.flatMap(({ resource, name }): CheckFinding[] => {
    const { id } = resource;
    const report = (level: CheckFinding['level'], problem: string): CheckFinding[] => [
      {
        ...findingOn(id, 'secret-missing', `${problem}: ${storeAdvice(id, name)}`),
        level,
        serious: level === 'error',
        object: id,
        word: name,
      },
    ];
    const unverified = `cannot check whether the secret for ${name} is stored`;
    if (!lookup) return report('note', unverified);
    const own = lookup(id, name);
    // Each instance of a unique clone has its own.
    const time = own === false && resource.parent ? lookup(`${id}:0`, name) : own;
    if (time === undefined) return report('warning', unverified);
    const level = wouldStart(resource) && !guarded.has(id) ? 'error' : 'warning';
    if (time === false) return report(level, `no secret is stored for ${name}`);
    if (time === 0 || existing.has(id)) return [];
    const date = new Date(time).toISOString().slice(0, 10);
    const text = `${name} is the secret of a former resource with this id, from ${date}: \`cibsecret set\` replaces it`;
    return [{ ...findingOn(id, 'secret-reused', text), object: id, word: name }];
  });
}

/** The stored value itself may replace its placeholder, as in `unstash`. */
export async function replacedSecrets(scope: Scope): Promise<CheckFinding[]> {
  const live = liveSource(scope.client);
  const before = live ? placeholdersIn(deployedCib(scope)) : [];
  if (!live || before.length === 0) return [];
  const resources = new Map(resourcesIn(scope.workspace.cib).map((resource) => [resource.id, resource]));
  const findings: CheckFinding[] = [];
  for (const { resource, name } of before) {
    const { id } = resource;
    const values =
      resources
        .get(id)
        ?.parameters.definitions(name)
        .map(({ value }) => value) ?? [];
    if (values.length === 0 || values.includes(SECRET) || (await runsPacemaker(live))) continue;
    const reply = await readSecrets(live, { step: 'get', resource: id }).catch(ignoreCibError);
    if (reply?.secrets?.some((stored) => stored.name === name && values.includes(stored.value))) continue;
    const problem = `${name} was a secret, and is now in the CIB in clear text: \`cibsecret set ${id} ${name}\` changes a secret`;
    findings.push({ ...findingOn(id, 'secret-replaced', problem), object: id, word: name });
  }
  return findings;
}

/** A bundle's primitive may find its secret in the files of its container. */
function wouldStart({ element, meta, top }: ResourceView): boolean {
  const options = clusterOptions(element);
  const switches = [meta.usual('maintenance'), options.usual('maintenance-mode'), options.usual('stop-all-resources')];
  return (
    !top.isBundle &&
    meta.usual('target-role')?.toLowerCase() !== 'stopped' &&
    booleanValue(meta.usual('is-managed')) !== false &&
    !switches.some((value) => booleanValue(value))
  );
}
