import { type Paint, PLAIN } from '../../syntax/paint.js';
import { Decoration, type Decorator } from './decoration.js';
import { prefersVi } from './inputrc.js';
import { type Input, Keyboard } from './keyboard.js';
import type { Key } from './keys.js';
import { BLANK, changed, type Editing, EMPTY, edited, insert, type Line, lineOf } from './line.js';
import { type Menu, menuRows, moved, narrowed, type Size } from './menu.js';
import { PastedLines } from './pasted.js';
import { PlainView } from './plain-view.js';
import { Recall, Search } from './recall.js';
import { Vi } from './vi.js';
import { View } from './view.js';
import { drawable, placeAfter } from './width.js';
import { windowOf } from './window.js';

export interface Output extends NodeJS.WritableStream {
  readonly columns?: number;
  readonly rows?: number;
}

/** History, completion and context help for a line. */
export interface Assistance {
  /** Lines typed before, newest first. */
  readonly history: readonly string[];
  readonly paint: Paint;
  readonly decorator?: Decorator | undefined;
  /** Tab completion: returns the candidates' common prefix, and a menu if there are several. */
  complete(before: string): Promise<{ readonly common: string; readonly menu?: Menu }>;
  /**
   * Context help for `?`; undefined where it is an ordinary character.
   * @param isPasted more input has arrived with it
   */
  explain(before: string, isPasted: boolean): Promise<Menu> | undefined;
}

/** An entered line, Ctrl-C, or the end of input (including Ctrl-D on an empty line). */
export type LineInput = { readonly line: string } | 'interrupted' | 'end';

/** The screen contents: a prompt, a line with the cursor in it, rows below them, and the line with its colours. */
type Frame = readonly [prompt: string, line: Line, below?: readonly string[], decorated?: string];

/** A line editor with readline's key bindings. It releases the terminal between lines. */
export class Editor {
  private readonly lifetime = new AbortController();
  /** Aborts when the shell ends. */
  readonly closing = this.lifetime.signal;
  private readonly keyboard: Keyboard;
  private readonly pasted = new PastedLines();
  /** The last command line came with other lines. */
  wasPasted = false;
  private readonly view: View | PlainView;
  private readonly vi: Vi | undefined;
  /** The last search of the history. */
  private search: Search | undefined;
  private editing: Editing = BLANK;
  private prompt = (): string => '';
  private paint = PLAIN;
  private menu: Menu | undefined;
  private decoration: Decoration | undefined;
  /** Shown instead of the line being edited. */
  private overlay: (() => Frame) | undefined;
  private isDisplaying = false;
  /** The next SIGCONT follows our own Ctrl-Z, after which the line has been drawn already. */
  private wasSuspended = false;
  private drawn: Frame = ['', EMPTY];
  private readonly announcements: string[] = [];

  constructor(
    input: Input,
    private readonly output: Output,
    env: Readonly<Record<string, string | undefined>>,
  ) {
    const isDumb = env['TERM'] === 'dumb';
    const isUtf8 = /utf-?8/i.test(env['LC_ALL'] || env['LC_CTYPE'] || env['LANG'] || '');
    const write = (text: string): void => {
      // An 8-bit terminal would draw the UTF-8 ellipsis three columns wide.
      if (!this.ended) output.write(isUtf8 ? text : text.replaceAll('…', '~'));
    };
    this.keyboard = new Keyboard(input, write, !isDumb);
    this.vi = prefersVi(env) ? new Vi() : undefined;
    this.view = new (isDumb ? PlainView : View)(write, () => this.size.columns);
    output.on('resize', this.onResize).on('error', this.keyboard.end);
    process.on('SIGCONT', this.onResume);
  }

  get size(): Size {
    return { columns: this.output.columns || 80, rows: this.output.rows || 24 };
  }

  /** The input is closed and fully consumed. */
  get ended(): boolean {
    return this.keyboard.closed && this.keyboard.keys.length === 0 && this.pasted.isEmpty;
  }

  /** Sets the handler for Ctrl-C while no line is being read. */
  set onInterrupt(listener: (() => void) | undefined) {
    this.keyboard.onInterrupt = listener;
  }

  close(): void {
    this.lifetime.abort();
    this.keyboard.close();
    this.output.off('resize', this.onResize).off('error', this.keyboard.end);
    process.off('SIGCONT', this.onResume);
  }

  /** Handles a terminal hangup: discards pending input and interrupts the running command. */
  hangUp(): void {
    this.keyboard.keys.length = 0;
    this.pasted.clear();
    this.keyboard.end();
    this.keyboard.onInterrupt?.();
  }

  private readonly onResize = (): void => {
    if (!this.keyboard.isHeld) return;
    const [prompt, line] = this.drawn;
    this.view.rewrapped(prompt, line);
    this.draw();
  };

