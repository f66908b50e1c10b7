/** Every element, attribute and enumerated value of a schema, each in small valid configurations. */
import { CIB } from '../../../cib/schema/grammar/cib.js';
import type { Pattern, Value } from '../../../cib/schema/grammar/pattern.js';
import { exists, wordsIn } from '../../../cib/schema/rng.js';
import type { Version } from '../../../cib/schema/versions.js';
import { Element } from '../../../cib/xml/element.js';
import { parseXml } from '../../../cib/xml/parse.js';
import type { Random } from '../../simulator/random.js';
import { drawText } from './values.js';

interface Attribute {
  readonly name: string;
  /** The word of an enumeration, or the type of any other value. */
  readonly value: string | Value;
}

interface Tree {
  readonly name: string;
  readonly content: Content;
}

type Content = readonly (Attribute | Tree)[];

/** The usual content of a pattern, and the contents that differ from it in one place. */
type Variants = readonly [usual: Content, ...others: Content[]];

export interface Example {
  /** `parent/element`, `parent/element@attribute` and `parent/element@attribute=word`. */
  readonly forms: readonly string[];
  build(random: Random): Element;
}

/** Optional parts that a real configuration has, by element. */
const USUAL: Readonly<Record<string, RegExp>> = {
  rule: /^score$/,
  rsc_colocation: /^score$/,
  nvpair: /^value$/,
  expression: /^value$/,
  acl_role: /^(acl_permission|read)$/,
  acl_user: /^(role_ref|read)$/,
  acl_target: /^role$/,
  acl_group: /^role$/,
  operations: /^op$/,
  select: /^select_nodes$/,
  instance_attributes: /^nvpair$/,
  meta_attributes: /^nvpair$/,
  utilization: /^nvpair$/,
  cluster_property_set: /^nvpair$/,
};

function variantsOf(pattern: Pattern, version: Version, path: readonly string[]): Variants | undefined {
  const inner = (each: Pattern, at = path) => variantsOf(each, version, at);
  const all = (parts: readonly Pattern[], at = path): Variants =>
    combined(parts.flatMap((of) => [inner(of, at) ?? [[]]]));
  switch (pattern.kind) {
    case 'attribute': {
      const [usual, ...others] = valuesOf(pattern.value, version).map((value) => [{ name: pattern.name, value }]);
      return [usual as Content, ...others];
    }
    case 'element': {
      const { name } = pattern;
      if (path.filter((each) => each === name).length > 1) return undefined;
      const [usual, ...others] = all(pattern.content, [...path, name]).map((content) => [{ name, content }]);
      return [usual as Content, ...others];
    }
    case 'use':
      return inner(pattern.definition.pattern());
    case 'ranged':
      return exists(pattern.range, version) ? inner(pattern.of) : undefined;
    case 'choice': {
      const contents = pattern.of.flatMap((each) => inner(each) ?? []);
      const isReference = (content: Content): number => Number(content[0]?.name === 'id-ref');
      const [usual, ...others] = contents.sort((a, b) => isReference(a) - isReference(b));
      return usual && [usual, ...others];
    }
    case 'optional':
    case 'zeroOrMore': {
      const present = all(pattern.of);
      return USUAL[path.at(-1) ?? '']?.test(present[0][0]?.name ?? '') ? [...present, []] : [[], ...present];
    }
    case 'oneOrMore': {
      // Some attributes, such as `boolean-op` and `sequential`, matter only with two children.
      const once = all(pattern.of);
      const isTwice = /^(rule|resource_set)$/.test(path.at(-1) ?? '');
      return isTwice ? (once.map((content) => [...content, ...once[0]]) as unknown as Variants) : once;
    }
    case 'anything':
      return undefined;
    default:
      return all(pattern.of);
  }
}

const combined = (parts: readonly Variants[]): Variants => [
  parts.flatMap(([usual]) => usual),
  ...parts.flatMap(([, ...others], at) =>
    others.map((other) => parts.flatMap(([usual], index) => (index === at ? other : usual))),
  ),
];

function valuesOf(value: Value, version: Version): (string | Value)[] {
  if (value.kind === 'ranged') return valuesOf(exists(value.range, version) ? value.of : value.otherwise, version);
  if (value.kind === 'words') return [...(value.or ? [value] : []), ...wordsIn(value.words, version)];
  if (value.kind === 'exactly') return [value.word];
  return value.kind === 'type' && value.type === 'boolean' ? ['false', 'true'] : [value];
}

