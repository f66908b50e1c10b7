import { CibError } from '../../cib/result/error.js';

/**
 * Configuration templates, in crmsh's format: a head with parameters to fill in, and a body of crm
 * syntax that refers to them. Templates are made into a configuration file, which the user completes.
 */

/**
 * Returns a template's text.
 * @throws CibError if the template does not exist
 */
export type LoadTemplate = (name: string) => string;

const HOW_TO = `# How to fill this in:
#
# Write values at the end of the lines that begin with '%%', and change nothing else.
# Parameters under '%required' are mandatory; those under '%optional' are not.
# Lines that begin with # are comments; add your own.`;

interface Parts {
  readonly head: string[];
  readonly body: string[];
  readonly prefixes: string[];
}

/**
 * Builds a configuration file from templates and their dependencies.
 * @param parameters values to fill in by name
 * @param onInclude is called with the name of each template that is used
 */
export function instantiate(
  name: string,
  templates: readonly string[],
  parameters: Readonly<Record<string, string>>,
  load: LoadTemplate,
  onInclude: (template: string) => void,
): string {
  const parts: Parts = { head: [], body: [], prefixes: [] };
  for (const template of templates) addTemplate(template, parts, load, onInclude);
  const values = new Map(Object.entries({ id: name, ...parameters }));
  const filled = parts.head.map((line) => {
    const [marker, parameter = ''] = line.trim().split(/\s+/);
    const value = marker === '%%' ? values.get(parameter) : undefined;
    if (value === undefined) return line;
    return `%% ${parameter}  ${/^[^"']*\s[^"']*$/.test(value) ? `"${value}"` : value}`;
  });
  const prefix = new RegExp(`%(${parts.prefixes.join('|')})([^:]|$)`, 'g');
  const body = evaluateConditionals(parts.body.map((line) => line.replace(prefix, '$1$2')));
  return [
    `# Configuration: ${name}`,
    '',
    HOW_TO,
    '',
    ...filled,
    '# Do not change anything below this line.',
    '',
    '%generate',
    ...body,
    '',
  ].join('\n');
}

/**
 * Adds a template and its dependencies.
 * @returns the prefix of its parameters
 */
function addTemplate(
  template: string,
  parts: Parts,
  load: LoadTemplate,
  onInclude: (template: string) => void,
  ancestors: readonly string[] = [],
): string {
  if (ancestors.includes(template)) throw new CibError('EINVAL', `template ${template} depends on itself`);
  const lines = load(template)
    .split('\n')
    .map((line) => line.trimEnd());
  const at = lines.indexOf('%generate');
  const head = at < 0 ? lines : lines.slice(0, at);
  check(template, at, head);
  onInclude(template);
  let body = lines.slice(at + 1);
  for (const line of head) {
    const [word, dependency] = line.split(/\s+/);
    if (word !== '%depends_on' || dependency === undefined) continue;
    const prefix = addTemplate(dependency, parts, load, onInclude, [...ancestors, template]);
    body = body.map((text) => text.replaceAll(`%${dependency}`, `%${prefix}`));
  }
  const declaredName = head.find((line) => line.startsWith('%name '))?.split(/\s+/)[1] as string;
  const prefix = unique(declaredName, parts.prefixes);
  parts.prefixes.push(prefix);
  const first = head.includes('%required') ? head.indexOf('%required') : head.indexOf('%optional');
  parts.head.push(...head.slice(0, first), `%pfx ${prefix}`, ...head.slice(first));
  parts.body.push(...body.map((line) => line.replaceAll('%_:', `%${prefix}:`).replaceAll('%_', prefix)));
  return prefix;
}

function check(template: string, at: number, head: readonly string[]): void {
  const missing = !head.some((line) => /^%name\s+\S+\s*$/.test(line))
    ? "'%name'"
    : at < 0
      ? "'%generate'"
      : head.some((line) => /^%(required|optional)\b/.test(line))
        ? undefined
        : "'%required' or '%optional'";
  if (missing !== undefined) throw new CibError('EINVAL', `${template}: invalid template: missing ${missing}`);
}

function unique(name: string, taken: readonly string[]): string {
  let prefix = name;
  for (let count = 1; taken.includes(prefix); count++) prefix = `${name}_${count}`;
  return prefix;
}

/** Evaluates `%if VALUE`, `%else` and `%fi`. A condition is true if its value has been substituted. */
function evaluateConditionals(lines: readonly string[]): string[] {
  const kept: string[] = [];
  let keep: boolean | undefined;
  for (const line of lines) {
    const [word, value] = line.trim().split(/\s+/);
    if (keep === undefined && word === '%if' && value !== undefined) keep = !value.startsWith('%');
    else if (keep !== undefined && word === '%else') keep = !keep;
    else if (keep !== undefined && word === '%fi') keep = undefined;
    else if (keep !== false) kept.push(line);
  }
  return kept;
}