  /** Restores raw mode on SIGCONT, because the user's shell may have reset the terminal. */
  private readonly onResume = (): void => {
    const { wasSuspended } = this;
    this.wasSuspended = false;
    if (!this.keyboard.isHeld) return;
    if (wasSuspended) this.keyboard.hold();
    else this.begin();
  };

  private begin(): void {
    this.keyboard.hold();
    this.view.begin();
    this.draw();
  }

  /**
   * Read one line.
   * @param prompt a string, or a function that `refresh` re-evaluates
   * @param help omitted for questions, which have no history or completion
   */
  async read(prompt: string | (() => string), help?: Assistance): Promise<LineInput> {
    this.prompt = typeof prompt === 'string' ? () => prompt : prompt;
    this.paint = help?.paint ?? PLAIN;
    this.editing = { ...BLANK, killed: this.editing.killed };
    this.vi?.beginLine();
    const decorator = this.view instanceof View ? help?.decorator : undefined;
    const decoration: Decoration | undefined =
      decorator && new Decoration(decorator, () => this.decoration === decoration && this.draw());
    this.decoration = decoration;
    await this.keyboard.prepare();
    this.begin();
    const isQueued = (): boolean => !this.pasted.isEmpty || this.keyboard.keys.some(({ name }) => name === 'enter');
    const wasQueued = isQueued();
    try {
      return await this.readAnswer(help);
    } finally {
      if (help) this.wasPasted = wasQueued || isQueued();
      this.menu = undefined;
      this.keyboard.release();
    }
  }

  /**
   * Show rows until q or Ctrl-C is pressed, then leave the last frame on screen. The rows must fit the screen.
   * @param press returns whether it has used the key, which may be q
   */
  async display(rows: () => readonly string[], press: (key: Key) => boolean): Promise<void> {
    this.isDisplaying = true;
    this.overlay = () => {
      const [first = '', ...below] = rows();
      return [first, EMPTY, below];
    };
    await this.keyboard.prepare();
    this.begin();
    try {
      for (let key = await this.keyboard.next(); key; key = await this.keyboard.next()) {
        if (key.name === 'ctrl-c' || key.name === 'ctrl-d') break;
        if (press(key)) this.draw();
        else if (key.text === 'q') break;
      }
      this.view.insertAbove(rows());
    } finally {
      this.isDisplaying = false;
      this.overlay = undefined;
      this.keyboard.release();
    }
  }

  /** Wait for the last work of a command, unless input arrives first. That is left for the next line. */
  async unlessTyping<T>(work: Promise<T>): Promise<T | undefined> {
    if (!this.pasted.isEmpty) return undefined;
    return Promise.race([work, this.keyboard.listen().then(() => undefined)]);
  }

  /** End `display` without a key, if it has not ended. */
  endDisplay(): void {
    if (this.overlay) this.keyboard.press({ name: 'ctrl-c', text: '' });
  }

  /** Redraw if the prompt has changed, or an overlay is shown. */
  refresh(): void {
    if (this.keyboard.isHeld && (this.overlay || this.prompt() !== this.drawn[0])) this.draw();
  }

  /** After a program whose output may lack its last newline, which the next prompt would erase. */
  endLine(): void {
    this.view.endLine();
  }

  /** Show a message above the prompt. While a command runs, defer it until the next prompt. */
  announce(message: string): void {
    this.announcements.push(message);
    if (this.keyboard.isHeld) this.draw();
  }

  /**
   * Before a question: defer typed-ahead lines that are not valid answers until the next command
   * prompt. Not every terminal supports bracketed paste.
   */
  holdBack(isAnswer: (line: string) => boolean): void {
    const { keys } = this.keyboard;
    for (;;) {
      const end = keys.findIndex(({ name }) => name !== 'text' && name !== 'tab');
      if (keys[end]?.name !== 'enter') return;
      const line = keys.slice(0, end).reduce((typed, { text }) => typed + (text || ' '), '');
      if (line.trim() !== '' && isAnswer(line)) return;
      keys.splice(0, end + 1);
      this.pasted.add([line, '']);
    }
  }

  /**
   * Discard the pasted lines that were not entered yet.
   * @returns their number
   */
  dropPasted(): number {
    return this.pasted.clear();
  }

