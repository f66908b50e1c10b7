import { distinct, type FenceSite } from '../../cib/cluster/fence-targets.js';
import { posixPattern } from '../../cib/posix/pattern.js';
import type { FencingLevel, LevelTarget } from '../clients/fencer/fencer.js';

export interface SiteFacts {
  /** The names of all nodes. */
  readonly nodes?: readonly string[];
  /** By device, the node that its ban makes its target. */
  readonly banned?: ReadonlyMap<string, string>;
  /** Whether a node has this permanent attribute. */
  hasAttribute(node: string, name: string, value: string): boolean;
}

/** Devices by level, for one target. */
export type Levels = ReadonlyMap<number, readonly string[]>;

/** A level's target as configured: `node1`, `node.*`, `rack=1`. */
export function targetText(target: LevelTarget): string {
  switch (target.kind) {
    case 'name':
      return target.name;
    case 'pattern':
      return target.pattern;
    case 'attribute':
      return `${target.name}=${target.value}`;
  }
}

const keyOf = (target: LevelTarget): string =>
  target.kind === 'name' ? target.name.toLowerCase() : targetText(target);

/** Which devices fence which nodes, and in which order. */
export class Topology {
  private readonly entries = new Map<
    string,
    { readonly target: LevelTarget; readonly levels: Map<number, string[]> }
  >();
  /** The CIB's levels, as JSON. */
  private configured = '[]';

  /**
   * An existing level is extended.
   * @returns the target's number of levels
   */
  add({ target, index, devices }: FencingLevel): number {
    const key = keyOf(target);
    const entry = this.entries.get(key) ?? { target, levels: new Map<number, string[]>() };
    this.entries.set(key, entry);
    entry.levels.set(index, [...(entry.levels.get(index) ?? []), ...devices]);
    return entry.levels.size;
  }

  /** @param index 0: all levels */
  remove(target: LevelTarget, index: number): void {
    const key = keyOf(target);
    if (index === 0) this.entries.delete(key);
    else this.entries.get(key)?.levels.delete(index);
  }

  /** Applies the CIB's levels. Levels registered by clients are kept until the CIB's levels change. */
  configure(levels: readonly FencingLevel[]): void {
    const configured = JSON.stringify(levels);
    if (configured === this.configured) return;
    this.configured = configured;
    this.entries.clear();
    for (const level of levels) this.add(level);
  }

  /**
   * Levels of a node, lowest first; undefined if it has no topology.
   * @param hasAttribute tests a node's permanent attribute
   */
  levelsOf(node: string, hasAttribute: (node: string, name: string, value: string) => boolean): Levels | undefined {
    const matches = (target: LevelTarget): boolean => {
      if (target.kind === 'name') return target.name.toLowerCase() === node.toLowerCase();
      if (target.kind === 'attribute') return hasAttribute(node, target.name, target.value);
      return posixPattern(target.pattern)?.test(node) === true;
    };
    const entry =
      this.entries.get(node.toLowerCase()) ?? [...this.entries.values()].find(({ target }) => matches(target));
    const used = [...(entry?.levels ?? [])].filter(([, devices]) => devices.length > 0).sort(([a], [b]) => a - b);
    return used.length === 0 ? undefined : new Map(used);
  }

  /** What these levels and the configuration say about the devices' targets. */
  siteOf({ nodes = [], banned, hasAttribute }: SiteFacts): FenceSite {
    const named = [...this.entries.values()].flatMap(({ target }) => (target.kind === 'name' ? target.name : []));
    return {
      nodes: distinct([...nodes, ...named]),
      levelDevices: (node) => {
        const levels = this.levelsOf(node, hasAttribute);
        return levels && [...levels.values()].flat();
      },
      banned: (device) => banned?.get(device),
    };
  }
}
