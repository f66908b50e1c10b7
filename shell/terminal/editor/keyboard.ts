import type { KeepFlowControl } from './flow-control.js';
import { ESCAPE, type Key, KeyDecoder } from './keys.js';

export interface Input extends NodeJS.ReadableStream {
  readonly isTTY?: boolean;
  readonly fd?: number;
  setRawMode?(raw: boolean): unknown;
}

const PASTE_ON = '\u001b[?2004h';
const PASTE_OFF = '\u001b[?2004l';

/** A queue of key presses. While the terminal is released, Ctrl-C interrupts the command and other keys are queued. */
export class Keyboard {
  /** Pressed, but not yet handled. */
  readonly keys: Key[] = [];
  /** No more keys will come. */
  closed = false;
  isHeld = false;
  /** Keys are queued as if the terminal were held, but no line is on the screen. */
  private isListening = false;
  /** Treat a lone Escape as a key, not as an Alt prefix. */
  wantsEscape = false;
  /** Called for Ctrl-C while the terminal is released. */
  onInterrupt: (() => void) | undefined;
  private readonly decoder = new KeyDecoder();
  private keepFlowControl: KeepFlowControl | undefined;
  private wake: (() => void) | undefined;

  constructor(
    private readonly input: Input,
    private readonly write: (text: string) => void,
    private readonly marksPastes: boolean,
  ) {
    input.on('data', this.onData).on('end', this.end).on('error', this.end).pause();
  }

  close(): void {
    if (this.isListening) this.release();
    this.input.off('data', this.onData).off('end', this.end).off('error', this.end).pause();
  }

  private readonly onData = (chunk: Buffer | string): void => {
    const isEscape = this.wantsEscape && String(chunk) === ESCAPE;
    for (const key of isEscape ? [{ name: 'escape', text: '' }] : this.decoder.decode(chunk)) {
      if (key.name === 'ctrl-c' && !this.isHeld && !this.isListening) this.onInterrupt?.();
      else this.keys.push(key);
    }
    this.wake?.();
  };

  press(key: Key): void {
    this.keys.push(key);
    this.wake?.();
  }

  readonly end = (): void => {
    this.closed = true;
    this.wake?.();
  };

  /** Load what `hold` needs on a real terminal. */
  async prepare(): Promise<void> {
    const { isTTY, fd } = this.input;
    if (!isTTY || fd === undefined) return;
    // The shell also works where the C library cannot be loaded.
    this.keepFlowControl ??= await (await import('./flow-control.js')).flowControlOf(fd).catch(() => undefined);
  }

  hold(): void {
    this.isHeld = true;
    this.takeInput();
  }

  /**
   * Resolves when a key is queued. The terminal stays in raw mode until the next line has been read, because in between
   * it would echo and edit the rest of a paste.
   */
  async listen(): Promise<void> {
    this.isListening = true;
    this.takeInput();
    await this.arrival();
  }

  private takeInput(): void {
    if (this.keepFlowControl) this.keepFlowControl(() => this.setRaw(true));
    else this.setRaw(true);
    if (this.input.isTTY && this.marksPastes) this.write(PASTE_ON);
    this.input.resume();
  }

  release(): void {
    this.isHeld = false;
    this.isListening = false;
    if (this.input.isTTY && this.marksPastes) this.write(PASTE_OFF);
    this.setRaw(false);
    if (this.input.isTTY) this.input.pause();
  }

  /** @returns undefined at the end of input */
  async next(): Promise<Key | undefined> {
    if (this.keys.length === 0) await this.arrival();
    return this.keys.shift();
  }

  private async arrival(): Promise<void> {
    while (this.keys.length === 0 && !this.closed) {
      await new Promise<void>((resolve) => {
        this.wake = resolve;
      });
    }
  }

  private setRaw(enabled: boolean): void {
    try {
      this.input.setRawMode?.(enabled);
    } catch {
      // The terminal has gone.
      this.end();
    }
  }
}
