/** `--set-parameter` and `--delete-parameter`. */
import { topResource } from '../../../cib/cluster/model/relations.js';
import { ignoreCode } from '../../../cib/result/error.js';
import { resourceView } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { xpathLiteral } from '../../../cib/xpath/literal.js';
import { warnOfInvalidValue } from '../../../lib/command/option-values.js';
import { editAttributes } from '../../../lib/editing/operations.js';
import { operate, type ResourceJob } from '../job.js';
import { Fault } from '../report.js';

export const deleteCommand = (job: ResourceJob): Promise<undefined> => changeAttribute(job, undefined);

export async function setCommand(job: ResourceJob): Promise<undefined> {
  const { request, resource, cluster, context } = job;
  const { attribute, newValue } = request;
  if (!newValue) throw new Fault('USAGE', 'You need to supply a value with the -v option');
  if (request.recursive) (await import('../../../lib/scheduler/constraints/constraints.js')).unpackConstraints(cluster);
  await changeAttribute(job, newValue);
  if (attribute.set !== 'element')
    warnOfInvalidValue(context, { set: attribute.set, owner: resource.xml.name }, attribute.name, newValue);
}

async function changeAttribute(job: ResourceJob, value: string | undefined): Promise<undefined> {
  const { request, resource } = job;
  const { attribute, force, recursive } = request;
  if (attribute.set === 'element') return changeElement(job, attribute.name, value);
  const target = { ...attribute, resource, id: request.resource ?? '', value };
  await operate(job, (base, remarks) =>
    editAttributes(base, [target], { force, recursive, asPacemaker: true }, remarks),
  );
  await warnOfSideEffects(job);
}

/** Other resources can share an attribute only by a template or `id-ref`. */
async function warnOfSideEffects(job: ResourceJob): Promise<void> {
  const { cib: base, client, context, report, request, resource } = job;
  if (!base.child('configuration')?.some((element) => element.name === 'template' || element.has('id-ref'))) return;
  const { readCurrent } = await import('../../../lib/editing/workspace.js');
  const { sideEffectWarnings } = await import('../../../lib/editing/edits.js');
  const { differingObjects } = await import('../../../lib/editing/objects.js');
  const named = request.recursive ? undefined : new Set([resource.xml.id ?? '']);
  const edits = { base, cib: (await readCurrent(client)).cib };
  // Other clients may have changed other resources in the meantime.
  const changes = differingObjects(base, edits.cib).filter(
    ({ element }) => request.recursive || resourceView(element).top.id === topResource(resource).id,
  );
  for (const text of await sideEffectWarnings(edits, client, context.now(), named, changes))
    report.error(`warning: ${text}`);
}

/** Set an XML attribute of a resource, or delete it if `value` is undefined. */
async function changeElement(job: ResourceJob, name: string, value: string | undefined): Promise<undefined> {
  const { client, resource, report } = job;
  if (name === 'id') throw new Fault('USAGE', "Cannot change the id of a resource: use 'crm configure rename'");
  const { name: kind, id = '' } = resource.originalXml;
  const below = `/configuration/resources//${kind}[@id=${xpathLiteral(id)}]`;
  const path = `/cib${below}`;
  const before = await client.call({ operation: 'query', xpath: path });
  // Only the attribute is written, so a simultaneous change of the resource stays.
  await client.call(
    value === undefined
      ? { operation: 'delete', xpath: `${path}/@*[name()=${xpathLiteral(name)}]` }
      : { operation: 'modify', section: 'resources', input: new Element(kind, { id, [name]: value }) },
  );
  // Pacemaker replaces the element, so a file's epoch rises even if the value is the same.
  const input = before.output as Element;
  const xpath = `/cib[@epoch=${before.version.epoch}]${below}`;
  if (client.backend !== 'live' && input.get(name) === value)
    await client.call({ operation: 'replace', xpath, input }).catch(ignoreCode('ENXIO'));
  report.note(value === undefined ? `Deleted attribute: ${name}` : `Set attribute: name=${name} value=${value}`);
}
