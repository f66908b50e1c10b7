import { bundleOf, cloneOf, primitivesOf } from '../../../cib/cluster/model/relations.js';
import { Element } from '../../../cib/xml/element.js';
import { schedule } from '../../scheduler/schedule.js';
import { configuredId, type Survey } from '../survey.js';

/** The cluster with each resource banned where it failed the drill, as it would be after a failed start. */
export function withDrillFailures(survey: Survey): Survey {
  const { cluster, facts } = survey;
  const failures = [...facts.values()].flatMap(({ node, drill = [] }) =>
    drill.filter(({ verdict }) => verdict === 'failed').map(({ resource }) => ({ node, resource })),
  );
  if (failures.length === 0) return survey;
  const cib = cluster.cib.clone();
  const owners = new Map(
    [...primitivesOf(cluster)].map((each) => [configuredId(each), (bundleOf(each) ?? cloneOf(each))?.id]),
  );
  for (const [at, { node, resource }] of failures.entries()) {
    const ban = { id: `drill-failure-${at}`, rsc: owners.get(resource) ?? resource, node, score: '-INFINITY' };
    cib.child('configuration')?.child('constraints')?.append(new Element('rsc_location', ban));
  }
  return { ...survey, cluster: schedule(cib, { now: cluster.run.now }) };
}
