/** Colours a line while it is typed. It is routed and read as it would be when run, but nothing is executed. */
import { scanWords, type Word } from '../../grammar/words.js';
import type { Command, Entry, Level } from '../../level.js';
import { allEntries, entryOf } from '../../lookup.js';
import type { Session } from '../../session.js';
import { targetOf } from '../../target.js';
import type { Span } from '../editor/decoration.js';
import type { Line } from '../editor/line.js';
import { pipelineOf } from '../pipeline.js';
import type { NameCache } from './names.js';
import { Slot } from './slot.js';

/** Each word costs a pass of the grammar over the words before it. */
const MAX_ARGUMENTS = 100;
const WATCH = /^\s*watch\s+/;
const ASSIGNMENT = /^\$?[\w.#-]+=/;

/** For one prompt, during which the level stays the same. */
export class Highlighter {
  /** By the text before them. */
  private readonly slots = new Map<string, Slot>();

  constructor(
    private readonly session: Session,
    private readonly names: NameCache,
  ) {}

  /** Loads the commands and names, so that the first key does not have to. */
  async prepare(): Promise<void> {
    await Promise.all([allEntries(this.session.stack[0] as Level), this.names.get()]);
  }

  async spansOf({ text, cursor }: Line): Promise<Span[]> {
    if (text.trimStart().startsWith('#')) return [];
    const watch = WATCH.exec(text)?.[0] ?? '';
    // Blanks keep the offsets. A backslash at the end continues the line.
    const line = ' '.repeat(watch.length) + text.slice(watch.length).replace(/\\\s*$/, '');
    return [...scanWords(watch).map((word) => spanOf(word, 'keyword')), ...(await this.commandSpans(line, cursor))];
  }

  private async commandSpans(line: string, cursor: number): Promise<Span[]> {
    // Some commands of other levels run only with an argument, which may be yet to come.
    const padded = `${line} _`;
    const { route, program } = await pipelineOf(this.session, padded, async () => true);
    const end = program === undefined ? line.length : padded.lastIndexOf('|', padded.length - program.length - 1);
    const typed = scanWords(line.slice(0, end));
    const { levels, command, words } = await targetOf(route.level, route.line);
    // The route differs from the typed line only in its leading level names.
    const at = scanWords(program === undefined ? padded : line.slice(0, end)).length - words.length;
    const spans = typed.slice(0, at).map((word) => spanOf(word, 'keyword'));
    const [name, ...rest] = typed.slice(at);
    if (!name) return spans;
    if (!command) {
      const level = levels.at(-1) ?? route.level;
      const isValid = name.end === cursor && (await this.mayBecome(name, level, at));
      return isValid ? spans : [...spans, spanOf(name, 'unknown')];
    }
    spans.push(spanOf(name, 'keyword'));
    if (command.raw) return spans;
    const args = command.split?.(rest, line.slice(0, end)) ?? rest;
    return [...spans, ...(await this.argumentSpans(command, [{ ...name, text: command.name }, ...args], line, cursor))];
  }

  /** Whether more letters can make the word a command. The first word of a line may name one of any level. */
  private async mayBecome({ text }: Word, level: Level, position: number): Promise<boolean> {
    const others = position === 0 ? await allEntries(this.session.stack[0] as Level) : [];
    const startsName = ({ name, aliases = [] }: Entry) => [name, ...aliases].some((each) => each.startsWith(text));
    return (
      (position === 0 && 'crm'.startsWith(text)) ||
      others.some(({ entry }) => startsName(entry)) ||
      level.entries.some((entry) => startsName(entry) || entryOf({ ...level, entries: [entry] }, text))
    );
  }

  private async argumentSpans(command: Command, words: readonly Word[], line: string, cursor: number): Promise<Span[]> {
    const names = words.length > 1 ? await this.names.get() : undefined;
    return words.slice(1, MAX_ARGUMENTS).flatMap((word, before): Span[] => {
      const { start, end, text } = word;
      const [name] = ASSIGNMENT.exec(line.slice(start, end)) ?? [];
      if (name !== undefined) {
        const equals = start + name.length - 1;
        return [spanOf({ start, end: equals }, 'name'), spanOf({ start: equals + 1, end }, 'value')];
      }
      const key = line.slice(0, start);
      const slot = this.slots.get(key) ?? new Slot(this.session, command, words.slice(0, before + 1));
      this.slots.set(key, slot);
      const meaning = slot.meaningOf(text, end === cursor, names);
      return meaning ? [spanOf(word, meaning)] : [];
    });
  }
}

const spanOf = ({ start, end }: Pick<Word, 'start' | 'end'>, style: Span['style']): Span => ({ start, end, style });
