/** Paths and values as `show flat` prints them and `set` reads them. */
import { maskedValue } from '../../../../cib/options/secrets.js';
import { type ConfiguredObject, isOptions, objectKey, type ValuePlace } from '../../../../lib/editing/objects.js';
import type { Workspace } from '../../../../lib/editing/workspace.js';

/** An object's id or a node's name. If another object takes precedence under that name, its kind comes first. */
export function nameInPaths(workspace: Workspace, object: ConfiguredObject): string {
  const name = object.element.get('uname') ?? object.id;
  const first = workspace.find(name);
  return first && objectKey(first) !== objectKey(object) ? `${object.kind.name}:${name}` : name;
}

/** The part of a path after the object's name. */
export const relativePath = ({ scope, name }: ValuePlace): string =>
  name === '' ? scope.prefix.slice(0, -1) : scope.prefix + name;

export function pathOf(workspace: Workspace, place: ValuePlace): string {
  const { object, scope } = place;
  const isShared = isOptions(object.kind) && scope.type === 'settings' && !workspace.find(object.kind.name);
  return `${isShared ? object.kind.name : nameInPaths(workspace, object)}.${relativePath(place)}`;
}

const BARE = /^[\p{L}\p{N}_.,:@%+/-]+$/u;

/** A word that the shell reads back as this text. */
export const asWord = (text: string): string => (BARE.test(text) ? text : `"${text.replace(/["\\]/g, '\\$&')}"`);

/** A value with its secrets masked. The name of an XML attribute does not make its value a secret. */
export const masked = ({ scope, name }: ValuePlace, value: string, secret: RegExp | undefined): string =>
  maskedValue(scope.type === 'attributes' ? '' : name, value, secret);

export const onOneLine = (value: string): string => value.replaceAll('\n', '\\n').replaceAll('\r', '\\r');
