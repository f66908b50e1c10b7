import { agentParts, impliedClass } from '../../../cib/view/agent.js';
import { Element } from '../../../cib/xml/element.js';
import { PRIMITIVE, TEMPLATE } from '../../../lib/editing/objects.js';
import { type Expectation, free } from '../../grammar/expectation.js';
import type { Reader } from '../../grammar/reader.js';
import { readArguments } from '../arguments.js';
import type { ObjectSyntax, ParseContext } from '../kind.js';
import { RESOURCE_SETS, wordFor, writeSet } from '../nvset.js';
import { writeOperations } from '../operation.js';
import { readDescription, readName } from '../option.js';
import { description, type PrintOptions } from '../text.js';

/** The agent in crm syntax, without the default class and provider. */
function agentOf(resource: Element): string {
  const [standard, provider, type = ''] = ['class', 'provider', 'type'].map((name) => resource.get(name));
  const hasDefaults = provider === 'heartbeat' || (provider === undefined && (standard ?? 'ocf') === 'ocf');
  if (hasDefaults && impliedClass(type) === 'ocf') return type;
  return [standard, provider, type].filter(Boolean).join(':');
}

function writePrimitive(keyword: string, resource: Element, printOptions: PrintOptions): string[] {
  const { paint } = printOptions;
  const template = keyword === 'primitive' ? resource.get('template') : undefined;
  const agent = template ? `@${paint.resource(template)}` : agentOf(resource);
  const parts = [`${paint.keyword(keyword)} ${paint.id(resource.get('id') ?? '')} ${agent}`];
  parts.push(...description(resource, paint));
  for (const child of resource.elements()) {
    const word = wordFor(RESOURCE_SETS, child.name);
    if (word !== undefined) parts.push(writeSet(word, child, printOptions));
    else if (child.name === 'operations') parts.push(...writeOperations(child, printOptions));
  }
  return parts;
}

const AGENT: Expectation = {
  title: '[<class>:[<provider>:]]<type>',
  complete: (sources, partial) =>
    partial.startsWith('@')
      ? sources.ids('rsc_template').map((id) => ({ text: `@${id}` }))
      : sources.agents(partial).map((text) => ({ text, open: text.endsWith(':') })),
};

/**
 * The provider `heartbeat` is omitted from output. An edit must preserve it, even if this host has the agent only
 * under another provider.
 */
function impliedProvider(context: ParseContext, { id = '' }: Element, type: string): string {
  const current = context.primitive?.(id);
  return current?.get('type') === type && current.get('provider') === 'heartbeat'
    ? 'heartbeat'
    : context.provider(type);
}

function readAgent(reader: Reader, context: ParseContext, into: Element): void {
  reader.expect(AGENT);
  if (!reader.next) reader.fail('Expected resource type');
  const parts = agentParts(reader.next);
  const type = parts.at(-1);
  if (!type || parts.length > 3) reader.fail('Unknown resource type');
  const standard = parts.length > 1 ? (parts[0] as string) : impliedClass(type);
  const explicitProvider = parts.length === 3 ? (parts[1] as string) : '';
  const provider =
    explicitProvider || (standard === 'ocf' && parts.length < 3 ? impliedProvider(context, into, type) : '');
  if (standard === 'ocf' && !provider) reader.fail('Unknown resource type');
  reader.any(AGENT);
  if (standard) into.set('class', standard);
  if (provider) into.set('provider', provider);
  into.set('type', type);
}

function readPrimitive(element: string, reader: Reader, context: ParseContext): Element {
  const id = readName(reader);
  const resource = new Element(element, { id });
  const template = element === 'primitive' ? reader.take(/@(.+)/, free('@<template>')) : undefined;
  if (template) resource.set('template', template[1] as string);
  else readAgent(reader, context, resource);
  readDescription(reader, resource);
  readArguments(reader, context, resource, RESOURCE_SETS, { implicit: 'params', operations: true });
  return resource;
}

export const PRIMITIVE_SYNTAX: ObjectSyntax = {
  kind: PRIMITIVE,
  minArguments: 2,
  write: (element, printOptions) => writePrimitive('primitive', element, printOptions),
  read: (reader, context) => readPrimitive('primitive', reader, context),
};

export const TEMPLATE_SYNTAX: ObjectSyntax = {
  kind: TEMPLATE,
  minArguments: 2,
  write: (element, printOptions) => writePrimitive('rsc_template', element, printOptions),
  read: (reader, context) => readPrimitive('template', reader, context),
};
