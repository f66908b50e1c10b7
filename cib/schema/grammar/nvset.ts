import type { Version } from '../versions.js';
import {
  any,
  attribute,
  choice,
  element,
  exactly,
  except,
  group,
  ID,
  IDREF,
  interleave,
  may,
  optional,
  type Pattern,
  type Range,
  type Ranged,
  ranged,
  since,
  until,
} from './pattern.js';
import { type RuleContext, rule } from './rule.js';
import { SCORE } from './score.js';

/**
 * An nvpair name that the schema rejects, because it is no longer supported and would be silently ignored. If `values`
 * is given, only those values are rejected.
 */
export interface Refusal extends Range {
  readonly name: string;
  readonly values?: readonly string[];
}

export const refuse = (range: Range, ...names: string[]): Refusal[] => names.map((name) => ({ name, ...range }));

/** The allowed content of a block depends on its section. */
export interface BlockContext extends RuleContext {
  /** The version that introduced `id-ref` on pairs. */
  readonly pairReferences: Version;
}

/** Nodes and resources. */
export const MEMBER: BlockContext = {
  name: 'member',
  valueSource: '2.9',
  operationExpressions: '3.4',
  pairReferences: '1.3',
};

/** A block of name-value pairs, optionally with a rule, or a reference to another one. */
export function nvset(name: string, context: BlockContext, refusals: readonly Refusal[] = []): Pattern {
  const condition = optional(rule(context));
  const pairs = any(nvpair(context, refusals));
  return element(
    name,
    choice(
      attribute('id-ref', IDREF),
      group(
        attribute('id', ID),
        until('3.10', interleave(condition, pairs, optional(SCORE))),
        since('4.0', optional(SCORE)),
        since('4.0', interleave(condition, pairs)),
      ),
    ),
  );
}

function nvpair({ pairReferences }: BlockContext, refusals: readonly Refusal[]): Pattern {
  const reference = group(attribute('id-ref', IDREF), until('3.10', may('name')));
  return element(
    'nvpair',
    choice(since(pairReferences, reference), group(attribute('id', ID), nameAndValue(refusals))),
  );
}

function nameAndValue(refusals: readonly Refusal[]): Pattern {
  const unrestricted = group(
    attribute('name', refusals.length > 0 ? except(refusals.map(refusedName)) : undefined),
    until('3.10', may('value')),
    since('4.0', attribute('value')),
  );
  const valueRefusals = refusals.filter(({ values }) => values !== undefined);
  if (valueRefusals.length === 0) return unrestricted;
  const restricted = valueRefusals.map((refusal) =>
    ranged(refusal, group(attribute('name', exactly(refusal.name)), attribute('value', except(refusal.values ?? [])))),
  );
  return choice(unrestricted, ...restricted);
}

const refusedName = (refusal: Refusal): Ranged<string> => ({ range: refusal, of: refusal.name });
