/** The fencing levels that concern a node or a fence device. */
import type { Element } from '../../cib/xml/element.js';
import { attributeTest, levelsIn } from '../../lib/fencing/configuration.js';
import { Topology, targetText } from '../../lib/fencing/topology.js';
import type { Description } from './description.js';

export type Level = NonNullable<Description['fencingLevels']>[number];

export const levelsOfDevice = (cib: Element, ids: readonly string[]): Level[] =>
  levelsIn(cib)
    .filter(({ devices }) => devices.some((id) => ids.includes(id)))
    .map((level) => ({ ...level, target: targetText(level.target) }));

/** Only those that the fencer would use: a node's name takes precedence over patterns and attributes. */
export function levelsOfNode(cib: Element, target: string): Level[] {
  const topology = new Topology();
  topology.configure(levelsIn(cib));
  const levels = topology.levelsOf(target, attributeTest(cib.child('configuration')?.child('nodes')));
  return [...(levels ?? [])].map(([index, devices]) => ({ target, index, devices }));
}
