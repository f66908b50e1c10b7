import { CibError } from '../../../cib/result/error.js';
import { clusterOptions, isPlainSet, sectionEntries } from '../../../cib/view/view.js';
import { Element } from '../../../cib/xml/element.js';
import { otherNameOf } from '../../../lib/editing/checks.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import { setValue, shortLabel } from '../editing/nvset.js';

/** The property set with the highest precedence. */
export const OPTIONS = 'cib-bootstrap-options';

export const propertySets = (cib: Element): Element[] => sectionEntries(cib, 'crm_config', 'cluster_property_set');

/** The property set that commands edit, which is the set with the highest precedence. */
export const propertySet = (cib: Element): Element | undefined =>
  propertySets(cib).find(({ id }) => id === OPTIONS) ?? propertySets(cib).find(isPlainSet);

/**
 * Set cluster options, and their aliases if present. An empty value removes an option.
 * @returns the id of the changed set
 */
export function setProperties(editor: ConfigurationEditor, values: Iterable<readonly [string, string]>): string[] {
  const set = propertySet(editor.cib) ?? newSet(editor);
  const given = new Map(values);
  for (const [name, value] of given) {
    setValue(editor, set, name, value, shortLabel(name));
    const alias = otherNameOf(name);
    const isSet =
      alias !== undefined && clusterOptions(set).all.some((each) => each.set === set && each.name === alias);
    if (isSet && !given.has(alias)) setValue(editor, set, alias, value, shortLabel(alias));
  }
  return [set.id ?? OPTIONS];
}

function newSet(editor: ConfigurationEditor): Element {
  if (editor.ids.has(OPTIONS)) {
    throw new CibError(
      'EEXIST',
      `Cannot create default cluster_property_set element, ID '${OPTIONS}' already exists. Find elements with the ID and remove them from cluster configuration.`,
    );
  }
  editor.ids.add(OPTIONS);
  return editor.section('crm_config').append(new Element('cluster_property_set', { id: OPTIONS }));
}
