/** Notices a forgotten `--vars`. Without that option `${NAME}` is valid text, which an agent's shell may expand. */
import { tryOrUndefined } from '../../cib/result/error.js';
import { mayUseVariables, usesIn } from '../grammar/variables.js';
import { logicalLines, scanWords, type Word } from '../grammar/words.js';
import type { Diagnostic } from './diagnostic.js';
import type { Source } from './entries.js';

const SHELL_SYNTAX = /[\s;|`]|\$[\w(]/;
const AGENT_ENVIRONMENT = /^(?:(?:OCF|HA|CRM|PCMK)_\w+|HOME|HOSTNAME|PATH|USER)$/;
/** It quotes no name, which could be part of a password. */
const MESSAGE = `\${...} is kept as literal text: to replace variables, add --vars FILE`;

const needsValues = ({ text }: Word): boolean =>
  !SHELL_SYNTAX.test(text) && usesIn(text).some(({ name }) => name !== undefined && !AGENT_ENVIRONMENT.test(name));

/** Marks only the first such word of a file, since one option corrects them all. */
export function unreplacedVariables({ file, text, variables }: Source): Diagnostic[] {
  if (variables || !mayUseVariables(text)) return [];
  for (const line of tryOrUndefined(() => logicalLines(text)) ?? []) {
    const word = line.text.startsWith('#') ? undefined : scanWords(line.text).find(needsValues);
    if (!word) continue;
    const last = line.place(word.end - 1);
    const place = { file, ...line.place(word.start), endLine: last.line, endColumn: last.column + 1 };
    return [{ ...place, severity: 'note', code: 'variable-not-replaced', message: MESSAGE }];
  }
  return [];
}
