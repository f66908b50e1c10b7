import { ignoreCibError } from '../../../../cib/result/error.js';
import type { Element } from '../../../../cib/xml/element.js';
import { enclosingObject, settingsIn } from '../../../../lib/editing/objects.js';
import type { Session } from '../../../session.js';
import { resolvePath } from './resolve.js';

/** The element that stores the value of a path, and the id of its object. Undefined unless the value is set. */
export async function storedAt(session: Session, path: string): Promise<{ id: string; element: Element } | undefined> {
  const resolution = { session, workspace: await session.workspace(), commandFor: () => '' };
  const place = await resolvePath(resolution, path).catch(ignoreCibError);
  if (!place) return undefined;
  const { scope, name } = place;
  const element = scope.type === 'attributes' ? scope.element : settingsIn(scope).definitions(name)[0]?.pair;
  const object = element && enclosingObject(element);
  return object && { id: object.id, element };
}
