/** Finds the value that a path names. A path that `show flat` prints comes first; short forms must be unambiguous. */
import { RESOURCES } from '../../../../cib/document/elements.js';
import { PRIMITIVE_META } from '../../../../cib/options/primitive.js';
import { CibError } from '../../../../cib/result/error.js';
import { nameOfPair } from '../../../../cib/view/view.js';
import { nearest } from '../../../../lib/command/suggest.js';
import {
  type ConfiguredObject,
  isOptions,
  OPTION_KINDS,
  objectAt,
  operationsIn,
  PROPERTY,
  type Scope,
  settingsIn,
  type ValuePlace,
  valuesOf,
} from '../../../../lib/editing/objects.js';
import type { Workspace } from '../../../../lib/editing/workspace.js';
import type { Session } from '../../../session.js';
import { type Head, headOf, headsOf, optionsHead } from './heads.js';
import { isFreeForm, knownNames, knownOperations, schemaOf } from './known.js';
import { operationPlaces } from './operation.js';
import { nameInPaths, relativePath } from './text.js';

export interface Resolution {
  readonly session: Session;
  readonly workspace: Workspace;
  /** The value that `set` gives to the path. */
  readonly value?: string | undefined;
  /** The user's command with this place in it, for errors. */
  commandFor(place: ValuePlace): string;
}

const MAX_SUGGESTIONS = 6;

/** `vip.type` must not replace the agent because a parameter of that name is unknown. */
const AGENT_ATTRIBUTES = ['class', 'provider', 'type', 'template'];

const invalidPath = (path: string, hint: string): CibError =>
  new CibError('EINVAL', `Invalid path: "${path}" (${hint})`);

function commands({ commandFor }: Resolution, places: readonly ValuePlace[]): string {
  const texts = [...new Set(places.map((place) => `\`${commandFor(place)}\``))];
  return [...texts.slice(0, MAX_SUGGESTIONS), ...(texts.length > MAX_SUGGESTIONS ? ['...'] : [])].join(' or ');
}

/** @throws CibError with the commands that the user may have meant */
export async function resolvePath(resolution: Resolution, path: string): Promise<ValuePlace> {
  const heads = headsOf(resolution.workspace, path);
  if (heads.length > 0) return resolveAmong(resolution, heads);
  const [properties, ...defaults] = OPTION_KINDS.map((kind) => optionsHead(resolution.workspace, kind, path));
  const placesIn = async (head: Head): Promise<ValuePlace[]> => [
    ...definedPlaces(head),
    ...(await knownPlaces(resolution, head)).filter(({ name }) => name === path),
  ];
  const [property] = await placesIn(properties as Head);
  if (property) return property;
  if (path.includes('.') && !resolution.workspace.find(path))
    throw new CibError('ENXIO', `Object ${path.slice(0, path.indexOf('.'))} not found`);
  // A default applies to all resources, so it is never assumed: the user may have forgotten the id.
  const meant = (await Promise.all(defaults.map(placesIn))).flat();
  if (meant.length > 0)
    throw invalidPath(path, `start it with an id, or for all resources use ${commands(resolution, meant)}`);
  const near = nearestPlaces(await knownPlaces(resolution, properties as Head), path);
  if (near.length > 0) throw invalidPath(path, `did you mean ${commands(resolution, near)}?`);
  throw invalidPath(path, `expected ID.params.NAME, ID.meta.NAME, ID.OPERATION.NAME or ${PROPERTY.name}.NAME`);
}

export async function resolveAmong(resolution: Resolution, heads: readonly Head[]): Promise<ValuePlace> {
  const { head, places } = await firstReading(resolution, heads);
  if (places.length > 1) throw ambiguous(resolution, head, places);
  return places[0] as ValuePlace;
}

/** For one of many objects, a path stands for all operations that it fits, and adds none beside one of that name. */
export async function resolveInBulk(resolution: Resolution, selected: Head): Promise<ValuePlace[]> {
  const { head, places } = await firstReading(resolution, [selected], true);
  if (places.length > 1 && !places.every(({ scope }) => scope.operation)) throw ambiguous(resolution, head, places);
  const isSecond = ({ object, scope: { operation } }: ValuePlace): boolean =>
    operation?.parent === null && operationsIn(object).some((op) => op.get('name') === operation.get('name'));
  return places.filter((place) => !isSecond(place));
}

