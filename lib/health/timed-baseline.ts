import type { PresentCluster } from '../../cib/cluster/model/tense.js';
import type { Element } from '../../cib/xml/element.js';
import type { QuorumVotes } from '../corosync/votes.js';
import type { SetupContext } from '../hosts/context.js';
import type { Timing } from '../prediction/downtime.js';
import { baseline, type Prediction } from '../prediction/engine/predict.js';
import { infrastructureOf } from '../prediction/infrastructure.js';
import { votesOf } from '../prediction/start.js';
import type { NodeFacts } from './facts.js';
import { localSurvey } from './report.js';
import type { Survey } from './survey.js';
import { timingOf } from './timing.js';

export interface TimedBaseline {
  readonly present: PresentCluster;
  readonly start: Prediction;
  readonly timing: Timing;
  /** Its inputs other than the CIB and the time. */
  readonly facts: readonly NodeFacts[];
  readonly votes: QuorumVotes | undefined;
}

export const timedBaselineOf = (survey: Survey, votes: QuorumVotes | undefined): TimedBaseline => ({
  present: survey.cluster,
  start: baseline(survey.cluster, infrastructureOf(survey.cluster, votes, survey)),
  timing: timingOf(survey),
  facts: [...survey.facts.values()],
  votes,
});

/** The baseline of `crm audit`, with the durations that this node has recorded. */
export async function timedBaseline(context: SetupContext, cib: Element): Promise<TimedBaseline> {
  const survey = await localSurvey(context, cib);
  return timedBaselineOf(survey, survey.votes ?? (await votesOf(context, survey.cluster)));
}
