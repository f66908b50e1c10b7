/** Finds the node attributes that a real agent would set, but no stand-in does. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { sectionEntries } from '../../../cib/view/view.js';
import { quoteWords } from '../../command/quote.js';

/** The cluster's own attributes, and promotion scores. */
const ALWAYS_SET = /^(?:#(?!health)|master-)/;

/**
 * A note for each attribute that a location rule reads, and that no node has.
 * @param maintained the attributes that stand-ins set
 */
export function unsetAttributeNotes({ cib, nodes }: Cluster, maintained: readonly string[]): string[] {
  const known = new Set([...maintained, ...nodes.flatMap(({ attributes }) => [...attributes.keys()])]);
  const notes: string[] = [];
  for (const location of sectionEntries(cib, 'constraints', 'rsc_location')) {
    for (const part of location.walk()) {
      const name = part.get('attribute') ?? part.get('score-attribute');
      if (name === undefined || known.has(name) || ALWAYS_SET.test(name)) continue;
      known.add(name);
      const command = `crm lab sh NODE ${quoteWords(['attrd_updater', '-n', name, '-U', 'VALUE'])}`;
      notes.push(
        `No stand-in sets the node attribute ${name}, which location ${location.id} reads: run \`${command}\``,
      );
    }
  }
  return notes;
}
