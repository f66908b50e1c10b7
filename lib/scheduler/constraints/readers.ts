/**
 * A resource whose rules read a database's attributes, such as an address for reading, must not pass its preferences on
 * to that database. A promotion changes those attributes, so the primary would be demoted again and again.
 */
import { databasePrimitives, withFollowers } from '../../../cib/cluster/databases.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { topResource, within } from '../../../cib/cluster/model/relations.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { replicaAttributes } from '../../../cib/cluster/replica-attributes.js';
import type { Element } from '../../../cib/xml/element.js';

export function silenceReaders({ resources }: Cluster, constraints: Element): void {
  const databases = new Map(databasePrimitives(resources).map((primitive) => [primitive.xml.id ?? '', primitive]));
  for (const [id, database] of databases) {
    const names: readonly (string | undefined)[] = Object.values(replicaAttributes(id));
    const reads = ({ locations }: Resource): boolean =>
      locations.some(({ id, constraint = id }) =>
        constraints.child('rsc_location', constraint)?.some((each) => names.includes(each.get('attribute'))),
      );
    const followers = [...withFollowers(database)];
    for (const reader of followers.slice(1).filter((top) => [...within(top)].some(reads)))
      for (const colocation of [...within(reader)].flatMap((each) => each.thisWithColocations))
        if (colocation.explicit && followers.includes(topResource(colocation.primary))) colocation.isOneWay = true;
  }
}
