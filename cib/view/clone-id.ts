/** pcs names a promotable clone `ID-master` or `ID-clone`, depending on its release and syntax. Scripts may use either. */
import { ownId } from '../references/names.js';
import type { Element } from '../xml/element.js';
import { resourceView } from './resource.js';

const GENERATED_ID = /^([^=]+)-(clone|master)$/;

export const isGeneratedCloneId = (name: string): boolean => GENERATED_ID.test(name);

/** The id of the promotable clone that a name stands for; otherwise, or if an element has that id, the name itself. */
export function actualId(cib: Element, name: string): string {
  const [, member, suffix] = GENERATED_ID.exec(name) ?? [];
  if (member === undefined) return name;
  const other = `${member}-${suffix === 'clone' ? 'master' : 'clone'}`;
  const configuration = cib.child('configuration');
  const clone = configuration
    ?.child('resources')
    ?.elements()
    .find(({ id }) => id === other);
  if (!clone?.elements().some(({ id }) => id === member) || !resourceView(clone).isPromotable) return name;
  return configuration?.some((element) => ownId(element) === name) ? name : other;
}
