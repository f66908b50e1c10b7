import type { Element } from '../../xml/element.js';
import { mapAttributes, type Rewriter, rewrite } from '../rewrite.js';
import type { ReportChange } from '../step.js';
import { clusterPropertySet, configuration } from './cluster-options.js';
import { announce, find, type ReplacementTable } from './replacements.js';
import { resource } from './resources.js';
import { COLOCATION_ATTRIBUTES, NODE_ATTRIBUTES } from './retired.js';

/** Renames, moves and drops the options retired in 3.0. References to sets must already be expanded. */
export function retireOptions(root: Element, report: ReportChange): Element {
  return rewrite(root, {
    named: {
      cib: (element, rewriter) => rewriter.copy(element).set('validate-with', 'pacemaker-3.0'),
      configuration,
      cluster_property_set: (element, rewriter) => clusterPropertySet(element, rewriter, report),
      primitive: (element, rewriter) => resource(element, rewriter, report),
      template: (element, rewriter) => resource(element, rewriter, report),
      node: (element, rewriter) =>
        retireAttributes(
          element,
          NODE_ATTRIBUTES,
          `${element.get('uname') ?? ''} (id=${element.id ?? ''})`,
          rewriter,
          report,
        ),
      rsc_colocation: (element, rewriter) =>
        retireAttributes(element, COLOCATION_ATTRIBUTES, element.id ?? '', rewriter, report),
    },
  });
}

function retireAttributes(
  old: Element,
  table: ReplacementTable,
  about: string,
  rewriter: Rewriter,
  report: ReportChange,
): Element {
  const copy = mapAttributes(old, (name, value) => {
    const replacement = find(table, name, value);
    if (!replacement) return [name, value];
    announce(table, about, replacement, report);
    return replacement.as === undefined ? undefined : [replacement.as, replacement.value ?? value];
  });
  for (const child of rewriter.nodes(old.children)) copy.append(child);
  return copy;
}
