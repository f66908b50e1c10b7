/** Sets or deletes a parameter, meta attribute or utilization of resources, for crm and crm_resource. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { isClone, topResource } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { configurationOf } from '../../../cib/merge/configuration.js';
import { tryOrUndefined } from '../../../cib/result/error.js';
import { overridesOf, settingsOf } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { withStatus } from '../impact/edits.js';
import type { AttributeTarget } from './attribute-targets.js';
import { AttributeWriter, type PairIds } from './attribute-writer.js';
import { type OperationEdits, OperationFailed, type Remark, type RemarkCode } from './operation.js';

interface AttributeEdit {
  /** Change only the named resource, even if a meta attribute has the name of the parameter. */
  readonly force?: boolean;
  /** Also set a meta attribute of the resources that are colocated with it. The constraints must be unpacked. */
  readonly recursive?: boolean;
  /** As crm_resource: each pair is a change of its own, and a deletion fails if the last resource lacks the attribute. */
  readonly asPacemaker?: boolean;
}

interface Job extends AttributeEdit {
  readonly writer: AttributeWriter;
  readonly remarks: Remark[];
  /** So that a cycle of colocations ends. */
  readonly seen: Set<Resource>;
}

/** @throws CibError `ENOTUNIQ` if the user has to choose a pair, `ENXIO` for an implicit resource */
export function editAttributes(
  base: Element,
  targets: readonly AttributeTarget[],
  edit: AttributeEdit,
  remarks: Remark[],
): OperationEdits {
  const cib = configurationOf(base).clone();
  const writer = new AttributeWriter(cib, remarks);
  const job: Job = { ...edit, writer, remarks, seen: new Set() };
  let isAbsent = false;
  for (const target of targets) {
    const wasHeld = writer.endHolds(target);
    if (target.value === undefined) isAbsent = !remove(job, target) && !wasHeld;
    else set(job, target, target.value);
  }
  const { requests } = writer;
  const refuses = isAbsent && edit.asPacemaker;
  const has = (wanted: RemarkCode): boolean => remarks.some(({ code }) => code === wanted);
  // A value from a template or a shared set is not the resource's to delete.
  if (isAbsent && !has('done') && (refuses || has('overridden'))) throw new OperationFailed('ENXIO');
  const edits = { cib: withStatus(cib, base.child('status')) };
  if (!requests || (requests.length > 1 && !edit.asPacemaker)) return edits;
  return {
    ...edits,
    async send(client) {
      for (const request of requests) await request(client);
      if (refuses) throw new OperationFailed('ENXIO');
    },
  };
}

/** Lists the pairs of that name in the whole service, if there are several. */
function reportNamesakes({ writer, force }: Job, { resource, name, pairId }: AttributeTarget): void {
  if (pairId === undefined && !force) writer.pairs.find(topResource(resource), { name });
}

/** @returns whether the last of the resources had the attribute */
function remove(job: Job, target: AttributeTarget): boolean {
  const { writer, force, remarks } = job;
  reportNamesakes(job, target);
  let deleted: PairIds | undefined;
  for (const holder of target.set === 'meta_attributes' && !force
    ? writer.pairs.holdersFor(target)
    : [target.resource]) {
    deleted = writer.delete(holder, target);
    if (deleted) remarks.push({ code: 'done', text: `Deleted ${pairText(holder, target, deleted)}` });
  }
  return deleted !== undefined;
}

type Setting = readonly [holder: Resource, ids: PairIds];

function set(job: Job, target: AttributeTarget, value: string): void {
  const { set: kind, name } = target;
  const settings = update(job, target, value);
  const text = settings.map(([holder, ids]) => `Set ${pairText(holder, target, ids)} value=${value}`).join('\n');
  const elements = settings.map(([holder, { setId, pairId }]) => {
    const pair = new Element('nvpair', { ...(pairId !== undefined && { id: pairId }), value, name });
    const block = new Element(kind, setId === undefined ? {} : { id: setId }, [pair]);
    return new Element(holder.xml.name, { id: holder.id }, [block]);
  });
  job.remarks.push({ code: 'done', text, xml: [new Element('resource-settings', {}, elements)] });
  const named = job.writer.pairs.unnamedOwner(target.resource, target);
  // For a clone, the value is written to its primitive if the primitive already has the attribute.
  const child = isClone(target.resource) && !job.force ? named?.child('primitive') : undefined;
  const owner = child && settingsOf(child, kind).definitions(name).length > 0 ? child : named;
  for (const text of owner ? overridesOf({ owner, kind, name, value }) : [])
    job.remarks.push({ code: 'overridden', text });
}

function update(job: Job, target: AttributeTarget, value: string): Setting[] {
  reportNamesakes(job, target);
  return holdersToSet(job, target).flatMap((holder) => {
    const settings: Setting[] = [[holder, job.writer.set(holder, target, value)]];
    if (!job.recursive || target.set !== 'meta_attributes') return settings;
    job.seen.add(holder);
    for (const { dependent: resource, score } of holder.withThisColocations) {
      if (job.seen.has(resource) || score <= 0) continue;
      const next = { ...target, resource, id: resource.id, setId: undefined, pairId: undefined };
      // As in Pacemaker, a failure on a dependant does not fail the command.
      settings.push(...(tryOrUndefined(() => update(job, next, value)) ?? []));
    }
    return settings;
  });
}

/** @throws CibError `ENOTUNIQ` if a parameter has the name of an existing meta attribute */
function holdersToSet({ writer: { pairs }, force, remarks }: Job, target: AttributeTarget): Resource[] {
  const { resource, set: kind, name, setId, pairId } = target;
  if (force) return [resource];
  if (kind !== 'instance_attributes')
    return pairs.holdersFor(target).slice(setId === undefined && pairId === undefined ? 0 : -1);
  const top = topResource(resource);
  const [first, ...others] = pairs.find(top, { ...target, set: 'meta_attributes' });
  if (!first) return [resource];
  const id = others.length === 0 ? first.id : '(null)';
  const problem = `WARNING: There is already a meta attribute for '${top.id}' called '${name}' (id=${id})`;
  remarks.push({
    code: 'needs-force',
    text: `${problem}\n         Delete '${id}' first or use the force option to override`,
  });
  throw new OperationFailed('ENOTUNIQ');
}

const pairText = ({ id }: Resource, { name }: AttributeTarget, { setId, pairId }: PairIds): string =>
  `'${withoutInstance(id)}' option: id=${pairId ?? '(null)'}${setId === undefined ? '' : ` set=${setId}`} name=${name}`;
