/** The scheduler promotes by scores. Whether a database would then commit, only its agent knows. */
import { databasePrimitives, withFollowers } from '../../cib/cluster/databases.js';
import { withoutInstance } from '../../cib/cluster/find.js';
import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { primitivesIn } from '../../cib/cluster/model/relations.js';
import { configuredIdOf, outagesIn } from '../../cib/cluster/placement/services.js';
import { INFINITY_SCORE } from '../../cib/number/score.js';
import { outcomeWithout, replicationsOf } from '../services/replicas.js';
import type { Consequence } from './audit.js';

function lostNodes({ failure, fenced }: Consequence, database: string): readonly string[] {
  if (failure.kind === 'isolation' && fenced.length > 0) return fenced;
  const isOther = failure.kind === 'resource' && withoutInstance(failure.resource) !== database;
  return isOther ? fenced : [failure.node, ...fenced];
}

/**
 * @param cluster before the failures
 * @returns what adds the databases that would not commit, and removes the downtimes that would then not end
 */
export function agentVerdicts({ resources }: Cluster): (consequence: Consequence) => Consequence {
  const databases = replicationsOf(resources).filter(({ ifLost }) => ifLost);
  return (consequence) => {
    const unwritable = databases
      .filter((each) => outcomeWithout(each, lostNodes(consequence, each.id)) !== 'writable')
      .flatMap(({ id }) => (outagesIn(consequence).includes(id) ? [] : id));
    if (unwritable.length === 0) return consequence;
    const affected = databasePrimitives(resources)
      .filter(({ xml }) => unwritable.includes(xml.id ?? ''))
      .flatMap((each) => primitivesIn([...withFollowers(each, INFINITY_SCORE)]).map(configuredIdOf));
    const downtime = consequence.downtime.filter(({ resource }) => !affected.includes(resource));
    return { ...consequence, unwritable, downtime };
  };
}