  private async readAnswer(help: Assistance | undefined): Promise<LineInput> {
    const recall = new Recall(help?.history ?? []);
    if (help && !this.pasted.isEmpty) {
      const { text, isWhole } = this.pasted.take();
      this.setLine(lineOf(text));
      if (isWhole) return this.finish({ line: text });
    }
    for (;;) {
      const key = await this.keyboard.next();
      if (!key) return this.finish('end');
      if (this.menu && this.handledByMenu(this.menu, key)) continue;
      if (this.handledByVi(key)) continue;
      const { text } = this.editing.line;
      switch (key.name) {
        case 'enter':
          return this.finish({ line: text });
        case 'ctrl-c':
          return this.finish('interrupted', lineOf(`${text}\u0003`));
        case 'ctrl-d':
          if (text === '') return this.finish('end');
          break;
        case 'tab':
          if (help) await this.complete(help);
          continue;
        case 'ctrl-r':
        case 'find':
          if (help) await this.searchHistory(help.history, key.name === 'find');
          continue;
      }
      const accepted = this.decoration?.acceptedBy(key.name);
      if (accepted) this.setLine(insert(this.editing.line, accepted), 'completion');
      else if (key.name === 'paste') this.paste(key.text, help === undefined);
      else if (!this.handledByHistory(recall, key.name) && !(await this.handledByHelp(help, key))) this.press(key);
    }
  }

  private finish(answer: LineInput, line = this.editing.line): LineInput {
    const prompt = this.prompt();
    this.view.finish(prompt, line, this.fitsScreen(prompt, line) ? this.decoration?.painted(line.text) : undefined);
    this.decoration = undefined;
    return answer;
  }

  private handledByVi(key: Key): boolean {
    const step = this.vi?.press(this.editing, key);
    if (!step) return false;
    this.editing = step.editing;
    this.keyboard.keys.unshift(...(step.keys ?? []));
    this.draw();
    return true;
  }

  private press(key: Key): void {
    if (key.name === 'ctrl-l') this.view.clearScreen();
    else if (key.name === 'ctrl-z') this.suspend();
    this.editing = edited(this.editing, key) ?? this.editing;
    this.draw();
  }

  /**
   * Pasted lines are entered in order, without interpreting key bindings. At a question,
   * none is entered: a single line waits for Enter, and several wait for the command prompt.
   */
  private paste(pasted: string, isQuestion: boolean): void {
    const [first = '', ...more] = pasted.replaceAll('\t', ' ').split(/\r\n?|\n/);
    if (isQuestion && more.some((line) => line.trim() !== '')) {
      this.pasted.add([first, ...more]);
      return;
    }
    this.setLine(insert(this.editing.line, first));
    if (isQuestion || more.length === 0) return;
    this.pasted.add(more);
    this.keyboard.keys.unshift({ name: 'enter', text: '' });
  }

  private suspend(): void {
    // Erase the suggestion.
    this.editing = { ...this.editing, last: undefined };
    this.draw();
    this.keyboard.release();
    this.wasSuspended = true;
    process.kill(0, 'SIGTSTP');
    // A session leader is not stopped, and so gets no SIGCONT.
    this.begin();
  }

  private draw(): void {
    if (this.announcements.length > 0) this.view.insertAbove(this.announcements.splice(0));
    this.keyboard.wantsEscape = this.menu !== undefined || this.isDisplaying || this.vi !== undefined;
    this.drawn = this.overlay?.() ?? this.frame();
    this.view.draw(...this.drawn);
  }

  private frame(): Frame {
    const { menu, size } = this;
    const prompt = this.prompt();
    if (this.view instanceof View && !this.fitsScreen(prompt, this.editing.line) && !menu)
      return [prompt, windowOf(prompt, this.editing.line, size)];
    if (!menu) return [prompt, this.editing.line, [], this.decorated(prompt, this.editing.line)];
    const line = insert(this.editing.line, menu.choices[menu.selected ?? -1]?.rest ?? '');
    const room = size.rows - 1 - placeAfter(prompt + drawable(line.text), size.columns).row;
    return [prompt, line, menuRows(menu, size, Math.max(0, room), this.paint), this.decorated(prompt, line)];
  }

  private decorated(prompt: string, line: Line): string {
    const { decoration, editing, keyboard, size } = this;
    if (!decoration) return drawable(line.text);
    const fits = this.fitsScreen(prompt, line);
    const isIdle = fits && keyboard.keys.length === 0 && this.pasted.isEmpty;
    if (isIdle) decoration.request(line);
    // After a recalled line or a deletion, End and Right only move the cursor.
    const isTyping = isIdle && !this.menu && (editing.last === 'text' || editing.last === 'completion');
    const room = isTyping ? size.columns - 1 - placeAfter(prompt + drawable(line.text), size.columns).column : 0;
    return (fits ? decoration.painted(line.text) : drawable(line.text)) + decoration.suggestion(line, room);
  }

  /** Rows that have scrolled off cannot be redrawn in new colours. */
  private fitsScreen(prompt: string, { text }: Line): boolean {
    return placeAfter(prompt + drawable(text), this.size.columns).row < this.size.rows - 1;
  }

