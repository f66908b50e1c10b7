import { RESOURCES_AND_TEMPLATES } from '../../cib/document/elements.js';
import { booleanValue } from '../../cib/options/boolean.js';
import { posixPattern } from '../../cib/posix/pattern.js';
import {
  type ConfiguredConstraint,
  type ConstraintSet,
  constraintView,
  resourcesIn,
  resourceView,
} from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import { conditionText } from '../../lib/services/explain/rule.js';
import { resourcesOf } from '../levels/selector.js';

/** Graphviz attributes by object kind; `*` applies to all. Users can override them in a file. */
export type Styles = Readonly<Record<string, Readonly<Record<string, string>>>>;

export const STYLES: Styles = {
  '.': { compound: 'true' },
  '*': { fontname: 'Helvetica', fontsize: '11' },
  node: { style: 'bold', shape: 'box', color: '#7ac142' },
  primitive: { fillcolor: '#e4e5e6', color: '#b9b9b9', shape: 'box', style: 'rounded,filled' },
  rsc_template: { fillcolor: '#ffd457', color: '#b9b9b9', shape: 'box', style: 'rounded,filled,dashed' },
  'class:stonith': { shape: 'box', style: 'dashed' },
  location: { style: 'dashed', dir: 'none' },
  colocation: { color: '#00aeef', arrowhead: 'dot', constraint: 'false' },
  'colocation:negative': { color: '#ed1c24', arrowhead: 'tee' },
  rule: { shape: 'note', color: '#7ac142' },
  clone: { color: '#ec008c' },
  ms: { color: '#f8981d' },
  bundle: { color: '#00aeef', style: 'rounded' },
  group: { color: '#00aeef', labelloc: 'b', labeljust: 'r' },
  optional_set: { style: 'dotted' },
  'template:edge': { color: '#b9b9b9', style: 'dotted', arrowtail: 'open', dir: 'back' },
};

const quoted = (text: string): string => `"${text.replaceAll('"', '\\"')}"`;

function attributes(pairs: Readonly<Record<string, string>>): string {
  const list = Object.entries(pairs).map(([name, value]) => `${name}=${quoted(value)}`);
  return list.length === 0 ? '' : ` [${list.join(', ')}]`;
}

/**
 * The configuration as a graph for dot(1): nodes and resources, groups as boxes around their members,
 * orders as arrows, colocations as coloured lines, and locations as dashed lines to nodes or to their rules.
 * @param services the top-level resources to draw; by default all
 */
export function configurationGraph(
  workspace: Workspace,
  styles: Styles = STYLES,
  services?: readonly string[],
): string {
  const isShown = services ? shownWith(workspace, services) : () => true;
  const builder = new GraphBuilder(workspace, styles, isShown);
  const lines = workspace.objects
    .filter(({ id, element }) => !RESOURCES_AND_TEMPLATES.has(element.name) || isShown(id))
    .flatMap(({ kind, element }) => builder.object(kind.name, element));
  const top = Object.entries(styles['.'] ?? {}).map(([name, value]) => `${name}=${quoted(value)};`);
  return `digraph G {\n${[...top, ...lines].map((line) => `  ${line}\n`).join('')}}\n`;
}

/** Tests whether the id of a resource, template or tag, or a `/pattern/`, covers a part of the services. */
function shownWith(workspace: Workspace, services: readonly string[]): (reference: string) => boolean {
  const views = resourcesIn(workspace.cib).filter(({ top }) => services.includes(top.id));
  const ids = new Set(views.flatMap(({ id, template }) => [id, template?.id ?? id]));
  return (reference) => {
    if (!reference.startsWith('/')) return resourcesOf(workspace, reference).some(({ id }) => ids.has(id));
    const isInverted = reference.startsWith('/!');
    const pattern = posixPattern(reference.slice(isInverted ? 2 : 1, -1));
    return services.some((id) => pattern?.test(id) === !isInverted);
  };
}

class GraphBuilder {
  constructor(
    private readonly workspace: Workspace,
    private readonly styles: Styles,
    private readonly isShown: (reference: string) => boolean,
  ) {}

  object(keyword: string, element: Element): string[] {
    switch (keyword) {
      case 'node':
        return [this.vertex(element.get('uname') ?? '', element.get('uname') ?? '', ['node'])];
      case 'rsc_template':
        return [this.vertex(element.id ?? '', `${element.id}\\n${element.get('type')}`, ['rsc_template'])];
      case 'primitive':
        return element.parent?.name === 'group' ? [] : this.primitive(element);
      case 'group':
        return this.group(element);
      case 'order':
      case 'location':
      case 'colocation':
        return this[keyword](constraintView(element));
      default:
        return [];
    }
  }

  private style(kinds: readonly string[]): Record<string, string> {
    return Object.assign({}, this.styles['*'], ...kinds.map((kind) => this.styles[kind]));
  }

  private vertex(name: string, label: string, kinds: readonly string[]): string {
    return `${quoted(name)}${attributes({ label, ...this.style(kinds) })};`;
  }

  private primitive(element: Element): string[] {
    const { standard = '', type = '' } = resourceView(element).agent ?? {};
    const agent = standard === 'ocf' || standard === 'stonith' ? type : `${standard}:${type}`;
    const wrapperStyle = WRAPPER_STYLES[element.parent?.name ?? ''];
    const kinds = ['primitive', `class:${standard}`, ...(wrapperStyle ? [wrapperStyle] : [])];
    const template = resourceView(element).template?.id;
    const id = element.id ?? '';
    const edge = template === undefined ? [] : [this.edge(template, id, this.styles['template:edge'] ?? {})];
    return [this.vertex(id, `${id}\\n${agent}`, kinds), ...edge];
  }

