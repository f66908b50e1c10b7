import type { Element } from '../../../../cib/xml/element.js';
import { warnOmitted } from '../../editing/export.js';
import type { Reports } from '../../output/reports.js';

/** Warn about settings of a resource that the exported commands omit. `exportedValues` covers the exported sets. */
export function warnOfOmissions(resource: Element, reports: Reports): void {
  const omit = (part: string): void => warnOmitted(reports, `${part} of '${resource.id}'`);
  const omitSets = (owner: Element, names: readonly string[], exported?: string): void => {
    for (const set of names.flatMap((name) => owner.elements(name))) {
      const isLost = set.has('id-ref') || set.elements().some((each) => !exported || each.get('name') !== exported);
      if (isLost) omit(`${set.name} '${set.id ?? set.get('id-ref')}'`);
    }
  };
  if (resource.name === 'bundle') {
    const parts = resource.elements().filter(({ name }) => ['docker', 'podman', 'network', 'storage'].includes(name));
    for (const part of parts.flatMap((each) => [...each.walk()]))
      for (const [name, value] of part.attributes()) if (value === '') omit(`the empty ${part.name} option ${name}`);
  }
  if (resource.name !== 'primitive') {
    omitSets(resource, ['instance_attributes', 'utilization']);
    return;
  }
  if (resource.has('template')) omit(`template '${resource.get('template')}', with the inherited settings`);
  const operations = resource.child('operations');
  if (operations?.has('id-ref')) omit('the reference to shared operations');
  const ops = operations?.elements('op') ?? [];
  for (const op of ops) {
    omitSets(op, ['meta_attributes']);
    omitSets(op, ['instance_attributes'], 'OCF_CHECK_LEVEL');
    if (op.has('description')) omit(`the description of operation '${op.id}'`);
  }
  if (!ops.some((op) => op.get('name') === 'monitor')) {
    reports.warning(`Resource '${resource.id}' has no monitor operation, but the command that creates it adds one`);
  }
}
