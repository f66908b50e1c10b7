import { sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { PcsContext } from '../cli/context.js';
import { isExportable, warnOmitted } from '../editing/export.js';
import type { Reports } from '../output/reports.js';
import { indented, shellPairs, shellWord } from '../output/text.js';
import type { RuleData } from '../rules/data.js';
import type { Colocation, Constraints, Location, Order, SetOfResources, Ticket, WithSets } from './data.js';
import { duplicateTracker, needingForce, withoutRefused } from './script-limits.js';
import {
  colocationOptions,
  locationOptions,
  optionalWord,
  orderOptions,
  type Pair,
  setOptions,
  ticketOptions,
} from './show.js';

/** The options of `set`, and of an order's `setoptions`. */
const SET_OPTIONS = ['action', 'require-all', 'role', 'sequential'];
const ORDER_SET_OPTIONS = ['id', 'symmetrical', 'kind'];

/** The scheduler ignores a location rule without a score, but pcs would give it INFINITY. */
const hasScore = ({ options }: RuleData): boolean => Boolean(options['score'] || options['score-attribute']);

/** Commands that recreate the constraints, each as a list of lines. Unsupported ones are omitted with a warning. */
export function constraintCommands(all: Constraints, cib: Element, context: PcsContext): string[][] {
  const { reports } = context;
  const constraints = withoutRefused(all, cib, reports);
  const script = new Script(cib, reports, context.world.progress !== undefined);
  for (const { attributes } of constraints.location_set) {
    reports.warning(
      `Location set constraint with id '${attributes.constraint_id}' configured but it's not supported by this command. Command for creating the constraint is omitted.`,
    );
  }
  const commands = [
    ...constraints.location.flatMap((each) => script.location(each)),
    ...constraints.colocation.map((each) => script.colocation(each)),
    ...constraints.colocation_set.map((each) => script.colocationSet(each)),
    ...constraints.order.map((each) => script.order(each)),
    ...constraints.order_set.map((each) => script.withSets('order', each, () => script.orderSetPairs(each.attributes))),
    ...constraints.ticket.map((each) => script.ticket(each)),
    ...constraints.ticket_set.map((each) =>
      script.withSets('ticket', each, () => [
        ['id', each.attributes.constraint_id],
        ...ticketOptions(each.attributes),
        ['ticket', each.attributes.ticket],
      ]),
    ),
  ];
  return commands.filter((lines) => lines !== undefined);
}

class Script {
  /** The ids of the constraints that pcs creates only with --force, even if they are not duplicates. */
  private readonly forced: ReadonlySet<string>;
  private readonly withLifetime: ReadonlySet<string | undefined>;
  private readonly isDuplicate: (id: string, ruleId?: string) => boolean;

  /** @param isWatched whether standard error is a terminal */
  constructor(
    cib: Element,
    private readonly reports: Reports,
    private readonly isWatched: boolean,
  ) {
    this.forced = needingForce(cib);
    const orders = sectionEntries(cib, 'constraints', 'rsc_order');
    this.withLifetime = new Set(orders.filter((order) => order.child('lifetime')).map(({ id }) => id));
    this.isDuplicate = duplicateTracker(cib);
  }

  private prefix(
    { constraint_id: id }: { readonly constraint_id: string },
    isDuplicate = this.isDuplicate(id),
  ): string {
    return `pcs ${isDuplicate || this.forced.has(id) ? '--force ' : ''}-- constraint`;
  }

  /** For the two wrong commands that upstream's tests require, along with an exact standard error. */
  private warnOnTerminal(text: string): void {
    if (this.isWatched) this.reports.warning(text);
  }

  location(location: Location): string[][] {
    const { attributes, resource_id, resource_pattern, role } = location;
    const { constraint_id: id, rules, node } = attributes;
    if (attributes.lifetime.length > 0) this.omitted('Lifetime configuration', id);
    else if (role) this.omitted('Resource role', id);
    else if (!rules.every((rule) => isExportable(rule, ['attribute'])))
      warnOmitted(this.reports, `constraint '${id}' with its rule`);
    else if (rules.length > 0 && !rules.some(hasScore)) warnOmitted(this.reports, `constraint '${id}' without a score`);
    else {
      const resource = shellWord(resource_id ? `resource%${resource_id}` : `regexp%${resource_pattern}`);
      if (rules.length > 0) return this.locationRules(location, resource);
      if (this.isDuplicate(id)) {
        // Its command would replace the earlier constraint, whereas the scheduler adds their scores.
        warnOmitted(this.reports, `constraint '${id}', which repeats a resource and node`);
        return [];
      }
      const score = shellWord(`score=${attributes.score || 'INFINITY'}`);
      const options = locationOptions(attributes);
      const firstLine = `${this.prefix(attributes, false)} location add ${shellWord(id)} ${resource} ${shellWord(`${node}`)} ${score}`;
      return [[firstLine, ...indented(options.length === 0 ? [] : [shellPairs(options)])]];
    }
    return [];
  }

  private locationRules({ attributes }: Location, resource: string): string[][] {
    const { constraint_id: id, rules } = attributes;
    if (rules.length > 1) {
      this.reports.warning(
        `Constraint '${id}' contains more than one rule, which is no longer supported. Instead, each rule will be put in a separate constraint.`,
      );
    }
    return rules.filter(hasScore).map((rule, at) => {
      const { role, score, 'score-attribute': attribute } = rule.options;
      const pairs: Pair[] = [
        ['id', rule.id],
        ...(at === 0 ? [['constraint-id', id] as const] : []),
        ...locationOptions(attributes),
        ...(role && role !== 'Started' ? [['role', role] as const] : []),
        ...(score ? [['score', score] as const] : attribute ? [['score-attribute', attribute] as const] : []),
      ];
      const lines = [shellPairs(pairs), shellWord(rule.as_string)];
      return [
        `${this.prefix(attributes, this.isDuplicate(id, rule.id))} location ${resource} rule`,
        ...indented(lines),
      ];
    });
  }

  colocation(colocation: Colocation): string[] | undefined {
    const { attributes, resource_id, with_resource_id } = colocation;
    const id = attributes.constraint_id;
    if (colocation.resource_instance !== null || colocation.with_resource_instance !== null) {
      return this.omitted('Resource instance(s)', id);
    }
    if (colocation.node_attribute !== null) return this.omitted("Option 'node-attribute'", id);
    // The default score is 0 in the CIB, but INFINITY in pcs.
    const pairs = this.colocationPairs({ ...attributes, score: attributes.score ?? '0' });
    if (!pairs) return undefined;
    const first = `${optionalWord(colocation.resource_role)}${shellWord(resource_id)}`;
    const second = `${optionalWord(colocation.with_resource_role)}${shellWord(with_resource_id)}`;
    return [`${this.prefix(attributes)} colocation add ${first} with ${second}`, ...indented([shellPairs(pairs)])];
  }

  colocationSet(constraint: Constraints['colocation_set'][number]): string[] | undefined {
    const { attributes } = constraint;
    const lines = this.withSets('colocation', constraint, () => this.colocationPairs(attributes));
    if (lines && !attributes.score) {
      this.warnOnTerminal(
        `Constraint '${attributes.constraint_id}' has no score, but its command sets INFINITY: add score=0 to its setoptions`,
      );
    }
    return lines;
  }

  private colocationPairs(attributes: Colocation['attributes']): Pair[] | undefined {
    const id = attributes.constraint_id;
    if (attributes.lifetime.length > 0) return this.omitted('Lifetime configuration', id);
    if (attributes.influence) return this.omitted("Option 'influence'", id);
    return [['id', id], ...colocationOptions(attributes)];
  }

  order(order: Order): string[] | undefined {
    const { attributes } = order;
    if (order.first_resource_instance !== null || order.then_resource_instance !== null) {
      return this.omitted('Resource instance(s)', attributes.constraint_id);
    }
    const first = `${optionalWord(order.first_action)}${shellWord(order.first_resource_id)}`;
    // The default `then` action is the `first` action in the CIB, but `start` in pcs.
    const then = `${optionalWord(order.then_action ?? order.first_action)}${shellWord(order.then_resource_id)}`;
    const pairs: Pair[] = [['id', attributes.constraint_id], ...orderOptions(attributes)];
    const isDuplicate = this.isDuplicate(attributes.constraint_id);
    const isForced = isDuplicate && !this.withLifetime.has(attributes.constraint_id);
    if (isDuplicate && !isForced)
      this.warnOnTerminal(`Constraint '${attributes.constraint_id}' is a duplicate: add --force to its command`);
    return [`${this.prefix(attributes, isForced)} order ${first} then ${then}`, ...indented([shellPairs(pairs)])];
  }

  orderSetPairs(attributes: Order['attributes']): Pair[] | undefined {
    const pairs: Pair[] = [['id', attributes.constraint_id], ...orderOptions(attributes)];
    const unsupported = pairs.find(([name]) => !ORDER_SET_OPTIONS.includes(name));
    return unsupported ? this.omitted(`Option '${unsupported[0]}'`, attributes.constraint_id) : pairs;
  }

  ticket({ attributes, role, resource_id }: Ticket): string[] {
    const what = `${shellWord(attributes.ticket)} ${optionalWord(role)}${shellWord(resource_id)}`;
    const pairs: Pair[] = [['id', attributes.constraint_id], ...ticketOptions(attributes)];
    return [`${this.prefix(attributes)} ticket add ${what}`, ...indented([shellPairs(pairs)])];
  }

  /** @param options returns the constraint-level options, or undefined if the command cannot set them */
  withSets(kind: string, constraint: WithSets, options: () => Pair[] | undefined): string[] | undefined {
    const lines: string[] = [];
    for (const set of constraint.resource_sets) {
      if (set.resources_ids.length === 0)
        return this.omitted('A reference to a resource set', constraint.attributes.constraint_id);
      const line = this.set(set);
      if (line === undefined) return undefined;
      lines.push(line);
    }
    const pairs = options();
    return (
      pairs && [
        `${this.prefix(constraint.attributes)} ${kind}`,
        ...indented([...lines, `setoptions ${shellPairs(pairs)}`]),
      ]
    );
  }

  private set(set: SetOfResources): string | undefined {
    const pairs = setOptions(set);
    const unsupported = pairs.find(([name]) => !SET_OPTIONS.includes(name));
    if (unsupported) return this.omit(`Option '${unsupported[0]}' detected in resource set '${set.set_id}'`);
    return ['set', ...set.resources_ids.map(shellWord), ...(pairs.length === 0 ? [] : [shellPairs(pairs)])].join(' ');
  }

  private omitted(what: string, id: string): undefined {
    return this.omit(`${what} detected in constraint '${id}'`);
  }

  private omit(what: string): undefined {
    this.reports.warning(`${what} but not supported by this command. Command for creating the constraint is omitted.`);
  }
}
