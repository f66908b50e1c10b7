/** A returning node's replica lags, but a location preference would promote it at once. A ban prevents that. */
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import { bundleOf, cloneOf } from '../../../cib/cluster/model/relations.js';
import { Element } from '../../../cib/xml/element.js';
import { sanitizeId } from '../../../cib/xml/name.js';
import { RECORD } from '../record.js';
import { replicaCheckOf } from './agents.js';
import { isPrimaryOn, type ReadyCommands, replicatedServices } from './readiness.js';

const PREFIX = `${RECORD}-ban-`;

export const bansOn = ({ cib }: Cluster, node: string): Element[] =>
  (cib.child('configuration')?.child('constraints')?.elements('rsc_location') ?? []).filter(
    (each) => each.id?.startsWith(PREFIX) && each.get('node') === node,
  );

/** The promotion bans to add on a node: one per service that has a readiness check and its primary on another node. */
export function missingBans(cluster: Cluster, node: string, commands: ReadyCommands): Element[] {
  const clones = replicatedServices(cluster)
    .filter((each) => !isPrimaryOn(each, node) && (commands.has(each.service) || replicaCheckOf(each.primaries[0])))
    .flatMap(({ primaries: [{ resource }] }) => (bundleOf(resource) ?? cloneOf(resource))?.id ?? []);
  const banned = bansOn(cluster, node).map((ban) => ban.get('rsc'));
  return [...new Set(clones)]
    .filter((rsc) => !banned.includes(rsc))
    .map((rsc) => {
      const id = sanitizeId(`${PREFIX}${rsc}-on-${node}`);
      // Schemas before 3.7 have only this name for the role, and later ones still accept it.
      return new Element('rsc_location', { id, rsc, node, role: 'Master', score: '-INFINITY' });
    });
}
