import { allOptions } from '../lib/command/help.js';
import { positionOf } from '../lib/os/arguments/position.js';
import type { Environment } from '../lib/os/environment.js';
import { writeAll } from '../lib/os/stdio.js';
import { fileOffer, NO_OFFER, type Offer, optionOffer, reply, typedLine } from '../shell/complete/outer-shell.js';
import { TOOLS } from '../tools/registry.js';

/** The completions of a tool's command line, from its option table. */
export async function toolOffer(tool: string, line: string, inherited: Environment): Promise<Offer> {
  const command = Object.hasOwn(TOOLS, tool) ? await TOOLS[tool]?.() : undefined;
  if (!command) return NO_OFFER;
  const table = allOptions(command);
  const { before, word, env, redirection } = typedLine(line, inherited);
  if (redirection !== undefined) return fileOffer(redirection);
  const position = positionOf(table, before, word);
  if (!position) return NO_OFFER;
  const spec = position.kind === 'value' ? table[position.name] : command.positional;
  // A tool without arguments can only continue with an option.
  if (position.kind === 'option' || !spec) return optionOffer(table, word);
  const partial = position.kind === 'value' ? position.partial : word;
  const { valuesFor } = await import('../shell/complete/values.js');
  return { candidates: await valuesFor(spec, { partial, args: position.args, env }), partial };
}

/** `metronome complete TOOL LINE SHELL [WORD]`, which the completion scripts call. */
export async function runComplete(args: readonly string[], env: Environment): Promise<number> {
  const [tool = '', line = '', shell, replaced] = args;
  writeAll(1, reply(await toolOffer(tool, line, env), line, shell, replaced));
  return 0;
}
