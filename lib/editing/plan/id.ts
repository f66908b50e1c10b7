/** The plan id: what a reviewer has approved, without what unrelated changes, the time or the front end would alter. */

import { createHash, createHmac } from 'node:crypto';
import { withoutInstance } from '../../../cib/cluster/find.js';
import { isSameConfiguration } from '../../../cib/merge/configuration.js';
import { describePatchset } from '../../../cib/patch/describe.js';
import { CibError } from '../../../cib/result/error.js';
import type { Environment } from '../../os/environment.js';
import { type Effect, HIDDEN_STATUS, type Impact } from '../impact/impact.js';
import type { Comparison } from './comparison.js';
import { patchOf } from './diff.js';
import { factsOf, isPlain } from './facts.js';
import { KEY_VARIABLE, planKey } from './key.js';
import { EMPTY_PLAN_ID } from './plan.js';
import { statusLine } from './status.js';

const ID_LENGTH = 12;

export interface PlanId {
  /** Undefined if it needs a key, and there is none. */
  readonly id: string | undefined;
  /** Why it is undefined. */
  readonly problem?: string;
  readonly isKeyed: boolean;
}

export interface Identity {
  /** The part of the id that stands for the edits. */
  readonly edits: string;
  /** Calculated on request, because that may create the key. */
  planId(): PlanId;
}

/** Times that the cluster records by itself. */
const isTimestamp = (line: string): boolean => /: last-(?:granted|failure-\S+)=/.test(line);

/** A cleanup is the same change after a further failure. */
const withoutCount = (line: string): string => line.replace(/^(- .*: fail-count-\S+)=.*/, '$1');

/** @returns the masked changes, and the masked values that they set */
function contentOf(comparison: Comparison, secret: RegExp): { lines: string[]; secrets: string[] } {
  const { edits, objects, status } = comparison;
  const facts = factsOf(objects, secret);
  const lines = [...facts.lines];
  const secrets = facts.secrets
    .filter(({ values }) => !values.every(isPlain))
    .map(({ object, name, earlier, values }) => JSON.stringify([object, name, earlier, values]));
  // Only ids or positions have changed.
  if (lines.length + secrets.length === 0 && !isSameConfiguration(edits.base, edits.cib))
    lines.push(...describePatchset(patchOf(edits, secret)));
  const masked = new Set(status.map((change) => statusLine(change, secret)));
  const statusLines = [...masked].filter((line) => !isTimestamp(line)).map(withoutCount);
  lines.push(...statusLines.sort());
  const added = status.filter(({ mark }) => mark === '+').map((change) => statusLine(change));
  secrets.push(...added.filter((line) => !masked.has(line)));
  lines.push(...(edits.erased ?? []).map(({ resource, node }) => `probe ${resource} ${node}`).sort());
  lines.push(...(edits.restarted ?? []).map((id) => `restart ${id}`).sort());
  return { lines, secrets: secrets.sort() };
}

/** The node of a start is left out: any new resource can shift it, and no service suffers from that. */
function keyOf({ what, subject, role, from, to, staysDown, uncertain }: Effect, when: 'now' | 'later'): string {
  const nodes = what === 'Start' ? [] : [from, to];
  return [what, withoutInstance(subject), role, ...nodes, staysDown, uncertain, when].join(' ');
}

export function effectKeys(impact: Impact | undefined, matters = (_: Effect): boolean => true): string[] {
  const { effects = [], deferred = [], timed = [] } = impact ?? {};
  const later = [...deferred, ...timed.flatMap((each) => each.effects)];
  return [
    ...effects.filter(matters).map((effect) => keyOf(effect, effect.blocked ? 'later' : 'now')),
    ...later.filter(matters).map((effect) => keyOf(effect, 'later')),
  ].sort();
}

const digestOf = (parts: unknown): string => createHash('sha256').update(JSON.stringify(parts)).digest('hex');

export interface IdInputs {
  readonly comparison: Comparison;
  readonly impact: Impact | undefined;
  /** The names whose values are masked. */
  readonly secret: RegExp;
  readonly env: Environment;
}

export function identify({ comparison, impact, secret, env }: IdInputs): Identity {
  const { lines, secrets } = contentOf(comparison, secret);
  const isKeyed = secrets.length > 0;
  const edits = digestOf([...lines, ...secrets]);
  const planId = (): PlanId => {
    // A plan that is unknown must not pass for one without actions.
    const effects = impact?.unknown === HIDDEN_STATUS ? [HIDDEN_STATUS] : effectKeys(impact);
    if (lines.length + secrets.length + effects.length === 0) return { id: EMPTY_PLAN_ID, isKeyed };
    return idOf(JSON.stringify([edits, effects]), isKeyed, env);
  };
  let known: PlanId | undefined;
  return { edits, planId: () => (known ??= planId()) };
}

function idOf(text: string, isKeyed: boolean, env: Environment): PlanId {
  try {
    const hash = isKeyed ? createHmac('sha256', planKey(env)).update('plan id\0') : createHash('sha256');
    return { id: hash.update(text).digest('hex').slice(0, ID_LENGTH), isKeyed };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const problem = `the plan has no id: it sets a masked value, and ${KEY_VARIABLE} is not set (${error.message})`;
    return { id: undefined, problem, isKeyed };
  }
}
