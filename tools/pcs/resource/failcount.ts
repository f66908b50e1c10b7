import { groupBy } from '../../../cib/order/lists.js';
import { transientAttributes } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { PcsCommand } from '../cli/command.js';
import { Refused } from '../cli/errors.js';
import { idAndPairs } from '../cli/words.js';
import { byCharacters } from '../output/text.js';
import { operationSeconds, TIMES } from '../validation/values.js';

interface Failure {
  readonly node: string;
  readonly resource: string;
  readonly operation: string;
  /** Milliseconds. */
  readonly interval: string;
  /** Infinity after a fatal failure. */
  readonly count: number;
}

/** Read fail counts from node attributes such as `fail-count-a#monitor_10000`. */
function readFailCounts(status: Element | undefined): Failure[] {
  return (status?.elements('node_state') ?? []).flatMap((state) => {
    return [...transientAttributes(state).values()].flatMap(([name, value]) => {
      const found = /^fail-count-([^#:]+)(?::[^#]*)?#(.+)_(\d+)$/.exec(name);
      if (!found) return [];
      const [, resource = '', operation = '', interval = ''] = found;
      const count = value.toUpperCase() === 'INFINITY' ? Infinity : Number.parseInt(value, 10);
      // An unparsable count means at least one failure.
      return [
        { node: state.get('uname') ?? '', resource, operation, interval, count: Number.isNaN(count) ? 1 : count },
      ];
    });
  });
}

/** Group by key, sorted by key. */
const sortedGroups = (failures: readonly Failure[], keyOf: (failure: Failure) => string): [string, Failure[]][] =>
  [...groupBy(failures, keyOf)].sort(([a], [b]) => byCharacters(a, b));

const total = (failures: readonly Failure[]): string => {
  const sum = failures.reduce((count, failure) => count + failure.count, 0);
  return sum === Infinity ? 'INFINITY' : String(sum);
};

export const failcount: PcsCommand = {
  syntax: '[<resource id>] [node=<node>] [operation=<operation> [interval=<interval>]] [--full]',
  help: 'Show fail counts by resource and node; --full lists each operation.',
  options: ['f', 'full'],
  async run(words, context) {
    const { id, options: filter } = idAndPairs(words, ['node', 'operation', 'interval']);
    const [node, operation, interval] = ['node', 'operation', 'interval'].map((name) => filter.get(name));
    if (interval !== undefined && operation === undefined) {
      throw new Refused("If option 'interval' is specified, option 'operation' must be specified as well");
    }
    const seconds = interval === undefined ? undefined : operationSeconds(interval);
    if (interval !== undefined && seconds === undefined) {
      throw new Refused(`'${interval}' is not a valid interval value, use ${TIMES}`);
    }
    const { output } = await (await context.cib()).call({ operation: 'query', section: 'status' });
    const found = readFailCounts(output).filter(
      (failure) =>
        (id === undefined || failure.resource === id) &&
        (node === undefined || failure.node === node) &&
        (operation === undefined || failure.operation === operation) &&
        (seconds === undefined || failure.interval === String(1000 * seconds)),
    );
    const headline = (title: string, resource: string | undefined): string =>
      [
        title,
        ...(operation ? [`for operation '${operation}'`] : []),
        ...(operation && interval ? [`with interval '${interval}'`] : []),
        ...(resource ? [`${operation ? 'of' : 'for'} resource '${resource}'`] : []),
        ...(node ? [`on node '${node}'`] : []),
      ].join(' ');
    if (found.length === 0) return { text: () => [headline('No failcounts', id)] };
    const nodeLines = ([name, failures]: [string, Failure[]]): string[] => {
      if (!context.has('full')) return [`  ${name}: ${total(failures)}`];
      const each = sortedGroups(failures, (failure) => `${failure.operation} ${failure.interval}ms`);
      return [`  ${name}:`, ...each.map(([label, entries]) => `    ${label}: ${total(entries)}`)];
    };
    return {
      text: () =>
        sortedGroups(found, ({ resource }) => resource).flatMap(([resource, failures]) => [
          headline('Failcounts', resource),
          ...sortedGroups(failures, (failure) => failure.node).flatMap(nodeLines),
        ]),
    };
  },
};
