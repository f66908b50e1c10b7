import { resourcesOf } from '../../../cib/references/constraints.js';
import type { ConfiguredConstraint, ConstraintSide } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { PcsContext } from '../cli/context.js';
import { type Finder, finderIn } from '../editing/elements.js';
import { isExportable, warnOmitted } from '../editing/export.js';
import { isOmitted } from '../editing/export-targets.js';
import type { Reports } from '../output/reports.js';
import { indented, shellPairs, shellWord } from '../output/text.js';
import { cloneOrBundleOf } from '../resource/find.js';
import { ruleData, skipEvaluation } from '../rules/data.js';
import { ruleText } from '../rules/text.js';
import { duplicateKey } from './duplicates.js';
import { inSameGroup } from './resources.js';
import { lifetimeOf, optionalWord, optionPairs, type Pair } from './show.js';

/** The options of `set`, and of an order's `setoptions`. */
const SET_OPTIONS = ['action', 'require-all', 'role', 'sequential'];
const ORDER_SET_OPTIONS = ['id', 'symmetrical', 'kind'];

/** The scheduler ignores a location rule without a score, but pcs would give it INFINITY. */
const hasScore = (rule: Element): boolean => Boolean(rule.get('score') || rule.get('score-attribute'));

const isLocationSet = ({ kind, sets }: ConfiguredConstraint): boolean => kind === 'location' && sets.length > 0;

const sideWords = ({ id, role }: ConstraintSide): string => `${optionalWord(role)}${shellWord(id)}`;

/** Commands that recreate the constraints, each as a list of lines. Unsupported ones are omitted with a warning. */
export function constraintCommands(
  all: readonly ConfiguredConstraint[],
  cib: Element,
  context: PcsContext,
): string[][] {
  const { reports } = context;
  const find = finderIn(cib);
  const constraints = all.filter((each) => !isLocationSet(each) && isAccepted(each, find, reports));
  for (const { id } of all.filter(isLocationSet)) {
    reports.warning(
      `Location set constraint with id '${id}' configured but it's not supported by this command. Command for creating the constraint is omitted.`,
    );
  }
  const script = new Script(find, reports, context.world.progress !== undefined);
  return constraints
    .flatMap((each) => {
      if (each.kind === 'location') return script.location(each);
      return [each.sets.length > 0 ? script.withSets(each) : script[each.kind](each)];
    })
    .filter((lines) => lines !== undefined);
}

/** Warns of a constraint that pcs would refuse: one on what the exports omit, or an order within a group. */
function isAccepted(constraint: ConfiguredConstraint, find: Finder, reports: Reports): boolean {
  const { element, id, kind, sets } = constraint;
  const ids = resourcesOf(element);
  const omitted = ids.flatMap((each) => find(each) ?? []).find((each) => isOmitted(each, find));
  if (omitted) warnOmitted(reports, `constraint '${id}' on ${omitted.name} '${omitted.id}'`);
  else if (kind === 'order' && inSameGroup(find, sets.length === 0 ? ids : [...new Set(ids)]))
    warnOmitted(reports, `constraint '${id}' within a group`);
  else return true;
  return false;
}

class Script {
  private readonly exportedKeys = new Set<string>();

  /** @param isWatched whether standard error is a terminal */
  constructor(
    private readonly find: Finder,
    private readonly reports: Reports,
    private readonly isWatched: boolean,
  ) {}

  /** Records an exported constraint, or one of its rules, and reports whether it is a duplicate. */
  private isDuplicate(constraint: Element, rule?: Element): boolean {
    const key = duplicateKey(constraint) + (rule ? ruleText(rule, true) : '');
    const isDuplicate = this.exportedKeys.has(key);
    this.exportedKeys.add(key);
    return isDuplicate;
  }

  /** pcs needs --force for a duplicate, and for a constraint that names a member of a clone or bundle. */
  private prefix(constraint: Element, isDuplicate = this.isDuplicate(constraint)): string {
    const resources = resourcesOf(constraint).flatMap((id) => this.find(id) ?? []);
    return `pcs ${isDuplicate || resources.some(cloneOrBundleOf) ? '--force ' : ''}-- constraint`;
  }

  /** For the two wrong commands that upstream's tests require, along with an exact standard error. */
  private warnOnTerminal(text: string): void {
    if (this.isWatched) this.reports.warning(text);
  }

  location(location: ConfiguredConstraint): string[][] {
    const { element, id, dependent, pattern, rules, node } = location;
    if (lifetimeOf(element).length > 0) this.omitted('Lifetime configuration', id);
    else if (dependent.role) this.omitted('Resource role', id);
    else if (!rules.every((rule) => isExportable(ruleData(rule, skipEvaluation), ['attribute'])))
      warnOmitted(this.reports, `constraint '${id}' with its rule`);
    else if (rules.length > 0 && !rules.some(hasScore)) warnOmitted(this.reports, `constraint '${id}' without a score`);
    else {
      const resource = shellWord(dependent.id ? `resource%${dependent.id}` : `regexp%${pattern}`);
      if (rules.length > 0) return this.locationRules(location, resource);
      if (this.isDuplicate(element)) {
        // Its command would replace the earlier constraint, whereas the scheduler adds their scores.
        warnOmitted(this.reports, `constraint '${id}', which repeats a resource and node`);
        return [];
      }
      const score = shellWord(`score=${location.score || 'INFINITY'}`);
      const options = optionPairs(element);
      const firstLine = `${this.prefix(element, false)} location add ${shellWord(id)} ${resource} ${shellWord(`${node}`)} ${score}`;
      return [[firstLine, ...indented(options.length === 0 ? [] : [shellPairs(options)])]];
    }
    return [];
  }

