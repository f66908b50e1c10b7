/** Notices a `${NAME}` that is stored as it is. That is valid text, which an agent's shell may expand. */

import { CibError, tryOrUndefined } from '../../cib/result/error.js';
import { mayUseVariables, usesIn, type Variables } from '../grammar/variables.js';
import { logicalLines, scanWords, type Word } from '../grammar/words.js';
import type { SourceText } from '../syntax/read.js';
import type { Diagnostic } from './diagnostic.js';
import type { Source } from './entries.js';

const SHELL_SYNTAX = /[\s;|`]|\$[\w(]/;
const AGENT_ENVIRONMENT = /^(?:(?:OCF|HA|CRM|PCMK)_\w+|HOME|HOSTNAME|PATH|USER)$/;
/** It quotes no name, which could be part of a password. */
const NO_VARIABLES = `\${...} is kept as literal text: to replace variables, use \`apply --vars FILE\``;

const needsValues = (text: string): boolean =>
  !SHELL_SYNTAX.test(text) && usesIn(text).some(({ name }) => name !== undefined && !AGENT_ENVIRONMENT.test(name));

/** A shell would replace these in a `.env` file. */
const usesOthers = (value: string, variables: Variables): boolean =>
  needsValues(value) || [...value.matchAll(/\$\{?(\w+)/g)].some(([, name = '']) => variables.has(name));

const namesUsingOthers = (variables: Variables): Set<string> =>
  new Set([...variables].flatMap(([name, value]) => (usesOthers(value, variables) ? name : [])));

/** @param nested the variables whose values use others; undefined if no variables are given */
function problemsOf({ text }: Word, nested: ReadonlySet<string> | undefined): string[] {
  if (!nested) return needsValues(text) ? [NO_VARIABLES] : [];
  return usesIn(text)
    .filter(({ name = '' }) => nested.has(name))
    .map(
      ({ name }) =>
        `the value of ${name} uses another variable, which is kept as literal text: write the value in full`,
    );
}

/** Marks only the first word of a file that has each problem, since one correction serves them all. */
export function unreplacedVariables({ file, text, variables }: Source): Diagnostic[] {
  const found = new Map<string, Diagnostic>();
  const lines = (mayUseVariables(text) && tryOrUndefined(() => logicalLines(text))) || [];
  const nested = variables && namesUsingOthers(variables);
  for (const line of lines.filter(({ text }) => mayUseVariables(text) && !text.startsWith('#'))) {
    for (const word of scanWords(line.text)) {
      for (const message of problemsOf(word, nested).filter((each) => !found.has(each))) {
        const last = line.place(word.end - 1);
        const place = { file, ...line.place(word.start), endLine: last.line, endColumn: last.column + 1 };
        found.set(message, { ...place, severity: 'note', code: 'variable-not-replaced', message });
      }
    }
  }
  return [...found.values()];
}

/** A value that is only a variable has no use as text: the file's values were forgotten. */
export function forgottenValuesOf({ file, text, variables }: SourceText): CibError[] {
  const lines = (!variables && mayUseVariables(text) && tryOrUndefined(() => logicalLines(text))) || [];
  return lines
    .filter((line) => mayUseVariables(line.text) && !line.text.startsWith('#'))
    .flatMap((line) =>
      scanWords(line.text).flatMap((word) => {
        const [, name] = /^([\w-]+)=\$\{\w+\}$/.exec(word.text) ?? [];
        if (name === undefined || !needsValues(word.text)) return [];
        const problem = `${name} is only a variable: give its value with \`apply --vars FILE\`, or use --force to store that text`;
        return new CibError('EINVAL', problem, { ...(file !== undefined && { file }), ...line.place(word.start) });
      }),
    );
}
