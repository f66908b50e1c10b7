/** Makes the edits of a form as the shell's `set` and `unset` do. */
import { editedMaskProblem, MASK, secretParts } from '../../cib/options/secrets.js';
import { CibError } from '../../cib/result/error.js';
import { settingsOf } from '../../cib/view/view.js';
import { Element } from '../../cib/xml/element.js';
import { restoreSecrets } from '../../lib/editing/edits.js';
import { enclosingObject } from '../../lib/editing/objects.js';
import { Workspace } from '../../lib/editing/workspace.js';
import { stage } from '../../shell/levels/configure/paths/stage.js';
import { pathOfValue, type ValueEdit } from './request.js';
import type { Requester } from './review.js';
import { editorSession } from './session.js';

/** A form shows a value such as a URL with a mask in the place of its password. */
function unmasked(workspace: Workspace, { object, scope, name }: ValueEdit, value: string): string {
  const parts = secretParts(name, value).map(({ text }) => text);
  const masks = parts.filter((text) => MASK.test(text));
  // A mask that no longer stands for a password would be stored in its place.
  const isStray = value.split(MASK).length - 1 > masks.length;
  if (isStray) throw new CibError('EINVAL', editedMaskProblem(name));
  if (masks.length === 0) return value;
  const pair = new Element('nvpair', { name, value });
  const kind = scope === 'meta' ? 'meta_attributes' : 'instance_attributes';
  const element = workspace.findResource(object)?.element;
  // The form shows an inherited value like an own one.
  const shown =
    element &&
    settingsOf(element, kind)
      .definitions(name)
      .find(({ rule }) => !rule);
  const id = (shown && enclosingObject(shown.pair)?.id) ?? object;
  const resource = new Element('primitive', { id }, [new Element(kind, {}, [pair])]);
  restoreSecrets(workspace, resource);
  return new Map(settingsOf(resource, kind).values()).get(name) ?? value;
}

/**
 * @param remarks receives the command's messages
 * @throws CibError
 */
export async function withValue(
  cib: Element,
  edit: ValueEdit,
  requester: Requester,
  remarks: string[] = [],
): Promise<Element> {
  const workspace = new Workspace(cib);
  const path = pathOfValue(edit);
  const assignment =
    edit.value === undefined ? ([path] as const) : ([path, unmasked(workspace, edit, edit.value)] as const);
  await stage(editorSession(requester, remarks, workspace), workspace, { selectors: [], assignments: [assignment] });
  return workspace.cib;
}