const ambiguous = (resolution: Resolution, head: Head, places: readonly ValuePlace[]): CibError =>
  new CibError('EINVAL', `${textOf(resolution, head)} is ambiguous: use ${commands(resolution, places)}`);

async function firstReading(
  resolution: Resolution,
  heads: readonly Head[],
  isSelected = false,
): Promise<{ head: Head; places: ValuePlace[] }> {
  const readings: ((head: Head) => ValuePlace[] | Promise<ValuePlace[]>)[] = [
    ({ object, scopes, rest }) =>
      valuesOf(
        object,
        scopes.filter(({ prefix }) => rest.startsWith(prefix)),
      ).filter((place) => relativePath(place) === rest),
    definedPlaces,
    (head) => explicitPlaces(resolution, head),
    (head) => operationPlaces(resolution.session, head),
    // A selected container is meant itself.
    ...(isSelected ? [] : [(head: Head) => memberPlaces(resolution, head)]),
    (head) => shortPlaces(resolution, head),
  ];
  for (const reading of readings) {
    for (const head of heads) {
      const places = await reading(head);
      if (places.length > 0) return { head, places };
    }
  }
  throw await notFound(resolution, heads[0] as Head);
}

const textOf = ({ workspace }: Resolution, { object, scopes, rest }: Head): string =>
  `${isOptions(object.kind) && scopes[0]?.type === 'settings' ? object.kind.name : nameInPaths(workspace, object)}.${rest}`;

/** The sets in which an object has a name: itself, through its template or by reference. */
function definedPlaces({ object, scopes, rest: name }: Head): ValuePlace[] {
  const has = (scope: Scope): boolean => {
    if (scope.type === 'attributes') return false;
    const definitions = settingsIn(scope).definitions(name);
    const holds = (set: Scope['element']): boolean => set.elements('nvpair').some((pair) => nameOfPair(pair) === name);
    if (scope.type === 'pairs') return holds(scope.element);
    return (
      definitions.some(({ rule }) => !rule) ||
      scope.element.elements(scope.kind).some((set) => !set.child('rule') && holds(set))
    );
  };
  return scopes.filter(has).map((scope) => ({ object, scope, name }));
}

/** A container stands for the member that has a name. A meta attribute may be meant for the other members too. */
async function memberPlaces(resolution: Resolution, head: Head): Promise<ValuePlace[]> {
  const { object, rest } = head;
  const members = [...object.element.walk()].filter((each) => each !== object.element && RESOURCES.has(each.name));
  const places = members.flatMap((member) => definedPlaces(headOf(objectAt(member) as ConfiguredObject, rest)));
  const isPartialMeta = ({ scope, object: { element } }: ValuePlace): boolean =>
    scope.prefix === 'meta.' && (element.parent?.elements('primitive').length ?? 0) > 1;
  // The other members have the default already.
  const usual = PRIMITIVE_META.options.find(({ name }) => name === rest)?.default?.toLowerCase();
  const { value } = resolution;
  return value !== undefined && value.toLowerCase() !== usual && places.some(isPartialMeta)
    ? [...(await shortPlaces(resolution, head)), ...places]
    : places;
}

/** A path that starts with the prefix of a scope. An option set takes any name, but `@` marks an XML attribute. */
function explicitPlaces({ workspace }: Resolution, { object, scopes, rest }: Head): ValuePlace[] {
  const places = scopes
    .filter(({ prefix }) => rest.startsWith(prefix) && rest !== prefix && (prefix !== '' || isOptions(object.kind)))
    .sort((a, b) => b.prefix.length - a.prefix.length)
    .map((scope) => ({ object, scope, name: rest.slice(scope.prefix.length) }));
  const isPossible = ({ scope, name }: ValuePlace): boolean =>
    scope.type !== 'attributes'
      ? !name.startsWith('@')
      : schemaOf(workspace, object, scope)?.names('attribute').includes(name) === true;
  return places.filter(isPossible).slice(0, 1);
}

