import { withoutInstance } from '../../../cib/cluster/find.js';
import { isClone, topResource } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { CibError, ignoreCibError } from '../../../cib/result/error.js';
import {
  needsAssign,
  overridesOf,
  setForModify,
  settingsOf,
  unusedId,
  withoutRuleBased,
} from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { createPair } from '../../../lib/attributes/create.js';
import { warnOfInvalidValue } from '../../../lib/command/option-values.js';
import type { ResourceJob } from '../job.js';
import { Fault, lines, type View } from '../report.js';
import { assignTo, changeElement, configured, findConfigured, unnamedOwner } from './element.js';
import { changeAttribute } from './holds.js';
import { pairsPath, search } from './search.js';
import { type AttributeChange, targetsOf } from './targets.js';

/** An attribute that was set, and where. */
interface AppliedSetting {
  readonly resource: Resource;
  readonly set: string;
  /** Present if the user named the set, or the nvpair is new. */
  readonly setId: string | undefined;
  /** The existing or generated id; undefined for a new nvpair that the user named. */
  readonly pairId: string | undefined;
  readonly name: string;
  readonly value: string;
}

interface Setting extends AttributeChange {
  readonly value: string;
  readonly recursive: boolean;
  /** The visited resources, so that a colocation cycle terminates. */
  readonly seen: Set<Resource>;
  readonly done: AppliedSetting[];
}

export async function setCommand(job: ResourceJob): Promise<undefined> {
  const { request, resource, cluster } = job;
  const { attribute, newValue } = request;
  if (!newValue) throw new Fault('USAGE', 'You need to supply a value with the -v option');
  if (attribute.set === 'element') {
    await changeElement(job, attribute.name, newValue);
    return;
  }
  if (request.recursive) {
    const { unpackConstraints } = await import('../../../lib/scheduler/constraints/constraints.js');
    unpackConstraints(cluster);
  }
  await changeAttribute(job, (each) => setAttribute(each, resource, newValue));
  warnOfInvalidValue(job.context, { set: attribute.set, owner: resource.xml.name }, attribute.name, newValue);
  await warnOfOverrides(job, newValue);
}

async function warnOfOverrides({ client, cib, resource, request, report }: ResourceJob, value: string): Promise<void> {
  const { set: kind, name, setId, pairId } = request.attribute;
  const overrides = (root: Element): string[] => {
    const named = findConfigured(root, resource);
    // For a clone, the value is written to its primitive if the primitive already has the attribute.
    const child = isClone(resource) && !request.force ? named?.child('primitive') : undefined;
    const owner = child && settingsOf(child, kind).definitions(name).length > 0 ? child : named;
    return owner ? overridesOf({ owner, kind, name, value }) : [];
  };
  // The change cannot add an override, so query the CIB again only if an override already existed.
  if (setId !== undefined || pairId !== undefined || overrides(cib).length === 0) return;
  const { readCurrent } = await import('../../../lib/editing/workspace.js');
  for (const text of overrides((await readCurrent(client)).cib)) report.error(`warning: ${text}`);
}

/**
 * Set the requested attribute to `value`.
 * @throws CibError
 */
export async function setAttribute(
  job: Pick<ResourceJob, 'client' | 'report' | 'request' | 'cib'>,
  resource: Resource,
  value: string,
): Promise<void> {
  const { client, report, request, cib } = job;
  const { attribute, force, recursive } = request;
  const requestedId = request.resource ?? '';
  const done: AppliedSetting[] = [];
  await update(
    { verb: 'update', client, report, attribute, requestedId, force, cib, value, recursive, seen: new Set(), done },
    resource,
  );
  if (done.length > 0) report.show(settings(done, report.quiet));
}

/** @throws CibError if the update of the last target fails */
async function update(setting: Setting, resource: Resource): Promise<void> {
  const { attribute, force } = setting;
  const top = topResource(resource).id;
  if (attribute.pairId === undefined && !force) await search(setting, top, { name: attribute.name });
  let failure: CibError | undefined;
  for (const target of await selectTargets(setting, resource, top)) {
    const write = await planWrite(setting, target);
    try {
      setting.done.push(await write());
      failure = undefined;
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      failure = error;
    }
    await updateColocated(setting, target);
  }
  if (failure) throw failure;
}

