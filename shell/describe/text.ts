/** A description as text, for a screen of 80 columns. */

import { scoreText } from '../../cib/number/score.js';
import { groupBy } from '../../cib/order/lists.js';
import { momentText } from '../../cib/time/moment.js';
import { wrap } from '../../lib/command/wrap.js';
import type { Dependency } from '../../lib/scheduler/dependencies/dependencies.js';
import { replicaText } from '../../lib/services/replicas.js';
import { stateWord } from '../../lib/services/states.js';
import type { Description, NodeScore } from './description.js';
import type { EffectiveSetting } from './settings.js';

const LABEL_WIDTH = 12;
const TEXT_WIDTH = 80 - LABEL_WIDTH;
const MAX_FAILURES = 3;

type Part = string | false | null | undefined;

const joined = (separator: string, ...parts: Part[]): string => parts.filter(Boolean).join(separator);
const timeText = (time: string): string => momentText(Date.parse(time)).slice(0, -':00'.length);
const shortened = (line: string): string => (line.length > TEXT_WIDTH ? `${line.slice(0, TEXT_WIDTH - 3)}...` : line);

/** A command at the end gets a line of its own, however long, so that it can be pasted. */
function linesOf(entry: string): string[] {
  const [text = '', ...commands] = entry.replace(/\p{Cc}/gu, ' ').split(/(?<=:) (?=crm )/);
  return [...wrap(text, TEXT_WIDTH, 2), ...commands.map((command) => `  ${command}`)];
}

const field = (label: string, ...entries: Part[]): string[] =>
  entries
    .flatMap((entry) => (entry ? linesOf(entry) : []))
    .map((line, at) => (at === 0 ? `${label}:` : '').padEnd(LABEL_WIDTH) + line);

function originText({ origin, from, rule, varies, value }: EffectiveSetting): string {
  if (origin === 'agent') return "the agent's advice";
  const place = origin === 'default' ? from : joined(' ', origin, from);
  if (value === null) return `${place}, until rule ${rule} applies`;
  return joined(', ', place, rule ? `rule ${rule}` : varies && 'until a rule applies');
}

const pairText = ({ name, value }: EffectiveSetting): string =>
  value === null ? `${name} unset` : `${name}=${/^[^\s"]+$/.test(value) ? value : JSON.stringify(value)}`;

/** One entry for each origin, and in operations for each action. */
function settingLines(all: readonly EffectiveSetting[], kind: string): string[] {
  const settings = all.filter(({ section }) => section.split(' ')[0] === kind);
  return [...groupBy(settings, ({ section }) => section)].flatMap(([section, ofSection]) => {
    const parts = [...groupBy(ofSection, originText)].map(
      ([origin, each]) => `${each.map(pairText).join(' ')} (${origin})`,
    );
    return kind === 'op' ? `${section.slice('op '.length)} ${parts.join(' ')}` : parts;
  });
}

/**
 * Resources with the same reason share an entry.
 * @param side the side to list; `id` is on the other
 */
export function dependencyLines(
  id: string,
  dependencies: readonly Dependency[],
  side: 'needs' | 'dependent',
): string[] {
  const nameOf = (each: Dependency, end: typeof side): string =>
    joined(':', each[end], end === 'needs' ? each.role : each.dependentRole);
  const reasonOf = (each: Dependency): string => {
    const own = nameOf(each, side === 'needs' ? 'dependent' : 'needs');
    return joined(
      ', ',
      joined(' ', !each.mandatory && 'optional', each.kind, each.source),
      each.anyOf && 'any one',
      own !== id && `for ${own}`,
      each.via && `via ${each.via}`,
    );
  };
  return [...groupBy(dependencies, reasonOf)].map(
    ([reason, same]) => `${same.map((each) => nameOf(each, side)).join(', ')} (${reason})`,
  );
}

export function locationLines({ id, kind, locations }: Pick<Description, 'id' | 'kind' | 'locations'>): string[] {
  const reasonOf = ({ id: source, resource, role, expires }: NodeScore): string =>
    joined(
      ', ',
      source,
      role,
      kind !== 'node' && resource !== id && `for ${resource}`,
      expires && `until ${timeText(expires)}`,
    );
  const scoreOf = ({ resource, node, score }: NodeScore): string =>
    `${kind === 'node' ? resource : node} ${scoreText(score)}`;
  return [...groupBy(locations, reasonOf)].map(([reason, same]) => `${same.map(scoreOf).join(', ')} (${reason})`);
}

const failureLines = ({ id, failures }: Description): Part[] => [
  ...failures
    .slice(0, MAX_FAILURES)
    .map(({ time, resource, operation, node, reason, result }) =>
      joined(' ', time && timeText(time), resource !== id && resource, operation, `on ${node}: ${reason ?? result}`),
    ),
  failures.length > MAX_FAILURES && `and ${failures.length - MAX_FAILURES} more; see \`get failures ${id}\``,
];