  private group(element: Element): string[] {
    const id = element.id ?? '';
    const members = element.elements('primitive');
    const wrapperStyle = WRAPPER_STYLES[element.parent?.name ?? ''];
    const style = this.style(['group', ...(wrapperStyle ? [wrapperStyle] : [])]);
    const inner = [
      ...Object.entries({ label: id, ...style }).map(([name, value]) => `${name}=${quoted(value)};`),
      ...members.flatMap((member) => this.primitive(member)),
      `${members.map((member) => quoted(member.id ?? '')).join(' -> ')};`,
    ];
    return [`subgraph ${quoted(`cluster_${id}`)} {`, ...inner.map((line) => `  ${line}`), '}'];
  }

  private order({ element, primary, dependent, sets }: ConfiguredConstraint): string[] {
    const style = element.get('kind') === 'Optional' ? (this.styles['optional_set'] ?? {}) : {};
    const label = { ...(element.get('kind') ? { label: element.get('kind') as string } : {}), ...style };
    if (sets.length === 0) return this.link(primary.id, dependent.id, label);
    return sets.flatMap((set, at) => {
      const isOptional = booleanValue(set.element.get('require-all')) === false;
      const own = isOptional ? { ...label, ...this.styles['optional_set'] } : label;
      return [
        ...ends(sets[at - 1], -1).flatMap((first) => ends(set, 0).flatMap((then) => this.link(first, then, own))),
        ...steps(set).flatMap(([first, then]) => this.link(first, then, own)),
      ];
    });
  }

  /** Draw an edge from each dependent resource to its primary. */
  private colocation({ element, dependent, primary, sets }: ConfiguredConstraint): string[] {
    const score = scoreLabel(element);
    const style = { ...this.styles['colocation'], ...(score.startsWith('-') && this.styles['colocation:negative']) };
    const edge = (from: string, to: string, role?: string, primaryRole?: string): string[] => {
      const label = [score, role, primaryRole && `with ${primaryRole}`].filter(Boolean).join(' ');
      return this.link(from, to, { label, ...style });
    };
    if (sets.length === 0) return edge(dependent.id, primary.id, dependent.role, primary.role);
    // Within a set, each member depends on the previous member. Each set depends on the next set.
    return sets.flatMap((set, at) => {
      const next = sets[at + 1];
      return [
        ...steps(set).flatMap(([before, id]) => edge(id, before, set.role, set.role)),
        ...ends(set, 0).flatMap((id) => ends(next, -1).flatMap((other) => edge(id, other, set.role, next?.role))),
      ];
    });
  }

  private location({ element, dependent, sets, pattern, rules }: ConfiguredConstraint): string[] {
    const ids = [dependent.id, ...sets.flatMap(({ members }) => members)].filter(Boolean);
    const all = pattern === undefined ? ids.map((id) => this.firstPrimitiveId(id)) : [`/${pattern}/`];
    const targets = all.filter(this.isShown);
    if (targets.length === 0) return [];
    return (element.has('node') ? [element] : rules).flatMap((source, at) => {
      const [expression, other] = source.elements();
      const named = !other && expression?.get('attribute') === '#uname' && expression.get('operation') === 'eq';
      const node = source.get('node') ?? (named ? expression.get('value') : undefined);
      const from = node ?? `${element.id} ${at + 1}`;
      const label = scoreLabel(source);
      return [
        ...(node === undefined ? [this.vertex(from, conditionText(source).replaceAll('\\', '\\\\'), ['rule'])] : []),
        ...targets.map((target) =>
          this.edge(from, target, { ...(label ? { label } : {}), ...this.styles['location'] }),
        ),
      ];
    });
  }

  /** The edge between two resources, if both are shown. */
  private link(first: string, second: string, style: Readonly<Record<string, string>>): string[] {
    const from = this.firstPrimitiveId(first);
    const to = this.firstPrimitiveId(second);
    return this.isShown(from) && this.isShown(to) ? [this.edge(from, to, style)] : [];
  }

  private edge(from: string, to: string, style: Readonly<Record<string, string>>): string {
    return `${quoted(from)} -> ${quoted(to)}${attributes(style)};`;
  }

  /** A resource is drawn as the first primitive in it. */
  private firstPrimitiveId(id: string): string {
    const element = this.workspace.findResource(id)?.element;
    const inner = element && [...element.walk()].find(({ name }) => name === 'primitive');
    return inner?.id ?? id;
  }
}

const isSequential = ({ element }: ConstraintSet): boolean => booleanValue(element.get('sequential')) !== false;

/** The members by which a set is linked to another: the first or last of a sequence, otherwise all. */
const ends = (set: ConstraintSet | undefined, at: 0 | -1): readonly string[] =>
  set && isSequential(set) ? set.members.slice(at).slice(0, 1) : (set?.members ?? []);

/** The pairs of neighbours in a sequential set. */
const steps = (set: ConstraintSet): [string, string][] =>
  isSequential(set) ? set.members.slice(1).map((id, at) => [set.members[at] as string, id]) : [];

const WRAPPER_STYLES: Readonly<Record<string, string>> = { clone: 'clone', master: 'ms', bundle: 'bundle' };

const scoreLabel = (element: Element): string =>
  (element.get('score') ?? element.get('score-attribute') ?? '').replace('INFINITY', 'inf');
