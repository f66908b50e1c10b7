/** Compares the commands that succeeded in a test run with the command tables and the exceptions. */
import { EXCEPTIONS } from './exceptions.js';
import { type CommandItem, type Item, inventory } from './inventory.js';
import type { Success } from './recorder.js';

export interface Assessment {
  readonly summary: readonly string[];
  readonly neverRun: readonly string[];
  /** These fail `npm test`. */
  readonly problems: readonly string[];
}

const exceptionFor = (name: string) => EXCEPTIONS.find(({ commands }) => commands.includes(name));
const frontEndOf = ({ name }: Item): string => /^(crm|pcs) /.exec(name)?.[1] ?? 'tools';
const share = (items: readonly Item[]): string => `${items.filter(({ hasRun }) => hasRun).length} of ${items.length}`;

function gapsOf({ name, hasRun, options }: CommandItem): string[] {
  if (hasRun) {
    const missing = options.filter((option) => !option.hasRun).map((option) => option.name);
    return missing.length === 0 ? [] : [`${name}: ${missing.join(' ')}`];
  }
  const exception = exceptionFor(name);
  if (!exception) return [name];
  return [`${name} (${exception.reason}; ${exception.test ? `run by ${exception.test}` : 'no test'})`];
}

export async function assess(successes: readonly Success[]): Promise<Assessment> {
  const commands = await inventory(successes);
  return {
    summary: [...new Set(commands.map(frontEndOf))].map((frontEnd) => {
      const own = commands.filter((command) => frontEndOf(command) === frontEnd);
      return `${frontEnd}: ${share(own)} commands and ${share(own.flatMap(({ options }) => options))} options have run`;
    }),
    neverRun: commands.flatMap(gapsOf),
    problems: commands
      .filter(({ name, hasRun }) => !hasRun && !exceptionFor(name))
      .map(({ name }) => `no test has run '${name}' to success`),
  };
}
