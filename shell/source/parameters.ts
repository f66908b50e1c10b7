/** Parameter values that a commit accepts, but that are probably mistakes in a file. */
import { booleanValue } from '../../cib/options/boolean.js';
import { HIDDEN, SECRET, SECRET_NAMES } from '../../cib/options/secrets.js';
import { resourceView, settingsOf } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { Parameter } from '../../lib/agents/metadata.js';
import { findAgent } from '../../lib/agents/read.js';
import { ignoredAdvice } from '../../lib/command/crm-conf.js';
import { agentOf, isIgnored } from '../../lib/editing/checks.js';
import { PRIMITIVE, TEMPLATE } from '../../lib/editing/objects.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import type { Environment } from '../../lib/os/environment.js';
import { type Diagnostic, diagnosticAt } from './diagnostic.js';
import type { Entries, Entry } from './entries.js';
import { culpritSpan, touchesVariable, wordsIn } from './places.js';

interface Stated {
  readonly entry: Entry;
  readonly id: string;
  readonly name: string;
  readonly value: string;
  /** Undefined without the agent's metadata. */
  readonly parameter: Parameter | undefined;
}

export async function parameterMistakes(
  entries: Entries,
  workspace: Workspace,
  env: Environment,
): Promise<Diagnostic[]> {
  const ignored = ignoredAdvice(env);
  const diagnostics: Diagnostic[] = [];
  for (const entry of entries.all.filter(({ isBroken, kind }) => kind && !isBroken)) {
    for (const { id, kind, element } of entry.ids.flatMap((each) => workspace.findResource(each) ?? [])) {
      if (kind !== PRIMITIVE && kind !== TEMPLATE) continue;
      const agent = agentOf(resourceView(element));
      const metadata = agent && (await findAgent(agent, env));
      for (const { name, value } of ownValues(element)) {
        const parameter = metadata?.parameters.find((each) => each.name === name);
        const stated = { entry, id, name, value, parameter };
        diagnostics.push(
          ...wrongType(stated),
          ...(isIgnored(ignored, 'secret-in-file', id) ? [] : clearSecret(stated)),
        );
      }
    }
  }
  return diagnostics;
}

/** Those that are written in the statement, without the placeholders. */
export function ownValues(element: Element): Pick<Stated, 'name' | 'value'>[] {
  const settings = settingsOf(element, 'instance_attributes');
  return settings
    .names()
    .flatMap((name) => settings.definitions(name))
    .flatMap(({ name, value, pair }) =>
      value && value !== SECRET && value !== HIDDEN && pair.parent?.parent === element ? { name, value } : [],
    );
}

/** What a value should be instead. Agents declare types loosely: an integer may have a unit. */
function expectedInstead(value: string, { type, values }: Parameter): string | undefined {
  if (type === 'integer') return /\d/.test(value) ? undefined : 'an integer';
  if (type === 'boolean') return booleanValue(value) === undefined ? 'a boolean' : undefined;
  const isListed = values.some((each) => each.toLowerCase() === value.toLowerCase());
  return type === 'select' && values.length > 0 && !isListed ? `one of ${values.join(', ')}` : undefined;
}

/** Many agents accept further words, such as `auto`, and name them only in their description. */
const isDescribed = (value: string, { default: usual = '', short, long }: Parameter): boolean =>
  `${usual} ${short} ${long}`.toLowerCase().includes(value.toLowerCase());

/** @returns the message, if the value does not have its parameter's type */
export function typeMistake({ id, name, value, parameter }: Omit<Stated, 'entry'>): string | undefined {
  const expected = parameter && !isDescribed(value, parameter) && expectedInstead(value, parameter);
  // The agent or its shell may expand a variable.
  return !expected || value.includes('$') ? undefined : `${id}: parameter ${name} must be ${expected}`;
}

function wrongType(stated: Stated): Diagnostic[] {
  const { entry, name, value, parameter } = stated;
  const message = typeMistake(stated);
  if (message === undefined) return [];
  // Most agents take any other word for false, or for their default.
  const severity = parameter?.type === 'integer' ? 'warning' : 'note';
  const problem = { code: 'value-invalid', severity, message } as const;
  return [diagnosticAt(entry, culpritSpan(entry, { word: value, after: [name] }), problem)];
}

function clearSecret({ entry, id, name, value, parameter }: Stated): Diagnostic[] {
  const isText = (parameter?.type ?? 'string') === 'string' && !value.startsWith('/');
  if (!SECRET_NAMES.test(name) || /script$/i.test(name) || !isText) return [];
  const span = culpritSpan(entry, { word: name });
  const word = span && wordsIn(entry).find(({ end }) => end >= span.end);
  if (word && touchesVariable(entry, word)) return [];
  const code = 'secret-in-file';
  const message = `${id}: ${name} is in clear text: write ${SECRET}, and store the value with cibsecret [${code}]`;
  return [diagnosticAt(entry, span, { code, severity: 'note', message })];
}
