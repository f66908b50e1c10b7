/** The candidates for an option's value, by its kind. */

import { SECTIONS } from '../../cib/document/sections.js';
import { PRIMITIVE_META } from '../../cib/options/primitive.js';
import { ignoreCibError } from '../../cib/result/error.js';
import { SCHEMAS } from '../../cib/schema/versions.js';
import { agentName } from '../../cib/view/agent.js';
import { resourceView, settingsOf } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import { providers, standards, types } from '../../lib/agents/list.js';
import type { OptionSpec, ValueKind } from '../../lib/os/arguments/option.js';
import type { Args } from '../../lib/os/arguments/parse.js';
import type { Environment } from '../../lib/os/environment.js';
import { queryingCib } from '../connection.js';
import type { Candidate } from '../grammar/expectation.js';
import { agentsFor } from './agents.js';
import { OPERATIONS } from './descriptions.js';
import { filesFor } from './files.js';
import { shadowNames } from './shadows.js';
import { completeXpath } from './xpath.js';

export interface ValueContext {
  readonly partial: string;
  /** The options before the cursor. */
  readonly args: Args;
  readonly env: Environment;
}

type Source = (context: ValueContext) => readonly (string | Candidate)[] | Promise<readonly (string | Candidate)[]>;

const RESOURCE_ELEMENTS = ['primitive', 'group', 'clone', 'master', 'bundle', 'template'];

/** The CIB that the command would read; undefined if it is unavailable. */
async function cibOf({ args, env }: ValueContext): Promise<Element | undefined> {
  const file = args.value('xml-file');
  const selected = file === undefined ? env : { ...env, CIB_file: file, CIB_shadow: undefined };
  const client = await queryingCib(selected).catch(ignoreCibError);
  const result = await client?.call({ operation: 'query' }).catch(ignoreCibError);
  await client?.close();
  return result?.output;
}

const inCib =
  (pick: (element: Element) => string | undefined): Source =>
  async (context) =>
    [...new Set([...((await cibOf(context))?.walk() ?? [])].flatMap((element) => pick(element) ?? []))].sort();

const idsOf = (...names: readonly string[]): Source => inCib(({ name, id }) => (names.includes(name) ? id : undefined));

/** The names that `--resource` has or can have, in the kind of set that the other options select. */
async function parametersOf(context: ValueContext): Promise<string[]> {
  const { args, env } = context;
  const all = [...((await cibOf(context))?.walk() ?? [])];
  const resource = all.find(({ name, id }) => RESOURCE_ELEMENTS.includes(name) && id === args.value('resource'));
  if (!resource) return [];
  if (args.has('element')) return resource.attributeNames();
  if (args.has('utilization')) return [...settingsOf(resource, 'utilization').names()];
  if (args.has('meta'))
    return [...settingsOf(resource, 'meta_attributes').names(), ...PRIMITIVE_META.options.map(({ name }) => name)];
  const { agent } = resourceView(resource);
  const { findAgent } = await import('../../lib/agents/read.js');
  const name = agent && agentName(agent.standard, agent.provider, agent.type);
  const known = (name && (await findAgent(name, env)))?.parameters.filter(({ deprecated }) => !deprecated) ?? [];
  return [...settingsOf(resource, 'instance_attributes').names(), ...known.map((parameter) => parameter.name)];
}

const SOURCES: Readonly<Record<ValueKind, Source>> = {
  file: ({ partial }) => filesFor(partial),
  directory: ({ partial }) => filesFor(partial).filter((path) => path.endsWith('/')),
  node: inCib((element) => (element.name === 'node' ? element.get('uname') : undefined)),
  resource: idsOf(...RESOURCE_ELEMENTS),
  device: inCib((each) => (each.name === 'primitive' && resourceView(each).isFenceDevice ? each.id : undefined)),
  ticket: inCib((element) => (element.name === 'ticket_state' ? element.id : element.get('ticket'))),
  attribute: inCib((element) => (element.name === 'nvpair' ? element.get('name') : undefined)),
  parameter: parametersOf,
  rule: idsOf('rule'),
  set: idsOf('instance_attributes', 'meta_attributes', 'utilization', 'cluster_property_set'),
  nvpair: idsOf('nvpair'),
  operation: () => OPERATIONS,
  agent: ({ partial, env }) => agentsFor(partial, env).filter((text) => text.includes(':')),
  class: ({ env }) => standards(env),
  provider: ({ env }) => providers(env),
  type: ({ args, env }) => types(args.value('class') ?? 'ocf', args.value('provider'), env),
  'fence-agent': ({ env }) => types('stonith', undefined, env),
  shadow: ({ env }) => shadowNames(env),
  schema: () => SCHEMAS,
  section: () => [...SECTIONS],
  async xpath(context) {
    const cib = await cibOf(context);
    return cib ? completeXpath(cib, context.partial) : [];
  },
  date: () => [],
  text: () => [],
};

export async function valuesFor(
  { values, complete = 'text' }: Pick<OptionSpec, 'values' | 'complete'>,
  context: ValueContext,
): Promise<Candidate[]> {
  const found = values ?? (await SOURCES[complete](context));
  return found.map((each) => (typeof each === 'string' ? { text: each, open: /[:/]$/.test(each) } : each));
}
