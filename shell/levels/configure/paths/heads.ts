/** The objects that the start of a path can name. Ids may contain dots, so there can be several. */
import { resourceView, sectionIn } from '../../../../cib/view/view.js';
import { Element } from '../../../../cib/xml/element.js';
import {
  type ConfiguredObject,
  isOptions,
  NODE,
  OBJECT_KINDS,
  type ObjectKind,
  OPTION_KINDS,
  objectKey,
  type Scope,
  scopesOf,
  sectionScope,
} from '../../../../lib/editing/objects.js';
import type { Workspace } from '../../../../lib/editing/workspace.js';

/** An object, and what a path names inside it. */
export interface Head {
  readonly object: ConfiguredObject;
  readonly scopes: readonly Scope[];
  readonly rest: string;
}

/** An option set that is named by its id stands for its own pairs only. */
export const headOf = (object: ConfiguredObject, rest: string): Head => ({
  object,
  scopes: scopesOf(object).filter(({ type }) => type !== 'settings' || !isOptions(object.kind)),
  rest,
});

/** All properties or defaults. Their section may not exist yet. */
export function optionsHead(workspace: Workspace, kind: ObjectKind, rest: string): Head {
  const section = sectionIn(workspace.cib, kind.section) ?? new Element(kind.section);
  const id = kind.defaultId as string;
  const element = section.child(kind.element, id) ?? new Element(kind.element, { id });
  return { object: { kind, id, element }, scopes: [sectionScope(section, kind.element)], rest };
}

/** A remote or guest node has no element until it gets an attribute. */
function nodeNamed(workspace: Workspace, given: string): ConfiguredObject[] {
  const name = workspace.nodeName(given);
  if (name === undefined) return [];
  const element = new Element('node', { id: name, type: 'remote', uname: name });
  return [workspace.findNode(name) ?? { kind: NODE, id: name, element }];
}

function objectsNamed(workspace: Workspace, name: string): ConfiguredObject[] {
  const first = workspace.find(name);
  if (!first) {
    const kind = OBJECT_KINDS.find((each) => name.startsWith(`${each.name}:`));
    const id = name.slice(name.indexOf(':') + 1);
    return kind === NODE
      ? nodeNamed(workspace, id)
      : kind
        ? workspace.named(id).filter((each) => each.kind === kind)
        : [];
  }
  const remote = resourceView(first.element).isRemoteConnection ? nodeNamed(workspace, name) : [];
  return [...new Map([first, ...workspace.named(name), ...remote].map((each) => [objectKey(each), each])).values()];
}

/** The longest name comes first. */
export function headsOf(workspace: Workspace, path: string): Head[] {
  const splits = [...path.matchAll(/\./g)].reverse().map(({ index }) => [path.slice(0, index), path.slice(index + 1)]);
  const headsBy = (find: (name: string) => ConfiguredObject[]): Head[] =>
    splits.flatMap(([name = '', rest = '']) => {
      const options = OPTION_KINDS.find((kind) => kind.name === name && !workspace.find(name));
      return options ? optionsHead(workspace, options, rest) : find(name).map((object) => headOf(object, rest));
    });
  const heads = headsBy((name) => objectsNamed(workspace, name));
  return heads.length > 0 ? heads : headsBy((name) => nodeNamed(workspace, name));
}
