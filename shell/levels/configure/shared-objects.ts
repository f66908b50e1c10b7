/** The objects that affect a resource without naming it. Only `show` adds them, since editing one changes others too. */
import { posixPattern } from '../../../cib/posix/pattern.js';
import { resourcesOf } from '../../../cib/references/constraints.js';
import { resourceView, sectionEntries } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { Workspace } from '../../../lib/editing/workspace.js';

/** Its template, and the constraints on that, on its tags, or with a matching pattern. */
function sharedIds(resource: Element): string[] {
  const { id, parent, top, template } = resourceView(resource);
  const templates = template ? [template] : [];
  const tags = sectionEntries(resource, 'tags').filter((tag) =>
    tag.elements().some((member) => [id, parent?.id, top.id].includes(member.id)),
  );
  const names = [...templates, ...tags].map((each) => each.id);
  const constraints = sectionEntries(resource, 'constraints').filter((constraint) => {
    const pattern = constraint.get('rsc-pattern');
    if (pattern === undefined) return resourcesOf(constraint).some((each) => names.includes(each));
    return posixPattern(pattern.replace(/^!/, ''))?.test(top.id) === !pattern.startsWith('!');
  });
  return [...templates, ...constraints].flatMap((each) => each.id ?? []);
}

/** Extends each `related:ID`, unless the selectors form an intersection. */
export function withSharedObjects(workspace: Workspace, selectors: readonly string[]): readonly string[] {
  if (selectors.includes('and')) return selectors;
  return selectors.flatMap((selector) => {
    const resource = selector.startsWith('related:') && workspace.findResource(selector.slice('related:'.length));
    return resource ? [selector, ...sharedIds(resource.element)] : selector;
  });
}