/** @throws CibError `ENOTUNIQ` if the user has to choose a pair */
async function planWrite(setting: Setting, target: Resource): Promise<() => Promise<AppliedSetting>> {
  const { client, attribute, value } = setting;
  const { set, name } = attribute;
  const owner = unnamedOwner(setting.cib, target, attribute);
  if (owner && needsAssign(owner, set, name)) {
    return async () => {
      const { definition } = await assignTo(client, target, attribute, value);
      return { resource: target, set, name, value, setId: definition?.set.id, pairId: definition?.pair.id };
    };
  }
  const matches = await search(setting, withoutInstance(target.id), attribute);
  const found = owner ? withoutRuleBased(owner, matches) : matches;
  if (found.length > 1) throw new CibError('ENOTUNIQ');
  const { input, done } = plan(setting, target, found[0]);
  const request = { operation: 'modify', section: 'resources', input } as const;
  if (found[0]) return () => client.call(request).then(() => done);
  const path = pairsPath(withoutInstance(target.id), attribute);
  return async () =>
    (await createPair(client, request, path, matches.length)) ? done : (await planWrite(setting, target))();
}

/**
 * The resources to update.
 * @throws CibError `ENOTUNIQ` if a parameter has the name of an existing meta-attribute
 */
async function selectTargets(setting: Setting, resource: Resource, top: string): Promise<Resource[]> {
  const { attribute, force, report } = setting;
  if (attribute.set !== 'instance_attributes') {
    const targets = await targetsOf(resource, setting);
    return attribute.setId === undefined && attribute.pairId === undefined ? targets : targets.slice(-1);
  }
  const meta = force ? [] : await search(setting, top, { ...attribute, set: 'meta_attributes' });
  const [first, ...others] = meta;
  if (!first) return [resource];
  if (!report.quiet) {
    const id = others.length === 0 ? first.id : '(null)';
    report.error(`WARNING: There is already a meta attribute for '${top}' called '${attribute.name}' (id=${id})`);
    report.error(`         Delete '${id}' first or use the force option to override`);
  }
  throw new CibError('ENOTUNIQ');
}

/** The input of the modify request, and its entry in the report. */
function plan(
  { attribute, cib, value }: Setting,
  target: Resource,
  pair: Element | undefined,
): { input: Element; done: AppliedSetting } {
  const { set, name } = attribute;
  const common = { resource: target, set, name, value };
  if (pair) {
    const pairId = pair.id ?? '';
    return {
      input: new Element('nvpair', { id: pairId, name, value }),
      done: { ...common, setId: attribute.setId, pairId },
    };
  }
  const id = withoutInstance(target.id);
  const owner = configured(cib, target);
  const place =
    attribute.setId === undefined ? setForModify(owner, set, name, `${id}-${set}`) : { id: attribute.setId };
  const setId = place.id;
  const generatedId = attribute.pairId === undefined ? unusedId([cib], `${setId}-${name}`) : undefined;
  const pairElement = new Element('nvpair', { id: attribute.pairId ?? generatedId ?? '', name, value });
  const block = new Element(set, place, [pairElement]);
  const input = new Element(owner.name, { id }, [block]);
  return { input, done: { ...common, setId, pairId: generatedId } };
}

/** With --recursive, also update the resources that are colocated with the target. */
async function updateColocated(setting: Setting, target: Resource): Promise<void> {
  const { attribute, seen, recursive } = setting;
  if (!recursive || attribute.set !== 'meta_attributes') return;
  seen.add(target);
  for (const { dependent, score } of target.withThisColocations) {
    if (seen.has(dependent) || score <= 0) continue;
    const next = {
      ...setting,
      requestedId: dependent.id,
      attribute: { ...attribute, setId: undefined, pairId: undefined },
    };
    // As in Pacemaker, a failure on a dependent does not fail the command.
    await update(next, dependent).catch(ignoreCibError);
  }
}

const settings = (done: readonly AppliedSetting[], quiet: boolean): View => ({
  text: () => (quiet ? '' : lines(done.map(settingText))),
  xml: () => [new Element('resource-settings', {}, done.map(settingXml))],
});

function settingText({ resource, setId, pairId, name, value }: AppliedSetting): string {
  const set = setId === undefined ? '' : ` set=${setId}`;
  return `Set '${withoutInstance(resource.id)}' option: id=${pairId ?? '(null)'}${set} name=${name} value=${value}`;
}

function settingXml({ resource, set, setId, pairId, name, value }: AppliedSetting): Element {
  const pair = new Element('nvpair', { ...(pairId === undefined ? {} : { id: pairId }), value, name });
  const block = new Element(set, setId === undefined ? {} : { id: setId }, [pair]);
  return new Element(resource.xml.name, { id: resource.id }, [block]);
}
