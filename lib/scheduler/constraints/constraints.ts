/**
 * Unpacks the `constraints` section into locations, colocations, orderings and ticket
 * dependencies, stored on the cluster and its resources.
 */

import { attributeFindings, configError } from '../../../cib/cluster/log.js';
import type { Cluster } from '../../../cib/cluster/model/cluster.js';
import type { Element } from '../../../cib/xml/element.js';
import { reverseLocations } from './add.js';
import { unpackColocation } from './colocation.js';
import { unpackLocation } from './location.js';
import { unpackOrder } from './order.js';
import { silenceReaders } from './readers.js';
import { unpackTicketConstraint } from './ticket.js';

const UNPACK: Readonly<Record<string, (cluster: Cluster, constraint: Element) => void>> = {
  rsc_order: unpackOrder,
  rsc_colocation: unpackColocation,
  rsc_location: unpackLocation,
  rsc_ticket: unpackTicketConstraint,
};

export function unpackConstraints(cluster: Cluster): void {
  const constraints = cluster.cib.child('configuration')?.child('constraints');
  for (const constraint of constraints?.elements() ?? []) {
    const first = cluster.findings.length;
    const unpack = UNPACK[constraint.name];
    if (constraint.id === undefined) {
      const text = `Ignoring <${constraint.name}> constraint without id`;
      configError(cluster, 'pcmk__unpack_constraints', text, { code: 'constraint-ignored' });
    } else if (unpack) unpack(cluster, constraint);
    else
      configError(cluster, 'pcmk__unpack_constraints', `Unsupported constraint type: ${constraint.name}`, {
        code: 'constraint-ignored',
      });
    attributeFindings(cluster, first, constraint.id);
  }
  reverseLocations(cluster);
  if (constraints) silenceReaders(cluster, constraints);
}
