import type { Element, Node } from '../../xml/element.js';
import { type Rewriter, rewrite } from '../rewrite.js';
import type { ReportChange } from '../step.js';
import type { Provenance } from './provenance.js';

/** Sorts sets by precedence after their other siblings, and renames or drops obsolete options. */
export function normalizeOptions(root: Element, provenance: Provenance, report: ReportChange): Element {
  return rewrite(root, {
    copied: provenance.inherit,
    named: {
      cib: (element, rewriter) => rewriter.copy(element).set('validate-with', 'pacemaker-4.0'),
      nvpair: (pair, rewriter) => option(pair, rewriter, provenance, report),
      date_spec: (spec, rewriter) => withoutMoon(spec, rewriter, provenance, report),
      'fencing-level': (level, rewriter) => (xpathNumber(level.get('index')) > 9 ? undefined : sorted(level, rewriter)),
    },
    other: sorted,
  });
}

const NVSETS = new Set(['cluster_property_set', 'instance_attributes', 'meta_attributes', 'utilization']);
const isNvset = (node: Node): node is Element => node.kind === 'element' && NVSETS.has(node.name);

function sorted(element: Element, rewriter: Rewriter): Element {
  const sets = element.children.filter(isNvset);
  if (sets.length === 0) return rewriter.copy(element);
  const rest = element.children.filter((child) => !isNvset(child));
  return rewriter.copy(element, [...rest, ...sets.sort(byPrecedence)]);
}

/** `cib-bootstrap-options` first, then by score; equal ones stay in order. */
function byPrecedence(a: Element, b: Element): number {
  const ranksA = ranks(a);
  const ranksB = ranks(b);
  for (let i = 0; i < ranksA.length; i++) {
    const difference = (ranksB[i] as number) - (ranksA[i] as number);
    if (difference !== 0 && !Number.isNaN(difference)) return difference;
  }
  return 0;
}

/**
 * Sort keys, most significant first. A number with a plus sign is valid in the schema but not in XPath, and sorts last.
 */
function ranks(set: Element): number[] {
  const score = set.get('score');
  const value = xpathNumber(score);
  return [
    Number(set.name === 'cluster_property_set' && set.id === 'cib-bootstrap-options'),
    Number(score === 'INFINITY' || score === '+INFINITY'),
    value > 0 ? value : Number.NEGATIVE_INFINITY,
    Number(score === undefined || value === 0),
    value < 0 ? value : Number.NEGATIVE_INFINITY,
    Number(score === '-INFINITY'),
  ];
}

/** A number as XPath reads it; anything else, a plus sign included, is not a number. */
function xpathNumber(text: string | undefined): number {
  return text !== undefined && /^\s*-?(\d+(\.\d*)?|\.\d+)\s*$/.test(text) ? Number(text) : Number.NaN;
}

const RENAMED: Readonly<Record<string, string>> = {
  'crmd-finalization-timeout': 'join-finalization-timeout',
  'crmd-integration-timeout': 'join-integration-timeout',
  'crmd-transition-delay': 'transition-delay',
};

/** Whether a cluster option has been removed. */
export const isRemovedOption = (name: string | undefined): boolean => name === 'remove-after-stop';

/**
 * Update an obsolete name or value of a cluster option.
 * @returns whether it changed
 */
export function upgradeOption(pair: Element): boolean {
  const name = pair.get('name') ?? '';
  if (Object.hasOwn(RENAMED, name)) pair.set('name', RENAMED[name] as string);
  else if (name === 'stonith-action' && pair.get('value') === 'poweroff') pair.set('value', 'off');
  else return false;
  return true;
}

function option(pair: Element, rewriter: Rewriter, provenance: Provenance, report: ReportChange): Element | undefined {
  const isClusterOption = pair.parent?.name === 'cluster_property_set';
  if (isClusterOption && isRemovedOption(pair.get('name'))) {
    report('warning', `Dropping nvpair ${pair.id ?? ''} because the remove-after-stop property is unsupported`);
    return undefined;
  }
  if (!pair.has('value')) return undefined;
  const copy = sorted(pair, rewriter);
  return isClusterOption && upgradeOption(copy) ? provenance.change(copy) : copy;
}

function withoutMoon(spec: Element, rewriter: Rewriter, provenance: Provenance, report: ReportChange): Element {
  const copy = sorted(spec, rewriter);
  if (!copy.unset('moon')) return copy;
  report(
    'warning',
    `Dropping moon attribute from date spec ${spec.id ?? ''} because moon phase is no longer supported`,
  );
  return provenance.change(copy);
}
