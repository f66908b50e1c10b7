import type { Element } from '../../../../cib/xml/element.js';
import type { Random } from '../../../simulator/random.js';
import type { Command } from '../run/command.js';

/** Draws a command that is aimed at an object. A string is a command line. */
export type Edit = (context: Context) => Command | string;

/** Thrown by an edit that does not fit the configuration; another one is drawn. */
export const UNFIT = Symbol('unfit');

/** What an edit draws from. Values come from small sets, so that both sides often pick the same or a rival one. */
export class Context {
  readonly id: string;

  /** @param letters with which the names of new objects end */
  constructor(
    readonly random: Random,
    private readonly cib: Element,
    readonly target: Element,
    private readonly letters: string,
  ) {
    this.id = target.get('uname') ?? target.id ?? target.name;
  }

  pick<Item>(items: readonly Item[]): Item {
    if (items.length === 0) throw UNFIT;
    return this.random.pick(items);
  }

  /** One of some words, separated by blanks. */
  word(words: string): string {
    return this.pick(words.split(' '));
  }

  /** The elements of some names below the target. */
  inside(...names: string[]): Element[] {
    return [...this.target.walk()].filter(({ name }) => names.includes(name));
  }

  /** The id of another element of one of these names. */
  other(...names: string[]): string {
    const found = [...this.cib.walk()].filter((each) => names.includes(each.name) && each !== this.target);
    return this.pick(found.filter((each) => each.get('class') !== 'stonith')).id as string;
  }

  /** A primitive that is in no container. */
  loose(): string {
    const all = this.cib.child('configuration')?.child('resources')?.elements('primitive') ?? [];
    return this.pick(all.filter((each) => each !== this.target && each.get('class') !== 'stonith')).id as string;
  }

  resource(): string {
    return this.other('primitive', 'primitive', 'group', 'clone', 'master');
  }

  device(): string {
    return this.pick([...this.cib.walk()].filter((each) => each.get('class') === 'stonith')).id as string;
  }

  /** A name for a new object, which starts with the letter of its kind. */
  fresh(letter: string): string {
    return letter + this.pick([...this.letters]);
  }

  number(): string {
    return this.word('1 2 3');
  }

  node(): string {
    return this.word('n1 n2');
  }

  score(): string {
    return this.word('100 200 INFINITY -INFINITY');
  }

  time(): string {
    return this.word('20s 40s 60s 60 1m');
  }
}
