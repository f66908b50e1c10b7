/** What must hold for any configuration that a merge, an undo or a rollback writes. */
import { validateConfigured } from '../../../../cib/schema/validate.js';
import type { Element } from '../../../../cib/xml/element.js';
import { AND_ALSO, type Facts } from './facts.js';
import { identityOf, isChosen, REFERRING, referencesOf } from './names.js';
import type { State } from './state.js';

/** Dangling references, duplicate ids, and objects that exist under two names. */
export function brokenReferences(cib: Element): string[] {
  const elements = [...(cib.child('configuration') as Element).walk()];
  const ids = new Set<string>();
  const identities = new Map<string, string>();
  const problems: string[] = [];
  for (const { name, id } of elements) {
    if (id === undefined || REFERRING.has(name)) continue;
    if (ids.has(id)) problems.push(`duplicate id ${id}`);
    else if (isChosen(id) && identities.has(identityOf(id))) {
      problems.push(`both ${identities.get(identityOf(id))} and ${id} exist`);
    }
    ids.add(id);
    identities.set(identityOf(id), id);
  }
  const dangling = elements.flatMap(referencesOf).filter((id) => !ids.has(id));
  return [...problems, ...dangling.map((id) => `dangling reference to ${id}`)];
}

/** How many values each setting has, over all unconditional sets of its object. */
function valueCounts(facts: Facts): Map<string, number> {
  const counts = new Map<string, number>();
  for (const [key, { definitions = '', form }] of facts) {
    if (form === 'whole' || key.includes(' has ')) continue;
    const setting = form === 'setting' ? key.replace(/#\w+/, '') : key;
    counts.set(setting, (counts.get(setting) ?? 0) + definitions.split(AND_ALSO).length);
  }
  return counts;
}

/** @param sources a setting may have several values only if it has as many in one of these */
export async function invalidities(result: State, sources: readonly State[]): Promise<string[]> {
  const repeated = [...valueCounts(result.facts)]
    .filter(([, count]) => count > 1)
    .filter(([key, count]) => sources.every(({ facts }) => (valueCounts(facts).get(key) ?? 0) < count));
  return [
    ...(await validateConfigured(result.cib)).map(({ message }) => `schema: ${message}`),
    ...brokenReferences(result.cib),
    ...repeated.map(([key, count]) => `${key} has ${count} values`),
  ];
}
