/** Placeholders for the objects whose statements have errors, so that other statements get no errors because of them. */

import { Element } from '../../cib/xml/element.js';
import type { CheckFinding } from '../../lib/editing/checks.js';
import { isValidId, NODE, TEMPLATE } from '../../lib/editing/objects.js';
import type { ConfigurationEditor } from '../../lib/editing/workspace.js';
import { expanded } from '../grammar/variables.js';
import { type Entry, isMonitor } from './entries.js';
import { NAME } from './places.js';

export const PLACEHOLDER_TYPE = '-placeholder';

/** A primitive whose agent is a fence agent, a template, or still missing. */
const MAY_FENCE = /^\S+\s+\S+(?:\s*$|\s+["']?(?:stonith|fence|external|@))/;
const FENCING_SWITCH = /(?:stonith|fencing)-enabled/;
/** A statement can define an id or a node in a value, as in `$id=shared` and `remote-node=guest`. */
const VALUE = new RegExp(`(?<==["']?)${NAME.source}`, 'gu');

export class Placeholders {
  /** The ids of the objects that have no usable statement. */
  readonly ids = new Set<string>();
  private readonly mayBeDefined = new Set<string>();
  private mayDisableFencing = false;

  /** A primitive can stand in for any object but a template, since only its id is looked up. */
  add(editor: ConfigurationEditor, entry: Entry): void {
    const { kind, statement, ids } = entry;
    const text = expanded(statement?.line.text ?? '', statement?.variables);
    for (const name of [...ids, ...(text.match(kind === NODE ? NAME : VALUE) ?? [])]) this.mayBeDefined.add(name);
    this.mayDisableFencing ||= !statement || FENCING_SWITCH.test(text);
    if (kind === NODE || kind?.defaultId !== undefined || isMonitor(entry)) return;
    for (const id of ids.filter((each) => !editor.findResource(each))) {
      this.ids.add(id);
      if (!isValidId(id) || editor.ids.has(id)) continue;
      const standard = /^xml\s/i.test(text) || MAY_FENCE.test(text) ? 'stonith' : 'lsb';
      const name = kind === TEMPLATE ? 'template' : 'primitive';
      editor.insert(editor.section('resources'), new Element(name, { id, class: standard, type: PLACEHOLDER_TYPE }));
    }
  }

  /** Whether a finding may be due to a statement that could not be used. */
  mayCause({ code, object = '', word = '', isIncomplete }: CheckFinding): boolean {
    if (code === 'fence-device-missing') return this.mayDisableFencing;
    if (isIncomplete || code === 'node-unknown') return this.ids.has(object) || this.mayBeDefined.has(word);
    return this.ids.has(object);
  }
}
