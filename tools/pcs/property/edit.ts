import { CibError } from '../../../cib/result/error.js';
import { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../configuration/workspace/configuration.js';
import { setValue, shortLabel } from '../editing/nvset.js';

/** The set of cluster options that counts before others. */
const OPTIONS = 'cib-bootstrap-options';

/** The set that commands work on: the first. */
export const propertySet = (cib: Element): Element | undefined =>
  cib.child('configuration')?.child('crm_config')?.child('cluster_property_set');

/** Set cluster options; an empty value removes one. @returns ids of what was changed */
export function setProperties(editor: ConfigurationEditor, values: Iterable<readonly [string, string]>): string[] {
  const set = propertySet(editor.cib) ?? newSet(editor);
  for (const [name, value] of values) setValue(editor, set, name, value, shortLabel(name));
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