function formsOf({ name, content }: Tree, parent: string): string[] {
  const own = `${parent}/${name}`;
  const inner = content.flatMap((part) => {
    if ('content' in part) return formsOf(part, name);
    return [`${own}@${part.name}`, ...(typeof part.value === 'string' ? [`${own}@${part.name}=${part.value}`] : [])];
  });
  return [own, ...inner];
}

const sharedSet = (name: string, content = ''): string =>
  `<${name} id="shared-${name}">${content}<nvpair id="${content ? 'shared-nvpair' : `in-${name}`}" name="z" value="1"/></${name}>`;

const SHARED_RULE = `<rule id="shared-rule" score="1"><expression id="e" attribute="rack" operation="defined"/></rule>`;

/** The targets of references, and a node that is online. */
const surroundings = (version: Version): string => `
<cib validate-with="pacemaker-${version}" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1"><configuration>
  <crm_config><cluster_property_set id="shared-cluster_property_set">
    <nvpair id="no-fencing" name="stonith-enabled" value="false"/>
  </cluster_property_set></crm_config>
  <nodes><node id="n1" uname="n1"/></nodes>
  <resources>
    <template id="template0" class="lsb" type="T"/>
    <primitive id="r0" class="lsb" type="T">
      ${sharedSet('instance_attributes', SHARED_RULE)}${sharedSet('meta_attributes')}${sharedSet('utilization')}
      <operations id="shared-operations"><op id="o" name="monitor" interval="9s"/></operations>
    </primitive>
    <primitive id="r1" class="lsb" type="T"/>
  </resources>
  <constraints/>
  <acls><acl_role id="role0">${
    Number(version) < 2 ? '<read id="p" xpath="/cib"/>' : '<acl_permission id="p" kind="read" xpath="/cib"/>'
  }</acl_role></acls>
</configuration><status>
  <node_state id="n1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member"/>
</status></cib>`;

function build(sections: Content, version: Version, random: Random): Element {
  const cib = parseXml(surroundings(version).replace(/>\s+</g, '><').trim());
  let ids = 0;
  let references = 0;
  const textOf = (element: Element, { name, value }: Attribute): string => {
    if (typeof value === 'string') return value;
    if (name === 'id-ref') return `shared-${element.name}`;
    if (name === 'template') return 'template0';
    if (/^role(_ref)?$/.test(element.name)) return 'role0';
    const isReference = value.kind === 'type' && value.type === 'IDREF';
    if (isReference || name === 'devices' || element.name === 'obj_ref') return `r${references++ % 2}`;
    if (element.name === 'recipient' && name === 'id') return `${element.parent?.id}-recipient-1`;
    if (name === 'id' || name === 'uname') return `${element.name}${++ids}`;
    if (name === 'index') return '1';
    if (name === 'node' || name === 'target') return 'n1';
    if (element.name === 'op' && name === 'name') return 'monitor';
    return /^(nvpair|attribute)$/.test(element.name) && name === 'name' ? 'x' : drawText(random, element, name, 0);
  };
  const fill = (element: Element, content: Content): void => {
    for (const part of content) {
      if ('content' in part) fill(element.append(new Element(part.name)), part.content);
      else element.set(part.name, textOf(element, part));
    }
    if (element.get('operation')?.endsWith('defined')) element.unset('value');
  };
  const configuration = cib.child('configuration') as Element;
  for (const { name, content } of sections as Tree[])
    fill(configuration.child(name) ?? configuration.append(new Element(name)), content);
  return cib;
}

/** Simpler examples come first. */
export function examplesOf(version: Version): Example[] {
  const [cib] = [CIB].flatMap((each) => (each.kind === 'element' ? each : []));
  const pattern = cib?.content.find((each) => each.kind === 'element') as Pattern;
  return (variantsOf(pattern, version, []) ?? [])
    .map(([configuration]) => {
      const { content } = configuration as Tree;
      const objects = (content as Tree[]).flatMap(({ name, content }) => content.map((each) => ({ name, each })));
      const forms = objects.flatMap(({ name, each }) => formsOf(each as Tree, name));
      return { forms, build: (random: Random) => build(content, version, random) };
    })
    .sort((a, b) => a.forms.length - b.forms.length);
}
