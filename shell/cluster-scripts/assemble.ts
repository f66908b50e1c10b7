import { CibError } from '../../cib/result/error.js';
import { includeAgent } from './agent_step.js';
import type { RawAction, Scope, Script, Step } from './model.js';
import { FORMAT, records, type Source, textIn } from './source.js';
import { stepsOf } from './steps.js';
import { includeScript } from './subscript.js';

/** Loaders for a script's includes. */
export interface Loaders {
  /**
   * An agent's metadata XML.
   * @throws CibError if there is none
   */
  agent(name: string): Promise<string>;
  /**
   * Another script.
   * @throws CibError if there is none
   */
  script(name: string): Promise<Script>;
}

/** A script whose includes are still being resolved. */
export interface PartialScript {
  readonly name: string;
  readonly scope: Scope;
  steps: Step[];
}

/**
 * Builds a script and resolves its includes.
 * @throws CibError `EINVAL`
 */
export async function assemble(
  name: string,
  source: Source,
  directory: string | undefined,
  loaders: Loaders,
): Promise<Script> {
  const { version } = source;
  if (String(version) !== String(FORMAT)) {
    throw new CibError('EINVAL', `Unsupported script version (expected ${FORMAT}, got ${version ?? 'None'})`);
  }
  const scope: Scope = { name };
  const draft: PartialScript = { name, scope, steps: stepsOf(source, scope) };
  const includes = new Map<string, RawAction>();
  for (const include of records(source['include'])) {
    if ('agent' in include) includes.set(...(await includeAgent(draft, include, loaders)));
    else if ('script' in include) includes.set(...(await includeScript(draft, include, loaders)));
    else throw new CibError('EINVAL', `Unknown include type: ${Object.keys(include).join(', ')}`);
  }
  const actions = records(source['actions']).map(({ include, ...action }) => {
    if (include === undefined) return action;
    const included = includes.get(String(include));
    if (included) return { ...action, ...included };
    throw new CibError(
      'EINVAL',
      `Script references '${include}', but only includes: ${[...includes.keys()].join(', ')}`,
    );
  });
  return {
    name,
    scope,
    directory,
    category: textIn(source, 'category') || 'Custom',
    shortdesc: takeDescription(source, draft.steps, 'shortdesc'),
    longdesc: takeDescription(source, draft.steps, 'longdesc'),
    steps: draft.steps,
    // By default, each include is an action.
    actions: 'actions' in source ? actions : [...includes.values()],
  };
}

/** A script without a description takes that of its first step. */
function takeDescription(source: Source, steps: readonly Step[], key: 'shortdesc' | 'longdesc'): string {
  const own = textIn(source, key);
  const [first] = steps;
  if (own !== '' || !first) return own;
  const text = first[key];
  first[key] = '';
  return text;
}