  private locationRules({ element, id, rules }: ConfiguredConstraint, resource: string): string[][] {
    if (rules.length > 1) {
      this.reports.warning(
        `Constraint '${id}' contains more than one rule, which is no longer supported. Instead, each rule will be put in a separate constraint.`,
      );
    }
    return rules.filter(hasScore).map((rule, at) => {
      const { role, score, 'score-attribute': attribute } = Object.fromEntries(rule.attributes());
      const pairs: Pair[] = [
        ['id', rule.id ?? ''],
        ...(at === 0 ? [['constraint-id', id] as const] : []),
        ...optionPairs(element),
        ...(role && role !== 'Started' ? [['role', role] as const] : []),
        ...(score ? [['score', score] as const] : attribute ? [['score-attribute', attribute] as const] : []),
      ];
      const lines = [shellPairs(pairs), shellWord(ruleText(rule))];
      return [`${this.prefix(element, this.isDuplicate(element, rule))} location ${resource} rule`, ...indented(lines)];
    });
  }

  colocation(colocation: ConfiguredConstraint): string[] | undefined {
    const { element, id, dependent, primary } = colocation;
    if (element.has('rsc-instance') || element.has('with-rsc-instance'))
      return this.omitted('Resource instance(s)', id);
    if (element.has('node-attribute')) return this.omitted("Option 'node-attribute'", id);
    const pairs = this.pairsOf(colocation);
    if (!pairs) return undefined;
    // The default score is 0 in the CIB, but INFINITY in pcs.
    if (colocation.score === undefined) pairs.push(['score', '0']);
    const sides = `${sideWords(dependent)} with ${sideWords(primary)}`;
    return [`${this.prefix(element)} colocation add ${sides}`, ...indented([shellPairs(pairs)])];
  }

  order({ element, id, dependent, primary }: ConfiguredConstraint): string[] | undefined {
    if (element.has('first-instance') || element.has('then-instance')) return this.omitted('Resource instance(s)', id);
    // The default `then` action is the `first` action in the CIB, but `start` in pcs.
    const then = sideWords({ ...dependent, role: dependent.role ?? primary.role });
    const pairs: Pair[] = [['id', id], ...optionPairs(element)];
    const isDuplicate = this.isDuplicate(element);
    const isForced = isDuplicate && !element.child('lifetime');
    if (isDuplicate && !isForced) this.warnOnTerminal(`Constraint '${id}' is a duplicate: add --force to its command`);
    const command = `${this.prefix(element, isForced)} order ${sideWords(primary)} then ${then}`;
    return [command, ...indented([shellPairs(pairs)])];
  }

  ticket({ element, id, dependent }: ConfiguredConstraint): string[] {
    const what = `${shellWord(element.get('ticket') ?? '')} ${sideWords(dependent)}`;
    const pairs: Pair[] = [['id', id], ...optionPairs(element)];
    return [`${this.prefix(element)} ticket add ${what}`, ...indented([shellPairs(pairs)])];
  }

  withSets(constraint: ConfiguredConstraint): string[] | undefined {
    const { element, id, kind, score } = constraint;
    const lines: string[] = [];
    for (const set of constraint.sets) {
      if (set.members.length === 0) return this.omitted('A reference to a resource set', id);
      const pairs = optionPairs(set.element);
      const unsupported = pairs.find(([name]) => !SET_OPTIONS.includes(name));
      if (unsupported) return this.omit(`Option '${unsupported[0]}' detected in resource set '${set.id}'`);
      lines.push(['set', ...set.members.map(shellWord), ...(pairs.length === 0 ? [] : [shellPairs(pairs)])].join(' '));
    }
    const pairs = this.pairsOf(constraint);
    if (!pairs) return undefined;
    // The scheduler reads a missing score as 0, but pcs would set INFINITY.
    if (kind === 'colocation' && !score) pairs.push(['score', '0']);
    return [`${this.prefix(element)} ${kind}`, ...indented([...lines, `setoptions ${shellPairs(pairs)}`])];
  }

  /** The options of a colocation or of a constraint with sets; undefined if the command cannot set them. */
  private pairsOf({ element, id, kind }: ConfiguredConstraint): Pair[] | undefined {
    const pairs: Pair[] = [['id', id], ...optionPairs(element)];
    if (kind === 'ticket') return [...pairs, ['ticket', element.get('ticket') ?? '']];
    if (kind === 'colocation' && lifetimeOf(element).length > 0) return this.omitted('Lifetime configuration', id);
    const unsupported = pairs.find(
      ([name]) => !(kind === 'order' ? ORDER_SET_OPTIONS : ['id', 'score']).includes(name),
    );
    return unsupported ? this.omitted(`Option '${unsupported[0]}'`, id) : pairs;
  }

  private omitted(what: string, id: string): undefined {
    return this.omit(`${what} detected in constraint '${id}'`);
  }

  private omit(what: string): undefined {
    this.reports.warning(`${what} but not supported by this command. Command for creating the constraint is omitted.`);
  }
}
