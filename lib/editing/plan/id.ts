/** The plan id: what a reviewer has approved, without what unrelated changes, the time or the front end would alter. */

import { createHash, createHmac } from 'node:crypto';
import { withoutInstance } from '../../../cib/cluster/find.js';
import { describePatchset } from '../../../cib/patch/describe.js';
import { CibError } from '../../../cib/result/error.js';
import type { Environment } from '../../os/environment.js';
import type { Effect, Impact } from '../impact/impact.js';
import type { Edits } from '../workspace/merge.js';
import { Diff } from './diff.js';
import { factsOf, isPlain } from './facts.js';
import { KEY_VARIABLE, planKey } from './key.js';
import { EMPTY_PLAN_ID } from './plan.js';
import { statusChanges } from './status.js';

const ID_LENGTH = 12;

export interface Identity {
  /** Undefined if it needs a key, and there is none. */
  readonly id: string | undefined;
  /** Why it is undefined. */
  readonly problem?: string;
  readonly isKeyed: boolean;
  /** The part that stands for the edits. */
  readonly edits: string;
}

/** Times that the cluster records by itself. */
const isTimestamp = (line: string): boolean => /: last-(?:granted|failure-\S+)=/.test(line);

/** A cleanup is the same change after a further failure. */
const withoutCount = (line: string): string => line.replace(/^(- .*: fail-count-\S+)=.*/, '$1');

/** @returns the masked changes, and the masked values that they set */
function contentOf(edits: Edits, secret: RegExp, hasStatus: boolean): { lines: string[]; secrets: string[] } {
  const facts = factsOf(edits, secret);
  const lines = [...facts.lines];
  const secrets = facts.secrets
    .filter(({ values }) => !values.every(isPlain))
    .map(({ object, name, earlier, values }) => JSON.stringify([object, name, earlier, values]));
  const diff = new Diff(edits, secret, hasStatus);
  // Only ids or positions have changed.
  if (lines.length + secrets.length === 0 && diff.changesConfiguration)
    lines.push(...describePatchset(new Diff(edits, secret).patch()));
  if (hasStatus) {
    const masked = new Set(diff.status());
    lines.push(
      ...[...masked]
        .filter((line) => !isTimestamp(line))
        .map(withoutCount)
        .sort(),
    );
    secrets.push(...statusChanges(edits.base, edits.cib).filter((line) => line.startsWith('+') && !masked.has(line)));
  }
  lines.push(...(edits.erased ?? []).map(({ resource, node }) => `probe ${resource} ${node}`).sort());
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
  readonly edits: Edits;
  readonly hasStatus: boolean;
  readonly impact: Impact | undefined;
  /** The names whose values are masked. */
  readonly secret: RegExp;
  readonly env: Environment;
}

export function identify({ edits, hasStatus, impact, secret, env }: IdInputs): Identity {
  const { lines, secrets } = contentOf(edits, secret, hasStatus);
  const isKeyed = secrets.length > 0;
  const content = digestOf([...lines, ...secrets]);
  const effects = effectKeys(impact);
  if (lines.length + secrets.length + effects.length === 0) return { id: EMPTY_PLAN_ID, isKeyed, edits: content };
  const text = JSON.stringify([content, effects]);
  try {
    const hash = isKeyed ? createHmac('sha256', planKey(env)).update('plan id\0') : createHash('sha256');
    return { id: hash.update(text).digest('hex').slice(0, ID_LENGTH), isKeyed, edits: content };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const problem = `the plan has no id: it sets a masked value, and ${KEY_VARIABLE} is not set (${error.message})`;
    return { id: undefined, problem, isKeyed, edits: content };
  }
}
