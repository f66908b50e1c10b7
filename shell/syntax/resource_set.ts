import { Element } from '../../cib/xml/element.js';
import { isYes } from '../../lib/command/boolean.js';
import { SyntaxFault } from '../grammar/fault.js';
import type { Word } from '../grammar/words.js';
import type { ParseContext } from './kind.js';
import { type PrintOptions, pair } from './text.js';
import { canonical, roleName } from './vocabulary.js';

/** The suffix of a resource in a set: `rsc:start` in orders, `rsc:Promoted` elsewhere. */
export type Qualifier = 'action' | 'role';

/** A marker that forces a set: without it, two resources would be parsed as a plain constraint. */
export const SET_MARKER = '_rsc_set_';
const CLOSING: Record<string, string> = { '(': ')', '[': ']' };

/** Prints a constraint's sets: `( a b )` means sequential=false, and `[ a b ]` also means require-all=false. */
export function writeResourceSets(
  constraint: Element,
  qualifier: Qualifier,
  printOptions: PrintOptions,
  maxPlainResources: number,
): string[] {
  const words: string[] = [];
  let count = 0;
  let plain = true;
  for (const set of constraint.elements('resource_set')) {
    const sequential = isYes(set.get('sequential') ?? 'true');
    const requireAll = isYes(set.get('require-all') ?? 'true');
    plain = sequential && requireAll;
    const open = requireAll ? (sequential ? '' : '(') : '[';
    if (open) words.push(open);
    const qualified = (qualifier === 'action' && set.get('action')) || set.get('role');
    for (const reference of set.elements('resource_ref')) {
      const name = printOptions.paint.resource(reference.get('id') ?? '');
      words.push(qualified ? `${name}:${qualified}` : name);
      count++;
    }
    if (open === '[' && sequential) words.push(pair('sequential', 'true', printOptions.paint));
    if (open) words.push(CLOSING[open] as string);
  }
  return plain && count <= maxPlainResources ? [SET_MARKER, ...words] : words;
}

/** Parse words into resource_set elements. A change of role or action starts a new set. */
export function readResourceSets(words: readonly Word[], qualifier: Qualifier, context: ParseContext): Element[] {
  return new SetReader(separateBrackets(words), qualifier, context).read();
}

/** Splits brackets into separate tokens. They may adjoin an id, or be part of a shell-quoted argument. */
export const separateBrackets = (words: readonly Word[]): Word[] =>
  words.flatMap(({ text, start, end, isSubstituted }) =>
    [...text.matchAll(/[()[\]{}]|[^()[\]{}\s]+/g)].map(({ 0: part, index }) => ({
      text: part,
      ...(isSubstituted ? { start, end, isSubstituted } : { start: start + index, end: start + index + part.length }),
    })),
  );

class SetReader {
  private readonly sets: Element[] = [];
  private current = new Element('resource_set');
  private qualification = '';
  private opened = '';
  private sequential = true;
  private requireAll = true;
  /** The position of an option that has not been applied to a set yet. */
  private unusedOption: number | undefined;

  constructor(
    private readonly words: readonly Word[],
    private readonly qualifier: Qualifier,
    private readonly context: ParseContext,
  ) {}

  read(): Element[] {
    for (const [at, { text }] of this.words.entries()) {
      if (text === SET_MARKER) continue;
      if (Object.hasOwn(CLOSING, text)) this.open(text, at);
      else if (text === ')' || text === ']') this.close(text, at);
      else if (text.includes('=')) this.attribute(text, at);
      else this.resource(text, at);
    }
    if (this.opened) this.fail('Unmatched opening bracket', this.words.length - 1);
    this.finishSet();
    this.refuseUnusedOption();
    return this.sets;
  }

  private fail(problem: string, at: number): never {
    throw new SyntaxFault(problem, this.words, at, this.qualifier);
  }

  private refuseUnusedOption(): void {
    if (this.unusedOption !== undefined)
      this.fail('Option belongs to no resource set: put it inside the brackets', this.unusedOption);
  }

  private open(bracket: string, at: number): void {
    this.finishSet();
    if (this.opened) this.fail('Cannot nest resource sets', at);
    this.sequential = false;
    if (bracket === '[') this.requireAll = false;
    this.opened = bracket;
  }

  private close(bracket: string, at: number): void {
    if (this.current.children.length === 0) this.fail('Empty resource set', at);
    this.finishSet();
    if (!this.opened) this.fail('Unmatched closing bracket', at);
    if (CLOSING[this.opened] !== bracket) this.fail('Mismatched closing bracket', at);
    this.sequential = true;
    this.requireAll = true;
    this.opened = '';
  }

  private attribute(text: string, at: number): void {
    const [name, value = '', ...more] = text.split('=');
    if (more.length > 0) this.fail(`Extra = in ${text}`, at);
    if (name !== 'sequential' && name !== 'require-all') this.fail('Unknown attribute', at);
    if (!/^(true|yes|on|1|false|no|off|0)$/i.test(value)) this.fail(`Not a boolean: ${value}`, at);
    this.unusedOption = at;
    if (name === 'sequential') this.sequential = isYes(value);
    else this.requireAll = isYes(value);
  }

  private resource(text: string, at: number): void {
    const [id = '', given, ...more] = text.split(':');
    if (more.length > 0) this.fail(`Invalid ${this.qualifier} for ${text}`, at);
    const qualification = given === undefined ? '' : this.qualify(given, text, at);
    if (qualification !== this.qualification) {
      this.finishSet();
      this.qualification = qualification;
    }
    this.current.append(new Element('resource_ref', { id }));
  }

  private qualify(given: string, text: string, at: number): string {
    const { vocabulary } = this.context;
    const known =
      this.qualifier === 'action'
        ? canonical(given, vocabulary.actions)
        : canonical(roleName(given, vocabulary), vocabulary.roles);
    return known ?? this.fail(`Invalid ${this.qualifier} for ${text}`, at);
  }

  private finishSet(): void {
    const set = this.current;
    if (set.children.length === 0) return;
    if (!this.requireAll) set.set('require-all', 'false');
    if (!this.sequential) set.set('sequential', 'false');
    if (this.qualification) set.set(this.qualifier, this.qualification);
    this.sets.push(set);
    this.unusedOption = undefined;
    this.current = new Element('resource_set');
    this.qualification = '';
  }
}
