import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import type { Element } from '../../cib/xml/element.js';
import type { SetupContext } from '../hosts/context.js';
import type { Timing } from '../prediction/downtime.js';
import { baseline, type Prediction } from '../prediction/engine/predict.js';
import { infrastructureOf } from '../prediction/infrastructure.js';
import { votesOf } from '../prediction/start.js';
import { localSurvey } from './report.js';
import { timingOf } from './timing.js';

/** The baseline of `crm audit`, with the durations that this node has recorded. */
export async function timedBaseline(
  context: SetupContext,
  cib: Element,
): Promise<{ present: PresentCluster; start: Prediction; timing: Timing }> {
  const survey = await localSurvey(context, cib);
  const { cluster, votes = await votesOf(context, cluster) } = survey;
  return {
    present: cluster,
    start: baseline(cluster, infrastructureOf(cluster, votes, survey)),
    timing: timingOf(survey),
  };
}
