import t from 'tap';
import { findMismatch, fits } from '../../../lib/shape/check.js';
import { checkRequest, NAME, PERIOD } from '../../../lib/shape/request.js';
import {
  anything,
  byName,
  either,
  flag,
  integer,
  listOf,
  maybe,
  named,
  number,
  object,
  oneOf,
  orNull,
  type ShapeOf,
  text,
  tuple,
  variants,
} from '../../../lib/shape/shape.js';

const SHAPES = {
  object: object({ a: text(), b: maybe(flag()), c: anything() }),
  list: listOf(number()),
  table: byName(text()),
  tuple: tuple(number(), text()),
  variants: variants({ ping: {}, say: { words: listOf(text()) } }),
  either: orNull(either(text(), flag())),
  named: named('flag', flag),
  word: oneOf(['on', 'off']),
  level: integer(1, 9),
  name: NAME,
  period: PERIOD,
};

/** `structure`: only a peer may send it. Otherwise `fits`, or the path of the mismatch. */
const CASES: [shape: keyof typeof SHAPES, json: string, expected: string][] = [
  ['object', '{"a":"x"}', 'fits'],
  ['object', '{"a":"x","b":null,"c":[1],"newer":1}', 'fits'],
  ['object', '{"b":true}', '.a'],
  ['object', '{"a":"x","b":1}', '.b'],
  ['object', '[]', ''],
  ['object', 'null', ''],
  ['list', '[1,2]', 'fits'],
  ['list', '[1,null]', 'structure'],
  ['list', '[1e999]', 'structure'],
  ['list', '[1,"2"]', '.1'],
  ['list', '{"0":1}', ''],
  ['table', '{"a":"x"}', 'fits'],
  ['table', '{"a":"x","b":1}', '.b'],
  ['table', '["x"]', ''],
  ['tuple', '[1,"x","newer"]', 'fits'],
  ['tuple', '["x",1]', '.0'],
  ['tuple', '[1]', '.1'],
  ['variants', '{"kind":"ping"}', 'fits'],
  ['variants', '{"kind":"say","words":[1]}', '.words.0'],
  ['variants', '{"kind":"toString"}', '.kind'],
  ['variants', '{"kind":["ping"]}', '.kind'],
  ['variants', 'null', ''],
  ['either', 'true', 'fits'],
  ['either', 'null', 'fits'],
  ['either', '1', ''],
  ['named', 'true', 'fits'],
  ['named', '1', ''],
  ['word', '"on"', 'fits'],
  ['word', '"newer"', 'structure'],
  ['word', '1', ''],
  ['level', '9', 'fits'],
  ['level', '10', 'structure'],
  ['level', '0', 'structure'],
  ['level', '1.5', 'structure'],
  ['name', '"a"', 'fits'],
  ['name', '""', 'structure'],
  ['name', '"\\u0000"', 'structure'],
  ['name', '1', ''],
  ['period', '0', 'fits'],
  ['period', '-1', 'structure'],
  ['period', '2147483648', 'structure'],
];

t.test('a value fits with its conditions, and a message with its structure', async (t) => {
  for (const [name, json, expected] of CASES) {
    const shape = SHAPES[name] as ShapeOf<unknown>;
    const value: unknown = JSON.parse(json);
    const path = ['fits', 'structure'].includes(expected) ? undefined : expected;
    t.strictSame([fits(value, shape), findMismatch(value, shape)], [expected === 'fits', path], `${name} ${json}`);
  }
});

t.test('a request must fit, and has no null', async (t) => {
  t.same(checkRequest({ a: 'x' }, SHAPES.object), { a: 'x' });
  for (const body of [{ a: 1 }, { a: 'x', b: null }, undefined])
    t.throws(() => checkRequest(body, SHAPES.object), { code: 'EPROTO' });
});
