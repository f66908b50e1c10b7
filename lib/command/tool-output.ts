/** Everything that a tool prints passes through here, and is masked. */
import type { TextMask } from '../../cib/options/secret-text.js';
import type { ExitCode } from '../../cib/result/codes.js';
import type { Args } from '../os/arguments/parse.js';
import type { Command, CommandResult } from './command.js';
import type { Context } from './context.js';
import { MaskedProgram, mayHaveSecrets } from './masked-program.js';
import { renderXml } from './render.js';
import type { Invocation, MakeContext, Streams } from './run.js';

export class ToolOutput {
  readonly streams: Streams;
  private readonly program: MaskedProgram;
  private hideRequest: TextMask | undefined;
  private hideResult: TextMask | undefined;

  constructor(
    argv: readonly string[],
    private readonly unmasked: Streams,
  ) {
    this.program = new MaskedProgram(argv);
    const hideResult: TextMask = (text) => this.hideResult?.(text) ?? text;
    this.streams = unmasked.isCaptured ? unmasked : this.program.streams(unmasked, hideResult);
  }

  contextFor({ printsData }: Command, args: Args, make: MakeContext, invocation: Invocation): Context {
    if (this.unmasked.isCaptured) return make(invocation);
    const isData = printsData === true || printsData?.some((name) => args.has(name) || args.positional[0] === name);
    this.program.addOptions(args.given);
    if (mayHaveSecrets(invocation.argv, args.given) || args.positional.length > 1) {
      this.hideRequest = this.program.mask.hideInput;
      if (!isData) this.hideResult = this.hideRequest;
    }
    return this.program.contexts(make)(invocation, this.streams);
  }

  /** Prints a JSON or XML document, whose texts are masked one by one. */
  printDocument(
    command: Pick<Command, 'render'>,
    outcome: CommandResult<unknown>,
    exit: ExitCode,
    context: Context,
  ): void {
    const errors = (outcome.errors ?? []).map((text) =>
      this.unmasked.isCaptured ? text : this.program.mask.hide(text),
    );
    const masks = { request: this.hideRequest, result: this.hideResult };
    this.unmasked.stdout(renderXml(command, { ...outcome, errors }, exit, context, masks).stdout);
  }
}
