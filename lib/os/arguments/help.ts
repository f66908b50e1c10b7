import type { OptionSpec } from './option.js';

const WIDTH = 26;

/** An option as help lists it. */
export function optionLine([name, spec]: readonly [string, OptionSpec]): string {
  const short = spec.short ? `-${spec.short}, ` : '';
  const argument = spec.kind === 'value' ? `=${spec.arg}` : spec.kind === 'optional' ? `[=${spec.arg}]` : '';
  const left = `  ${short}--${name}${argument}`;
  const values = spec.values && spec.group !== 'output' ? ` (${spec.values.join(', ')})` : '';
  const aliases = (spec.aliases ?? [])
    .filter((alias) => alias !== '?')
    .map((alias) => (alias.length === 1 ? `-${alias}` : `--${alias}`));
  const also = aliases.length > 0 ? ` (also ${aliases.join(', ')})` : '';
  return `${left.padEnd(WIDTH)} ${spec.help}${values}${also}`;
}
