import { sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import { warnOmitted } from '../editing/export.js';
import type { Reports } from '../output/reports.js';
import { byCharacters, shellWord } from '../output/text.js';

/** A fencing level in the JSON output. */

interface Level {
  readonly id: string;
  readonly index: number;
  readonly devices: readonly string[];
}

interface NodeLevel extends Level {
  readonly target: string;
}

interface PatternLevel extends Level {
  readonly target_pattern: string;
}

interface AttributeLevel extends Level {
  readonly target_attribute: string;
  readonly target_value: string;
}

export interface Topology {
  readonly target_node: readonly NodeLevel[];
  readonly target_regex: readonly PatternLevel[];
  readonly target_attribute: readonly AttributeLevel[];
}

export function levelsData(cib: Element): Topology {
  const levels = sectionEntries(cib, 'fencing-topology', 'fencing-level');
  const levelsWith = <T>(attribute: string, targetFields: (get: (name: string) => string) => T): (Level & T)[] =>
    levels
      .filter((level) => level.has(attribute))
      .map((level) => ({
        id: level.id ?? '',
        index: Number(level.get('index')),
        devices: (level.get('devices') ?? '').split(',').map((device) => device.trim()),
        ...targetFields((name) => level.get(name) ?? ''),
      }));
  return {
    target_node: levelsWith('target', (get) => ({ target: get('target') })),
    target_regex: levelsWith('target-pattern', (get) => ({ target_pattern: get('target-pattern') })),
    target_attribute: levelsWith('target-attribute', (get) => ({
      target_attribute: get('target-attribute'),
      target_value: get('target-value'),
    })),
  };
}

/** A level with its target's label and its sort key. */
interface LabelledLevel {
  readonly level: Level;
  readonly target: string;
  readonly key: readonly string[];
}

const byTarget = (a: LabelledLevel, b: LabelledLevel): number =>
  a.key.map((part, at) => byCharacters(part, b.key[at] as string)).find((order) => order !== 0) ??
  a.level.index - b.level.index;

/** The text output, sorted by target and then by level. */
export function levelLines({ target_node, target_regex, target_attribute }: Topology): string[] {
  const kinds: readonly (readonly [string, readonly LabelledLevel[]])[] = [
    ['node', target_node.map((level) => ({ level, target: level.target, key: [level.target] }))],
    ['regexp', target_regex.map((level) => ({ level, target: level.target_pattern, key: [level.target_pattern] }))],
    [
      'attribute',
      target_attribute.map((level) => ({
        level,
        target: `${level.target_attribute}=${level.target_value}`,
        key: [level.target_value, level.target_attribute],
      })),
    ],
  ];
  return kinds.flatMap(([kind, levels]) =>
    [...levels]
      .sort(byTarget)
      .flatMap(({ level, target }, at, all) => [
        ...(all[at - 1]?.target === target ? [] : [`Target (${kind}): ${target}`]),
        `  Level ${level.index}: ${level.devices.join(' ')}`,
      ]),
  );
}

/** The commands that recreate the levels. */
export function levelCommands({ target_node, target_regex, target_attribute }: Topology, reports: Reports): string[] {
  const commands = new Map<string, string>();
  const add = ({ id, index, devices }: Level, target: string): void => {
    const words = `${index} ${shellWord(target)} ${devices.join(' ')}`;
    if (commands.has(words)) warnOmitted(reports, `fencing level '${id}', which repeats another`);
    else commands.set(words, `pcs stonith level add --force -- ${words} id=${id}`);
  };
  for (const level of target_node) add(level, level.target);
  for (const level of target_regex) add(level, `regexp%${level.target_pattern}`);
  for (const level of target_attribute) add(level, `attrib%${level.target_attribute}=${level.target_value}`);
  return [...commands.values()];
}
