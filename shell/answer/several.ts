/** A command that takes a selection gives one result as it is, and several as a list. */
import { either, list, type ShapeOf } from '../../lib/shape/shape.js';

export const oneOrList = <Value>(values: Value[]): Value | Value[] =>
  values.length === 1 ? (values[0] as Value) : values;

export const oneOrListOf = <Value>(item: string, shape: ShapeOf<Value>): ShapeOf<Value | readonly Value[]> =>
  either(shape, list(item, shape, 'If several are selected'));