function fencedText({ id, lastFencing }: Description): Part {
  if (!lastFencing) return undefined;
  const { time, action, delegate, device } = lastFencing;
  const what = joined(' ', timeText(time), action, delegate && `by ${delegate}`, device && `with ${device}`);
  return `${what}; see \`history why ${id}\``;
}

const stateText = ({ id, kind, state, isDown, nodes, promoted, dc }: Description): string =>
  joined(
    '; ',
    joined(isDown && state === 'degraded' ? ', but active on ' : ' on ', stateWord(state, isDown), nodes.join(', ')),
    promoted.length > 0 && `promoted on ${promoted.join(', ')}`,
    dc && 'DC',
    ['multi-active', 'failed', 'unknown', 'down', 'degraded'].includes(state) &&
      `see \`${kind === 'tag' || kind === 'template' ? 'get services' : 'resource why'} ${id}\``,
  );

const changeLines = ({ changes = [] }: Description): string[] =>
  changes.map((each) =>
    shortened(`${timeText(each.time)} ${each.revision} ${each.user}: ${each.comment ?? each.command}`),
  );

const stagedLines = ({ staged }: Description): string[] =>
  field('Staged', staged && 'the settings include the staged edits; the state is the present one');

/** A constraint or another object without a state. Its definition begins with its kind and id. */
function objectText(description: Description): string {
  const { definition, members, needs, at } = description;
  const lines = [
    definition,
    ...stagedLines(description),
    ...field('Resources', members.map(({ id, state }) => `${id} (${state})`).join(', ')),
    ...field('Tags', description.tags.join(', ')),
    ...field('Rules at', at && timeText(at)),
    ...field('Locations', ...locationLines(description)),
    ...field('Effect', ...needs.map(effectText)),
    ...field('Changes', ...changeLines(description)),
  ];
  return `${lines.join('\n')}\n`;
}

const effectText = ({ dependent, dependentRole, needs, role, kind, mandatory, anyOf }: Dependency): string =>
  joined(
    ' ',
    joined(':', dependent, dependentRole),
    kind === 'anti-colocation' ? 'avoids' : 'needs',
    joined(':', needs, role),
    `(${joined(', ', joined(' ', !mandatory && 'optional', kind), anyOf && 'any one')})`,
  );

export function descriptionText(description: Description): string {
  if (description.definition !== undefined) return objectText(description);
  const { id, kind, type, parent, at, settings, needs, neededBy, members, stopsWith } = description;
  const isNode = kind === 'node';
  const unmatched = description.unmatchedRules?.join(', ');
  const usual = isNode || description.nodes.length > 0 ? 'running' : description.state;
  const related = (all: readonly Dependency[], side: 'needs' | 'dependent', avoids: boolean): string[] =>
    dependencyLines(
      id,
      all.filter((each) => (each.kind === 'anti-colocation') === avoids),
      side,
    );
  const lines = [
    joined(' ', kind, id, type && type !== 'cluster' && `(${type})`, parent && `in ${parent}`),
    ...stagedLines(description),
    ...field('About', description.description),
    ...field('State', stateText(description)),
    ...field('Replicas', ...(description.replicas ?? []).map((each) => `${each.node} ${replicaText(each)}`)),
    ...field(
      isNode ? 'Services' : kind === 'template' ? 'Used by' : 'Members',
      members
        .map((each) => joined(' ', each.id, each.state !== usual && `(${stateWord(each.state, each.isDown)})`))
        .join(', '),
    ),
    ...field('Tags', description.tags.join(', ')),
    ...field('Rules at', at && timeText(at)),
    ...field('Obstacles', description.holds.join(', ')),
    ...field('Params', ...settingLines(settings, 'params')),
    ...field('Attributes', ...settingLines(settings, 'attributes')),
    ...field('Meta', ...settingLines(settings, 'meta')),
    ...field(isNode ? 'Capacity' : 'Uses', ...settingLines(settings, 'utilization')),
    ...field('Operations', ...settingLines(settings, 'op')),
    ...field('Locations', ...locationLines(description), unmatched && `no node matches (${unmatched})`),
    ...field(
      'Fencing',
      ...(description.fencingLevels ?? []).map(
        ({ index, target, devices }) => `level ${index} for ${target}: ${devices.join(', ')}`,
      ),
    ),
    ...field('Needs', ...related(needs, 'needs', false)),
    ...field('Also needs', description.indirectNeeds?.join(', ')),
    ...field('Avoids', ...related(needs, 'needs', true)),
    ...field('Needed by', ...related(neededBy, 'dependent', false)),
    ...field('Avoided by', ...related(neededBy, 'dependent', true)),
    ...field('Also stops', stopsWith.flatMap((each) => (each.whole ? each.service : each.resources)).join(', ')),
    ...field('Fenced', fencedText(description)),
    ...field('Failures', ...failureLines(description)),
    ...field('Changes', ...changeLines(description)),
  ];
  return `${lines.join('\n')}\n`;
}
