import { CibError } from '../../cib/result/error.js';
import { includeAgent } from './agent_step.js';
import type { RawAction, Scope, Script, Step } from './model.js';
import { FORMAT, records, type Source, textIn } from './source.js';
import { stepsOf } from './steps.js';
import { includeScript } from './subscript.js';

/** What a script needs of the world to be put together. */
export interface Parts {
  /** The XML in which an agent describes itself. @throws CibError if there is none */
  agent(name: string): Promise<string>;
  /** Another script. @throws CibError if there is none */
  script(name: string): Promise<Script>;
}

/** A script in the making: its includes are not all done. */
export interface Making {
  readonly name: string;
  readonly scope: Scope;
  steps: Step[];
  actions: RawAction[];
}

/** Put a script together with what it includes. @throws CibError `EINVAL` */
export async function assemble(
  name: string,
  source: Source,
  directory: string | undefined,
  parts: Parts,
): Promise<Script> {
  const { version } = source;
  if (String(version) !== String(FORMAT)) {
    throw new CibError('EINVAL', `Unsupported script version (expected ${FORMAT}, got ${version ?? 'None'})`);
  }
  const includes = records(source['include']).map(nameOf);
  const scope: Scope = { name };
  const making: Making = {
    name,
    scope,
    steps: stepsOf(source, scope),
    // Without actions, everything that is included is meant.
    actions: 'actions' in source ? records(source['actions']) : includes.map((include) => ({ include })),
  };
  for (const [at, include] of records(source['include']).entries()) {
    if ('agent' in include) await includeAgent(making, include, parts);
    else if ('script' in include) await includeScript(making, include, parts);
    else throw new CibError('EINVAL', `Unknown include type: ${Object.keys(include).join(', ')}`);
    includes[at] ||= making.steps.at(-1)?.name ?? '';
  }
  for (const { include } of making.actions) {
    if (include === undefined || includes.includes(String(include))) continue;
    throw new CibError('EINVAL', `Script references '${include}', but only includes: ${includes.join(', ')}`);
  }
  return {
    name,
    scope,
    directory,
    category: textIn(source, 'category') || 'Custom',
    shortdesc: described(source, making.steps, 'shortdesc'),
    longdesc: described(source, making.steps, 'longdesc'),
    steps: making.steps,
    actions: making.actions,
  };
}

const nameOf = (include: Source): string => textIn(include, 'name') || textIn(include, 'script');

/** A script that does not describe itself is described by its first step. */
function described(source: Source, steps: readonly Step[], key: 'shortdesc' | 'longdesc'): string {
  const own = textIn(source, key);
  const [first] = steps;
  if (own !== '' || !first) return own;
  const text = first[key];
  first[key] = '';
  return text;
}
