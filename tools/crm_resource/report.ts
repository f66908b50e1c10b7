import type { ExitName } from '../../cib/result/codes.js';
import type { Element } from '../../cib/xml/element.js';
import type { Context } from '../../lib/command/context.js';
import { asData } from '../../lib/command/data.js';
import type { RemarkOutput } from '../../lib/editing/operations.js';

/** A piece of output that can be rendered as text or XML. */
export interface View {
  text(): string;
  xml(): readonly Element[];
}

/** Collects the output of a command, in order. */
export class Report {
  readonly errors: string[] = [];
  private entries: (string | View)[] = [];
  private readonly jsonFields: Record<string, unknown> = {};

  constructor(private silent: boolean) {}

  get quiet(): boolean {
    return this.silent;
  }

  setQuiet(): void {
    this.silent = true;
  }

  /** An informational line, omitted from XML and with --quiet. */
  note(line: string): void {
    if (!this.quiet) this.entries.push(`${line}\n`);
  }

  /** An empty line of text output, even with --quiet. */
  blank(): void {
    this.entries.push('\n');
  }

  error(line: string): void {
    this.errors.push(line);
  }

  show(view: View): void {
    this.entries.push(view);
  }

  add({ text, errors, elements }: RemarkOutput): void {
    this.errors.push(...errors);
    this.show({ text: () => text, xml: () => elements });
  }

  get text(): string {
    return this.entries.map((entry) => (typeof entry === 'string' ? entry : entry.text())).join('');
  }

  get elements(): Element[] {
    return this.entries.flatMap((entry) => (typeof entry === 'string' ? [] : entry.xml()));
  }

  /** Add fields that only JSON output has. */
  addJsonFields(data: Readonly<Record<string, unknown>>): void {
    Object.assign(this.jsonFields, data);
  }

  toJSON(): unknown {
    return { ...(asData(this.elements) as object), ...this.jsonFields };
  }

  /** Print the text so far, before a long wait. */
  flush({ format, write, warn }: Pick<Context, 'format' | 'write' | 'warn'>): void {
    if (format !== 'text') return;
    if (this.errors.length > 0) warn(lines(this.errors));
    const { text } = this;
    if (text !== '') write(text);
    this.errors.length = 0;
    this.entries = [];
  }
}

export const lines = (texts: readonly string[]): string => texts.map((line) => `${line}\n`).join('');

/** Aborts a command with an exit status. */
export class Fault extends Error {
  override readonly name = 'Fault';
  constructor(
    readonly exit: ExitName,
    /** Absent if the error has already been reported. */
    readonly reason?: string,
  ) {
    super(reason ?? exit);
  }
}
