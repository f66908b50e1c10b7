/** Describes the objects that are neither resources nor nodes, such as constraints. */
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { isConstraint, resourcesOf } from '../../cib/references/constraints.js';
import type { ConfiguredObject } from '../../lib/editing/objects.js';
import type { Configuration } from '../../lib/editing/workspace.js';
import { dependencyGraph } from '../../lib/scheduler/dependencies/dependencies.js';
import { resourceIds } from '../levels/selector.js';
import { PLAIN } from '../syntax/paint.js';
import { ConfigurationPrinter } from '../syntax/printer.js';
import { type Description, describeMembers, type Sources, scoresOf } from './description.js';

/** The locations that a constraint gives rise to have its id, or that of one of its rules or sets. */
const locationsOf = ({ locations }: Cluster, { element }: ConfiguredObject): Cluster['locations'] =>
  locations.filter(({ id }) => element.some((part) => (part.id ?? part.get('id-ref')) === id));

export function describeObject(
  configuration: Configuration,
  object: ConfiguredObject,
  { present, ruled, secret }: Sources,
): Description {
  const { id, kind, element } = object;
  const definition = new ConfigurationPrinter(configuration.cib, secret).text(object, PLAIN);
  if (!isConstraint(element)) return { ...describeMembers(id, kind.name, [], present), definition };
  const locations = scoresOf(locationsOf(ruled, object));
  const named = resourceIds(configuration, resourcesOf(element));
  const members = element.has('rsc-pattern') ? locations.map(({ resource }) => resource) : named;
  return {
    ...describeMembers(id, kind.name, [...new Set(members)], present),
    state: 'configured',
    nodes: [],
    promoted: [],
    failures: [],
    definition,
    locations,
    needs: dependencyGraph(ruled).dependencies.filter(({ source }) => source === id),
  };
}
