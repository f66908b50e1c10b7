import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import { NODE } from '../kinds.js';
import { type ConfiguredObject, objectsOf } from '../objects.js';
import { nodeNamesIn, spelledAsIn } from './nodes.js';

/** The configuration in a CIB, with its objects looked up by id, kind and name. */
export class Configuration {
  private index: Index | undefined;
  private everyNode: readonly string[] | undefined;
  private taken: Set<string> | undefined;

  constructor(protected tree: Element) {}

  /** The CIB that it is in; to be changed by a `ConfigurationEditor` only. */
  get cib(): Element {
    return this.tree;
  }

  get objects(): readonly ConfiguredObject[] {
    return this.indexed.objects;
  }

  /** Names of nodes, sorted. */
  get nodes(): readonly string[] {
    return this.indexed.names;
  }

  /** Names of all nodes, including remote and guest nodes that have no element. */
  get allNodes(): readonly string[] {
    this.everyNode ??= nodeNamesIn(this.tree);
    return this.everyNode;
  }

  /** The cluster's spelling of the name of any node. */
  nodeName(name: string): string | undefined {
    return spelledAsIn(this.nodes, name) ?? spelledAsIn(this.allNodes, name);
  }

  /** Is there a node of that name, in any case? */
  isNode(name: string): boolean {
    return this.nodeName(name) !== undefined;
  }

  /** Objects by the name of their kind. */
  ofKind(name: string): readonly ConfiguredObject[] {
    return this.indexed.byName.get(name) ?? [];
  }

  /** Ids that are taken. */
  get ids(): Set<string> {
    this.taken ??= idsIn(this.tree);
    return this.taken;
  }

  /** The object that has this id; a resource before a node. */
  find(id: string): ConfiguredObject | undefined {
    return this.findResource(id) ?? this.findNode(id);
  }

  /** The object that has this id, other than a node. */
  findResource(id: string): ConfiguredObject | undefined {
    return this.indexed.others.get(id);
  }

  /** The node of this name or id. */
  findNode(id: string): ConfiguredObject | undefined {
    return this.indexed.nodes.get(id);
  }

  /** Look everything up anew: elements came, went or got another id. */
  forget(): void {
    this.index = undefined;
    this.everyNode = undefined;
    this.taken = undefined;
  }

  private get indexed(): Index {
    this.index ??= indexOf(this.tree);
    return this.index;
  }
}

/** What changes a configuration: `Workspace.edit` hands one in, and takes back all that it did if that fails. */
export class ConfigurationEditor extends Configuration {
  constructor(
    tree: Element,
    /** Ids of objects that were made or changed. */
    readonly changed: Set<string>,
    /** Ids of objects that were removed, some of them made anew afterwards. */
    readonly removed: Set<string>,
  ) {
    super(tree);
  }

  /** An object was removed. */
  gone(id: string): void {
    this.changed.delete(id);
    this.removed.add(id);
  }

  /** A section of the configuration, made if there is none. */
  section(name: string): Element {
    const configuration = this.tree.child('configuration');
    if (!configuration) throw new CibError('ENXIO', 'CIB has no configuration element');
    if (name === '') return configuration;
    return configuration.child(name) ?? configuration.append(new Element(name));
  }
}

interface Index {
  readonly objects: readonly ConfiguredObject[];
  readonly others: ReadonlyMap<string, ConfiguredObject>;
  readonly nodes: ReadonlyMap<string, ConfiguredObject>;
  readonly byName: ReadonlyMap<string, readonly ConfiguredObject[]>;
  /** Names of nodes, sorted. */
  readonly names: readonly string[];
}

function indexOf(cib: Element): Index {
  const objects = objectsOf(cib);
  const [others, nodes] = [new Map<string, ConfiguredObject>(), new Map<string, ConfiguredObject>()];
  const byName = new Map<string, ConfiguredObject[]>();
  for (const object of objects) {
    const alike = byName.get(object.kind.name) ?? [];
    if (alike.push(object) === 1) byName.set(object.kind.name, alike);
    if (object.kind !== NODE) {
      if (!others.has(object.id)) others.set(object.id, object);
      continue;
    }
    nodes.set(object.id, object);
    nodes.set(object.element.get('uname') ?? '', object);
  }
  const names = (byName.get(NODE.name) ?? []).map(({ element }) => element.get('uname') ?? '').sort();
  return { objects, others, nodes, byName, names };
}

function idsIn(cib: Element): Set<string> {
  const ids = new Set<string>();
  const visit = (element: Element): void => {
    if (element.id !== undefined) ids.add(element.id);
    for (const child of element.children) if (child.kind === 'element') visit(child);
  };
  const configuration = cib.child('configuration');
  if (configuration) visit(configuration);
  return ids;
}
