/** pcs names a promotable clone `ID-master` or `ID-clone`, depending on its release and syntax. Scripts may use either. */
import { ownId } from '../references/names.js';
import type { Element } from '../xml/element.js';
import { resourceView } from './resource.js';

const GENERATED_ID = /^([^=]+)-(clone|master)$/;

export const isGeneratedCloneId = (name: string): boolean => GENERATED_ID.test(name);

/** The id of the promotable clone among `resources` that has the other generated id; undefined if there is none. */
export function otherCloneId(resources: readonly Element[], name: string): string | undefined {
  const [, member, suffix] = GENERATED_ID.exec(name) ?? [];
  if (member === undefined) return undefined;
  const other = `${member}-${suffix === 'clone' ? 'master' : 'clone'}`;
  const clone = resources.find(({ id }) => id === other);
  return clone?.elements().some(({ id }) => id === member) && resourceView(clone).isPromotable ? other : undefined;
}

/** The id of the promotable clone that a name stands for; otherwise, or if an element has that id, the name itself. */
export function actualId(cib: Element, name: string): string {
  if (!isGeneratedCloneId(name)) return name;
  const configuration = cib.child('configuration');
  const other = otherCloneId(configuration?.child('resources')?.elements() ?? [], name);
  return other === undefined || configuration?.some((element) => ownId(element) === name) ? name : other;
}
