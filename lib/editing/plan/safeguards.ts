/** --if-plan and --no-interrupt. Force overrides neither. */
import { withoutInstance } from '../../../cib/cluster/find.js';
import { firstOf } from '../../../cib/order/lists.js';
import { parsePlanId } from '../../command/plan-id.js';
import { doubtOfInterruptions, type Impact, possibleInterruptions } from '../impact/impact.js';
import { NO_FINDINGS } from '../transaction/findings.js';
import type { Safeguards } from '../transaction/settings.js';
import { effectKeys, type Identity, type PlanId } from './id.js';
import { KEY_VARIABLE } from './key.js';
import { EMPTY_PLAN_ID, type Objection, type Plan } from './plan.js';

const MAX_NAMED_RESOURCES = 10;

export interface Forecast {
  readonly identity: Identity;
  readonly impact: Impact | undefined;
  /** Why the prediction may cover only a part of the cluster. */
  readonly restriction?: string | undefined;
}

function toId(ifPlan: string | undefined, planId: () => PlanId): Objection | undefined {
  if (ifPlan === undefined) return undefined;
  const wanted = parsePlanId(ifPlan);
  const { id, problem, isKeyed } = planId();
  if (wanted === id) return undefined;
  const hint = isKeyed
    ? ` (it sets a masked value, which needs the same ${KEY_VARIABLE} or key file, and which a snapshot may hide)`
    : '';
  return { code: 'ESTALE', message: `--if-plan: ${problem ?? `the plan is now ${id}, not ${wanted}${hint}`}` };
}

export function objectionToInterruptions({ impact, restriction }: Omit<Forecast, 'identity'>): Objection | undefined {
  if (!impact) return undefined;
  const objection = (text: string): Objection => ({ code: 'ECANCELED', message: `--no-interrupt: the change ${text}` });
  const names = [...new Set(possibleInterruptions(impact).map(({ subject }) => withoutInstance(subject)))];
  const verb = impact.interrupts ? 'would interrupt' : 'would later interrupt';
  if (names.length > 0) return objection(`${verb} ${firstOf(names, MAX_NAMED_RESOURCES)}`);
  const doubt = doubtOfInterruptions(impact) ?? restriction;
  return doubt === undefined ? undefined : objection(`might interrupt resources, because ${doubt}`);
}

export const objectionTo = (forecast: Forecast, { ifPlan, noInterrupt }: Safeguards): Objection | undefined =>
  toId(ifPlan, forecast.identity.planId) ?? (noInterrupt ? objectionToInterruptions(forecast) : undefined);

/** Whether a plan is what remains of an admitted one, once the commit has stopped the resources that it removes. */
export function isRestOf(admitted: Forecast, rest: Forecast): boolean {
  const interruptionsOf = ({ impact }: Forecast): string[] => effectKeys(impact, ({ interrupts }) => interrupts);
  const approved = new Set(interruptionsOf(admitted));
  return admitted.identity.edits === rest.identity.edits && interruptionsOf(rest).every((key) => approved.has(key));
}

/** The plan of a command that has nothing to write. */
export function emptyPlan({ ifPlan }: Safeguards): Plan {
  const id = EMPTY_PLAN_ID;
  return { id, verdict: NO_FINDINGS, warnings: [], objection: toId(ifPlan, () => ({ id, isKeyed: false })) };
}
