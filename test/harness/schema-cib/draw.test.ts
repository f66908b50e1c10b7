import t from 'tap';
import { validateConfigured } from '../../../cib/schema/validate.js';
import { Random } from '../../simulator/random.js';
import { scaled } from '../scale.js';
import { drawCib } from './draw.js';

t.test('generated CIBs are valid, and have the rare forms too', async (t) => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= scaled(100); seed++) {
    const cib = drawCib(new Random(seed));
    const findings = await validateConfigured(cib);
    if (findings.length > 0) t.same(findings, [], `seed ${seed}`);
    for (const element of cib.walk()) for (const name of element.attributeNames()) seen.add(`${element.name}.${name}`);
  }
  const references = ['nvpair', 'rule', 'operations', 'meta_attributes', 'resource_set'].map(
    (name) => `${name}.id-ref`,
  );
  const others = ['primitive.template', 'port-mapping.range', 'acl_permission.reference', 'duration.days', 'master.id'];
  for (const form of [...references, ...others]) t.ok(seen.has(form), form);
});
