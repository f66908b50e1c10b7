/** `show flat`: one path and value for each line. */
import { Element } from '../../../cib/xml/element.js';
import { type ConfiguredObject, valuesOf } from '../../../lib/editing/objects.js';
import type { Workspace } from '../../../lib/editing/workspace.js';
import { list, object, text, type ValueOf } from '../../answer/shape.js';
import type { Paint } from '../../syntax/paint.js';
import { asWord, masked, pathOf } from './paths/text.js';

export type FlatValue = ValueOf<typeof FLAT_VALUES>[number];

export interface FlatConfiguration {
  readonly values: readonly FlatValue[];
}

export const FLAT_VALUES = list(
  'value',
  object({
    path: text('As `set` takes it'),
    value: text(),
    id: text('The object that stores the value'),
    kind: text('Command that defines the object'),
  }),
  'With `flat`, in place of the objects',
);

export const flatValues = (workspace: Workspace, objects: readonly ConfiguredObject[], secret?: RegExp): FlatValue[] =>
  objects
    .flatMap((each) => valuesOf(each))
    .map((place) => ({
      path: pathOf(workspace, place),
      value: masked(place, place.value, secret),
      id: place.object.id,
      kind: place.object.kind.name,
    }));

export const flatText = (values: readonly FlatValue[], paint: Paint): string =>
  values.map(({ path, value }) => `${paint.name(asWord(path))} ${paint.value(asWord(value))}\n`).join('');

export const flatElements = ({ values }: FlatConfiguration): Element[] =>
  values.map((value) => new Element('value', { ...value }));