  private setLine(line: Line, action?: Editing['last']): void {
    this.editing = changed(this.editing, line, action);
    this.draw();
  }

  private handledByHistory(recall: Recall, key: string): boolean {
    const { text, cursor } = this.editing.line;
    const beginning = text.slice(0, cursor);
    let found: string | undefined;
    if (key === 'up') found = recall.older(text, recall.prefix(text));
    else if (key === 'down') found = recall.newer(text, recall.prefix(text));
    else if (key === 'ctrl-p') found = recall.older(text);
    else if (key === 'ctrl-n') found = recall.newer(text);
    else if (key === 'page-up') found = recall.older(text, beginning);
    else if (key === 'page-down') found = recall.newer(text, beginning);
    else if (key === 'alt-<') found = recall.oldest(text);
    else if (key === 'find-older' || key === 'find-newer') {
      this.search?.[key === 'find-older' ? 'older' : 'newer']();
      found = this.search?.found;
    } else if (key === 'alt-.' || key === 'alt-_') {
      const [word, replaced] = recall.lastWord(this.editing.last === 'argument');
      const before = {
        text: text.slice(0, cursor - replaced.length) + text.slice(cursor),
        cursor: cursor - replaced.length,
      };
      this.editing = changed(this.editing, insert(before, word), 'argument');
      this.draw();
      return true;
    } else return false;
    if (found !== undefined) this.setLine(key.startsWith('page') ? { text: found, cursor } : lineOf(found));
    return true;
  }

  private get beforeCursor(): string {
    const { text, cursor } = this.editing.line;
    return text.slice(0, cursor);
  }

  private async complete(help: Assistance): Promise<void> {
    // Ignore leading tabs that were pasted into a terminal without bracketed paste.
    if (this.beforeCursor.trim() === '' && this.keyboard.keys.length > 0) return;
    const { common, menu } = await help.complete(this.beforeCursor);
    this.menu = menu;
    this.setLine(insert(this.editing.line, common), 'completion');
  }

  private async handledByHelp(help: Assistance | undefined, key: Key): Promise<boolean> {
    if (key.name !== 'text' || key.text !== '?') return false;
    this.menu = await help?.explain(this.beforeCursor, this.keyboard.keys.length > 0);
    if (this.menu) this.draw();
    return this.menu !== undefined;
  }

  /**
   * A key that is not for the menu accepts the selection and closes it.
   * @returns false if the key is not consumed
   */
  private handledByMenu(menu: Menu, key: Key): boolean {
    const choice = menu.choices[menu.selected ?? -1];
    // A second `?` inserts a literal question mark.
    const isLiteral = !choice && key.text === '?' && menu.heading.length > 0;
    const isTyped = !choice && key.name === 'text' && key.text !== '?';
    this.menu = isTyped ? narrowed(menu, key.text) : moved(menu, key.name, this.size.columns);
    // With one choice left, Tab completes it.
    if (key.name === 'tab' && !choice && menu.choices.length === 1) this.menu = undefined;
    if (isTyped || isLiteral) this.press(key);
    else if (this.menu || key.name === 'escape' || key.name === 'ctrl-g') this.draw();
    else if (choice && key.name === 'enter')
      this.setLine(insert(this.editing.line, choice.rest + (choice.open ? '' : ' ')));
    else {
      if (choice) this.setLine(insert(this.editing.line, choice.rest));
      else this.draw();
      return false;
    }
    return true;
  }

  /**
   * Ctrl-R. A key that is not a search key accepts the match, and is then handled normally.
   * @param onlyFinds as after vi's `/`, Enter does not run the line yet
   */
  private async searchHistory(history: readonly string[], onlyFinds: boolean): Promise<void> {
    const search = new Search(history);
    this.search = search;
    this.overlay = () => {
      const found = search.found ?? '';
      return [search.prompt, { text: found, cursor: Math.max(0, found.indexOf(search.text)) }];
    };
    for (;;) {
      this.draw();
      const key = await this.keyboard.next();
      if (key?.name === 'ctrl-r') search.older();
      else if (key?.name === 'ctrl-s') search.newer();
      else if (key?.name === 'text' || key?.name === 'paste') search.seek(search.text + key.text);
      else if (key?.name === 'backspace' || key?.name === 'ctrl-h') search.seek(search.text.slice(0, -1));
      else {
        this.overlay = undefined;
        const isAborted = key?.name === 'ctrl-g' || key?.name === 'ctrl-c' || search.found === undefined;
        if (isAborted) this.draw();
        else this.setLine(lineOf(search.found));
        const isUsed = key?.name === 'ctrl-g' || key?.name === 'ctrl-c' || (onlyFinds && key?.name === 'enter');
        if (key && !isUsed) this.keyboard.keys.unshift(key);
        return;
      }
    }
  }
}
