import { maskedValue, SECRET } from '../../cib/options/secrets.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { agentText } from '../../cib/view/agent.js';
import { clusterOptions, resourceView, type SetKind, sectionIn, settingsOf } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { configuredSecrets } from '../../lib/command/crm-conf.js';
import { operationName } from '../../lib/editing/objects.js';
import type { Edits } from '../../lib/editing/workspace.js';
import { readCib } from '../access.js';
import { UserShadow } from '../change/shadow.js';
import { shownVersions } from '../change/versions.js';

type Values = Readonly<Record<string, string>>;

/** The parts of a resource's configuration that the form can edit. */
export interface Configured {
  /** Names the configuration that has these values. */
  readonly version: string;
  readonly agent?: string;
  readonly parameters: Values;
  readonly meta: Values;
  /** The names that get a value from a rule, which only the text can edit. */
  readonly conditional: Readonly<Record<'parameters' | 'meta', readonly string[]>>;
  readonly operations: readonly ConfiguredOperation[];
}

export interface ConfiguredOperation {
  readonly id: string;
  readonly name: string;
  readonly options: Values;
  /** Its name in the paths of `set`. */
  readonly scope: string;
  /** The template or resource that it is taken from. */
  readonly owner?: string | undefined;
}

export interface ConfiguredProperties {
  readonly version: string;
  readonly values: Values;
}

/** The placeholder of a secret reveals nothing, and tells the form that the value is stored elsewhere. */
const masked = (pairs: Iterable<readonly [name: string, value: string]>): Values =>
  Object.fromEntries(
    [...pairs].map(([name, value]) => [name, value === SECRET ? value : maskedValue(name, value, configuredSecrets())]),
  );

function operationOf(op: Element, all: readonly Element[], primitive: Element): ConfiguredOperation {
  const { id = '', name = '', ...options } = masked(op.attributes());
  const owner = op.parent?.parent;
  return {
    id,
    name,
    options,
    scope: operationName(op, all),
    ...(owner !== primitive && { owner: owner?.id }),
  };
}

const resourceIn = (cib: Element | undefined, id: string): Element | undefined =>
  [...((cib && sectionIn(cib, 'resources')?.walk()) ?? [])].find((element) => element.id === id);

/** The draft's summary reports a copy that cannot be read. */
async function draftOf(client: CibClient, user: string | undefined): Promise<Edits> {
  const shadow = await UserShadow.open(client, user).catch(ignoreCibError);
  if (shadow) return (await shadow.merged()).edits;
  const base = await readCib(client);
  return { base, cib: base };
}

export async function configuredProperties(client: CibClient, user?: string): Promise<ConfiguredProperties> {
  const draft = await draftOf(client, user);
  const values = masked(clusterOptions(draft.cib).reachable.map(({ name, value }) => [name, value]));
  return { version: shownVersions.keep(user, draft), values };
}

/**
 * A resource as the user's draft has it, because a form's edits go there. Otherwise it is the cluster's.
 * @throws CibError `ENXIO` if there is no such resource, or the user may not see it
 */
export async function configured(client: CibClient, id: string, user?: string): Promise<Configured> {
  const draft = await draftOf(client, user);
  const found = resourceIn(draft.cib, id) ?? resourceIn(draft.base, id);
  if (!found) throw new CibError('ENXIO', `resource ${id} not found`);
  const { agent, operations } = resourceView(found);
  const elements = operations.map(({ element }) => element);
  const valuesOf = (kind: SetKind): Values => masked(settingsOf(found, kind).values());
  const underRules = (kind: SetKind): string[] => [
    ...new Set(settingsOf(found, kind).reachable.flatMap(({ name, rule }) => (rule ? name : []))),
  ];
  return {
    version: shownVersions.keep(user, draft),
    ...(agent && { agent: agentText(agent) }),
    parameters: valuesOf('instance_attributes'),
    meta: valuesOf('meta_attributes'),
    conditional: { parameters: underRules('instance_attributes'), meta: underRules('meta_attributes') },
    operations: elements.map((op) => operationOf(op, elements, found)),
  };
}