async function knownPlaces({ session }: Resolution, { object, scopes }: Head): Promise<ValuePlace[]> {
  const places: ValuePlace[] = [];
  for (const scope of scopes)
    for (const { text } of await knownNames(session, object, scope)) places.push({ object, scope, name: text });
  return places;
}

/** A name without its scope, which the object does not have yet. */
async function shortPlaces(resolution: Resolution, head: Head): Promise<ValuePlace[]> {
  const { object, scopes, rest } = head;
  const knownIn = async (wanted: (scope: Scope) => boolean): Promise<ValuePlace[]> =>
    (await knownPlaces(resolution, { ...head, scopes: scopes.filter(wanted) })).filter(({ name }) => name === rest);
  const isOwn = ({ element }: Scope): boolean => element === object.element;
  const isAttributes = ({ type, operation }: Scope): boolean => type === 'attributes' && !operation;
  const isShort = ({ scope, name }: ValuePlace): boolean =>
    name === rest && !(scope.prefix === '@' && AGENT_ATTRIBUTES.includes(name));
  const stored = valuesOf(object, scopes.filter(isAttributes)).filter(isShort);
  const found = [
    ...(await knownIn((scope) => isOwn(scope) && scope.type === 'settings' && !isFreeForm(object, scope))),
    ...(stored.length > 0 ? stored : (await knownIn((scope) => isOwn(scope) && isAttributes(scope))).filter(isShort)),
  ];
  // The names in use cost a pass over the configuration.
  return found.length > 0 ? found : knownIn((scope) => isOwn(scope) && isFreeForm(object, scope));
}

/** The places whose name or path is most like a text. */
function nearestPlaces(places: readonly ValuePlace[], text: string): ValuePlace[] {
  const byName = nearest(text, [...new Set(places.map(({ name }) => name))]);
  const byPath = byName === undefined && text.includes('.') ? nearest(text, places.map(relativePath)) : undefined;
  return places.filter((place) => place.name === byName || relativePath(place) === byPath);
}

async function notFound(resolution: Resolution, head: Head): Promise<CibError> {
  const { object, scopes, rest } = head;
  const path = textOf(resolution, head);
  const isOfOperationSet = ({ operation, type }: Scope): boolean => operation !== undefined && type !== 'attributes';
  const known = await knownPlaces(resolution, { ...head, scopes: scopes.filter((scope) => !isOfOperationSet(scope)) });
  const members = [...object.element.walk()].flatMap((each) => (each !== object.element && objectAt(each)) || []);
  for (const member of members)
    known.push(...(await knownPlaces(resolution, headOf(member, rest))).filter(({ name }) => name === rest));
  const near = nearestPlaces([...valuesOf(object, scopes), ...known], rest);
  const missing = (hint: string): CibError => new CibError('ENXIO', `Attribute not found: ${path} (${hint})`);
  if (near.length > 0) return missing(`did you mean ${commands(resolution, near)}?`);
  const sets = scopes.filter(({ type, element }) => type === 'settings' && element === object.element);
  if (sets.length > 0 && /^[^.@]+$/.test(rest)) {
    const places = sets.map((scope) => ({ object, scope, name: rest }));
    return missing(`name its set: ${commands(resolution, places)}`);
  }
  const operations = object.element.name === 'primitive' ? await knownOperations(resolution.session, object) : [];
  const starts = [
    ...scopes.flatMap(({ prefix, operation }) => (operation || prefix === '' ? [] : `${prefix}NAME`)),
    ...operations.map(({ text }) => `${text}.NAME`),
    ...known.flatMap(({ scope, name }) => (scope.prefix === '' ? name : [])),
  ];
  const start = nearest(rest.replace(/\..*/s, '.NAME'), starts);
  if (starts.length === 0) return invalidPath(path, `a ${object.kind.name} has no values`);
  return invalidPath(path, start ? `did you mean ${start}?` : `expected ${starts.join(', ')} after the id`);
}
