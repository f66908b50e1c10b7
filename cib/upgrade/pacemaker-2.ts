/** Reads the CIB of a running Pacemaker 2 cluster. That release uses the 3.x schemas without upgrading them. */
import type { Element } from '../xml/element.js';
import { isRetired } from './from-3.10/unsupported.js';
import { type Upgrade, upgrade } from './upgrade.js';

const resourcesIn = (cib: Element): Element[] =>
  [...(cib.child('configuration')?.child('resources')?.walk() ?? [])].filter((element) => element.has('class'));

/** As `upgrade`, but `nagios` and `upstart` resources are kept. The result must never be written back. */
export async function upgradeAsRunning(root: Element): Promise<Upgrade> {
  const classes = new Map(resourcesIn(root).flatMap((each) => (isRetired(each) ? [[each.id, each.get('class')]] : [])));
  const source = classes.size > 0 ? root.clone() : root;
  for (const resource of resourcesIn(source)) if (classes.has(resource.id)) resource.set('class', 'lsb');
  let result = await upgrade(source);
  // Pacemaker has validated the whole CIB, but the part that an ACL user sees may refer to hidden objects.
  if (result.failure && root.get('validate-with')?.startsWith('pacemaker-3.')) {
    result = await upgrade(source, {
      validate: (tree, schema) => tree !== source || schema.startsWith('pacemaker-3.'),
    });
  }
  for (const resource of resourcesIn(result.root)) {
    const original = classes.get(resource.id);
    if (original) resource.set('class', original);
  }
  return result;
}
