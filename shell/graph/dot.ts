import { RESOURCES_AND_TEMPLATES } from '../../cib/document/elements.js';
import { posixPattern } from '../../cib/posix/pattern.js';
import { resourcesIn, resourceView } from '../../cib/view/view.js';
import type { Element } from '../../cib/xml/element.js';
import type { Workspace } from '../../lib/editing/workspace.js';
import { conditionText } from '../../lib/scheduler/explain/rule.js';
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
        return this.order(element);
      case 'location':
        return this.location(element);
      case 'colocation':
        return this.colocation(element);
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

  private order(element: Element): string[] {
    const sets = element.elements('resource_set');
    const style = element.get('kind') === 'Optional' ? (this.styles['optional_set'] ?? {}) : {};
    const label = { ...(element.get('kind') ? { label: element.get('kind') as string } : {}), ...style };
    if (sets.length === 0) {
      return this.link(this.firstPrimitiveId(element.get('first')), this.firstPrimitiveId(element.get('then')), label);
    }
    const lines: string[] = [];
    let before: string[] = [];
    for (const set of sets) {
      const ids = set.elements('resource_ref').map((reference) => this.firstPrimitiveId(reference.id));
      const parallel = set.get('sequential') === 'false';
      const optional = set.get('require-all') === 'false' ? { ...label, ...this.styles['optional_set'] } : label;
      const heads = parallel ? ids : ids.slice(0, 1);
      for (const one of before) for (const other of heads) lines.push(...this.link(one, other, optional));
      if (!parallel)
        for (const [at, id] of ids.entries()) if (at > 0) lines.push(...this.link(ids[at - 1] as string, id, optional));
      before = parallel ? ids : ids.slice(-1);
    }
    return lines;
  }

  /** Draw an edge from each dependent resource to its primary. */
  private colocation(element: Element): string[] {
    const score = scoreLabel(element);
    const style = { ...this.styles['colocation'], ...(score.startsWith('-') && this.styles['colocation:negative']) };
    const edge = (dependent?: string, primary?: string, roles: (string | undefined)[] = []): string[] => {
      const label = [score, roles[0], roles[1] && `with ${roles[1]}`].filter(Boolean).join(' ');
      return this.link(this.firstPrimitiveId(dependent), this.firstPrimitiveId(primary), { label, ...style });
    };
    const sets = element.elements('resource_set').map((set) => ({
      ids: set.elements('resource_ref').map(({ id }) => id),
      isSequential: set.get('sequential') !== 'false',
      role: set.get('role'),
    }));
    if (sets.length === 0)
      return edge(element.get('rsc'), element.get('with-rsc'), [element.get('rsc-role'), element.get('with-rsc-role')]);
    // Within a set, each member depends on the previous member. Each set depends on the next set.
    return sets.flatMap(({ ids, isSequential, role }, at) => {
      const next = sets[at + 1];
      const primaries = next?.ids.slice(next.isSequential ? -1 : 0) ?? [];
      return [
        ...(isSequential ? ids.slice(1).flatMap((id, before) => edge(id, ids[before], [role, role])) : []),
        ...(isSequential ? ids.slice(0, 1) : ids).flatMap((id) =>
          primaries.flatMap((primary) => edge(id, primary, [role, next?.role])),
        ),
      ];
    });
  }

  private location(element: Element): string[] {
    const pattern = element.get('rsc-pattern');
    const ids = [...element.walk()].flatMap((each) => (each.name === 'resource_ref' ? each.id : each.get('rsc')) ?? []);
    const all = pattern === undefined ? ids.map((id) => this.firstPrimitiveId(id)) : [`/${pattern}/`];
    const targets = all.filter(this.isShown);
    if (targets.length === 0) return [];
    return (element.has('node') ? [element] : element.elements('rule')).flatMap((source, at) => {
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
  private link(from: string, to: string, style: Readonly<Record<string, string>>): string[] {
    return this.isShown(from) && this.isShown(to) ? [this.edge(from, to, style)] : [];
  }

  private edge(from: string, to: string, style: Readonly<Record<string, string>>): string {
    return `${quoted(from)} -> ${quoted(to)}${attributes(style)};`;
  }

  /** A resource is drawn as the first primitive in it. */
  private firstPrimitiveId(id = ''): string {
    const element = this.workspace.findResource(id)?.element;
    const inner = element && [...element.walk()].find(({ name }) => name === 'primitive');
    return inner?.id ?? id;
  }
}

const WRAPPER_STYLES: Readonly<Record<string, string>> = { clone: 'clone', master: 'ms', bundle: 'bundle' };

const scoreLabel = (element: Element): string =>
  (element.get('score') ?? element.get('score-attribute') ?? '').replace('INFINITY', 'inf');
