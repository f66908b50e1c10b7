import { Element } from '../../../cib/xml/element.js';
import { HIGHEST_LEVEL } from '../../../lib/clients/fencer/fencer.js';
import { FENCING_TOPOLOGY } from '../../../lib/editing/objects.js';
import { fromSources, withWords } from '../../grammar/expectation.js';
import type { ObjectSyntax } from '../kind.js';

/** A level's target in crm syntax; undefined if it has none. */
export function targetOf(level: Element): string | undefined {
  const pattern = level.get('target-pattern');
  if (pattern !== undefined) return `pattern:${pattern}`;
  const attribute = level.get('target-attribute');
  if (attribute !== undefined) return `attr:${attribute}=${level.get('target-value')}`;
  const target = level.get('target');
  return target === undefined ? undefined : `${target}:`;
}

export const TARGET = withWords(
  fromSources('<node>:', (sources) => sources.nodes().map((node) => `${node}:`)),
  'pattern:',
  'attr:',
);
export const DEVICES = fromSources('<device>[,<device>]', (sources) => sources.devices());
const TARGET_WORDS = /attr:([^=]+)=(.*[^:])|pattern:(.+)|([^:]+):/i;

interface Level {
  readonly target: Readonly<Record<string, string>>;
  /** Levels with the same key are numbered consecutively from 1. */
  readonly counterKey: string;
  readonly devices: string;
}

export const FENCING_TOPOLOGY_SYNTAX: ObjectSyntax = {
  kind: FENCING_TOPOLOGY,
  aliases: ['fencing-topology'],
  minArguments: 0,
  write(topology, { paint, nodeCount }) {
    const targets = new Map<string, Map<number, string>>();
    for (const level of topology.elements('fencing-level')) {
      const target = targetOf(level);
      if (target === undefined) return undefined;
      const levels = targets.get(target) ?? new Map<number, string>();
      targets.set(target, levels.set(Number(level.get('index')), level.get('devices') ?? ''));
    }
    const lists = [...targets].map(([target, levels]) => {
      const devices = [...levels].sort(([a], [b]) => a - b).map(([, names]) => names);
      return { target, devices: devices.join(' ') };
    });
    const keyword = paint.keyword('fencing_topology');
    const isForAll = lists.length === nodeCount && topology.elements().every((level) => level.has('target'));
    if (isForAll && new Set(lists.map(({ devices }) => devices)).size === 1) {
      return [`${keyword} ${lists[0]?.devices}`];
    }
    return [keyword, ...lists.map(({ target, devices }) => `${target} ${devices}`)];
  },
  read(reader, context) {
    const levels: Level[] = [];
    const forAllNodes: string[] = [];
    let target: Omit<Level, 'devices'> | undefined;
    while (!reader.done) {
      const match = reader.take(TARGET_WORDS, TARGET);
      if (match) {
        reader.beginClause();
        target = targetFrom(match);
        reader.expect(DEVICES);
        const at = reader.at - 1;
        if (reader.done || reader.take(TARGET_WORDS, TARGET))
          reader.fail(`Expected a fence device after ${match[0]}`, at);
      } else {
        const devices = reader.any(DEVICES);
        if (target) levels.push({ ...target, devices });
        else forAllNodes.push(devices);
      }
    }
    reader.expect(TARGET);
    reader.expect(DEVICES);
    if (forAllNodes.length > 0 && context.nodes().length === 0) {
      reader.fail(
        `No node is configured that ${forAllNodes[0]} could fence: expected <node>: or pattern:<regex> before it`,
        1,
      );
    }
    const everywhere = context
      .nodes()
      .flatMap((node) => forAllNodes.map((devices) => ({ target: { target: node }, counterKey: node, devices })));
    return topologyOf([...everywhere, ...levels]);
  },
};

function targetFrom([, attribute, value = '', pattern, node = '']: RegExpExecArray): Omit<Level, 'devices'> {
  if (attribute !== undefined) {
    return { target: { 'target-attribute': attribute, 'target-value': value }, counterKey: attribute };
  }
  if (pattern !== undefined) return { target: { 'target-pattern': pattern }, counterKey: pattern };
  return { target: { target: node }, counterKey: node };
}

/** The attributes of a level for a target in crm syntax. */
export function parseTarget(text: string): Level['target'] | undefined {
  const match = TARGET_WORDS.exec(text);
  return match?.[0] === text ? targetFrom(match).target : undefined;
}

function indexesBy(levels: readonly Level[], keyOf: (level: Level) => string): number[] {
  const counts = new Map<string, number>();
  return levels.map(keyOf).map((key) => {
    const index = (counts.get(key) ?? 0) + 1;
    counts.set(key, index);
    return index;
  });
}

/** crmsh uses one counter for all values of an attribute. Existing CIBs have that numbering, so keep it if valid. */
function topologyOf(levels: readonly Level[]): Element {
  let indexes = indexesBy(levels, ({ counterKey }) => counterKey);
  if (indexes.some((index) => index > HIGHEST_LEVEL))
    indexes = indexesBy(levels, ({ target }) => JSON.stringify(target));
  const elements = levels.map(
    ({ target, devices }, at) => new Element('fencing-level', { ...target, index: String(indexes[at]), devices }),
  );
  return new Element('fencing-topology', {}, elements);
}
