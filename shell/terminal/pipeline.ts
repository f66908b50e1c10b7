/** `COMMAND | PROGRAM`, at the prompt and in `watch`. */

import { CibError } from '../../cib/result/error.js';
import { tokenize } from '../../cib/xpath/diagnose.js';
import { type Console, redirected } from '../console.js';
import { expectationsAfter } from '../grammar/take-options.js';
import type { Command } from '../level.js';
import type { LineResult } from '../run.js';
import { checkSkill } from '../run-command.js';
import type { Session } from '../session.js';
import { PLAIN } from '../syntax/paint.js';
import { argumentsOf, type Target, targetOf } from '../target.js';
import { type IsResource, type Route, routeOf } from './route.js';

export interface Pipeline {
  readonly route: Route;
  /** A command line for /bin/sh. */
  readonly program?: string;
}

/** Escaped characters, quoted text, and the bars outside them. */
const BARS = /\\.|'[^']*'?|"(?:\\.|[^"\\])*"?|\|/gs;
/** How the next operand of an XPath union begins, as opposed to a program such as /bin/grep. */
const XPATH_OPERAND = /^\s*(\.?\/\/|\(|id\(|(\.?\/)?(cib\b|\*|[\w-]+::))/;

/**
 * A `|` is a pipe if it is unquoted, and either adjoins a space or directly follows the command name. It is literal in
 * patterns (`a|b`) and XPath expressions, in another program's words, and in a statement unless that is a dry run.
 */
export async function pipelineOf(session: Session, line: string, isResource?: IsResource): Promise<Pipeline> {
  for (const { 0: token, index } of line.matchAll(BARS)) {
    if (token !== '|') continue;
    const before = line.slice(0, index);
    const after = line.slice(index + 1);
    const route = await routeOf(session, before, isResource);
    const target = await targetOf(route.level, route.line);
    const { command, words } = target;
    if (!command || !mayEnd(session, command, target)) continue;
    if (words.length > 1 && !/\s$/.test(before) && !/^(\s|$)/.test(after)) continue;
    if (command.split && (XPATH_OPERAND.test(after) || tokenize(`${before}#`).at(-1)?.depth)) continue;
    return { route, program: after.trim() };
  }
  return { route: await routeOf(session, line, isResource) };
}

function mayEnd(session: Session, command: Command, target: Target): boolean {
  const given = argumentsOf(session, command, target);
  if (given.crm.has('dry-run') || given.crm.has('help')) return true;
  if (command.raw || (command.isStatement && given.words.length > 1)) return false;
  return command.output !== undefined || !expectationsAfter(session, command, given.words).some(({ dashes }) => dashes);
}

/**
 * Run a command and capture its output for a pipe, without colours, pager or table headings.
 * @throws CibError if there is no program, or the user may not run one
 */
export async function outputFor(
  session: Session,
  program: string,
  run: () => Promise<LineResult>,
): Promise<{ readonly result: LineResult; readonly text: string }> {
  if (program === '') throw new CibError('EINVAL', 'Expected a program after |');
  await checkSkill(session, 'administrator');
  let text = '';
  const { out, err, color } = session.console;
  const console: Console = { out: (more) => (text += more), aside: out, err, color, paint: PLAIN };
  const result = await redirected(console, run);
  return { result, text };
}
