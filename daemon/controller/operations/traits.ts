import type { AdvisedTimeouts } from '../../../cib/document/advised-timeouts.js';
import { isTrue } from '../../../cib/options/boolean.js';
import { CibError } from '../../../cib/result/error.js';
import type { Element } from '../../../cib/xml/element.js';
import { advisedTimeouts } from '../../../lib/agents/advise.js';
import { parseAgentXml } from '../../../lib/agents/metadata-xml.js';
import { parseMetadata } from '../../../lib/agents/parse-metadata.js';

/** The parts of an agent's metadata that history entries depend on. */
export interface AgentTraits {
  /** The agent's reload action, if it has one. */
  readonly reload: 'reload' | 'reload-agent' | undefined;
  /** Parameters whose change requires a restart. */
  readonly restart: readonly string[];
  /** Parameters that reports leave out. */
  readonly secret: readonly string[];
}

export const NO_TRAITS: AgentTraits = { reload: undefined, restart: [], secret: [] };

/** The default for an agent that marks no parameter as private. */
const DEFAULT_SECRETS = new Set(['password', 'passwd', 'user']);

/** Invalid metadata yields no traits. */
export function readTraits(metadata: string): AgentTraits {
  let root: Element;
  try {
    root = parseAgentXml(metadata);
  } catch (error) {
    if (error instanceof CibError) return NO_TRAITS;
    throw error;
  }
  const [major = 0, minor = 0] = (root.child('version')?.text ?? '').trim().split('.').map(Number);
  const isOcf11 = major > 1 || (major === 1 && minor >= 1);
  const actions = new Set(
    root
      .child('actions')
      ?.elements('action')
      .map((action) => action.get('name')),
  );
  const parameters = root.child('parameters')?.elements('parameter') ?? [];
  const namesWhere = (predicate: (parameter: (typeof parameters)[number]) => boolean): string[] =>
    parameters.filter(predicate).flatMap((parameter) => parameter.get('name') ?? []);
  const secret = namesWhere((parameter) => isTrue(parameter.get('private')));
  const reload = isOcf11 ? 'reload-agent' : 'reload';
  return {
    reload: actions.has(reload) ? reload : undefined,
    // Before OCF 1.1, every parameter that is not unique is reloadable.
    restart: namesWhere((parameter) =>
      isOcf11 ? !isTrue(parameter.get('reloadable')) : isTrue(parameter.get('unique')),
    ),
    secret: secret.length > 0 ? secret : namesWhere((parameter) => DEFAULT_SECRETS.has(parameter.get('name') ?? '')),
  };
}

/** Undefined if the metadata is invalid. */
export function readTimeouts(metadata: string): AdvisedTimeouts | undefined {
  try {
    return advisedTimeouts(parseMetadata(metadata));
  } catch (error) {
    if (error instanceof CibError) return undefined;
    throw error;
  }
}
