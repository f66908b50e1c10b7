import t from 'tap';
import { isOlder } from '../../../cib/document/release.js';

const VERSIONS = ',0,2,2.1,2.1.0,2.1.5,2.1.5-rc1,2.1.05,2.1.10,3,3.0.2,3.9.0,3.20.1,10.0,unknown'.split(',');

t.test('releases compare as in a numeric collation, without loading ICU', async (t) => {
  const pairs = VERSIONS.flatMap((a) => VERSIONS.map((b) => [a, b] as const));
  const expected = pairs.filter(([a, b]) => a.localeCompare(b, 'en', { numeric: true }) < 0);
  const collations = t.capture(String.prototype, 'localeCompare', String.prototype.localeCompare);
  const actual = pairs.filter(([a, b]) => isOlder(a, b));
  const { length } = collations();
  collations.restore();
  t.same(actual, expected);
  t.equal(length, 0);
});
