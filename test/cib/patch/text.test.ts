import assert from 'node:assert/strict';
import t from 'tap';
import { diff } from '../../../cib/patch/diff.js';
import { type Patchset, writePatchset } from '../../../cib/patch/patchset.js';
import { patchsetText } from '../../../cib/patch/text.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { fc } from '../../harness/property.js';
import { RUNS, wild } from './arbitrary.js';

const same = (patch: Patchset) => assert.equal(patchsetText(patch), serialize(writePatchset(patch)));

t.test('the text equals the serialised element', async () => {
  fc.assert(
    fc.property(wild, ([a, b]) => same(diff(a, b, { exact: true }))),
    RUNS,
  );
});

t.test('with and without its parts', async () => {
  const changes = [{ operation: 'delete', path: '/cib/comment()', position: 2 }] as const;
  for (const parts of [{}, { source: [1, 2, 3] }, { target: [0, 0, 1], digest: 'a"b' }] as const) {
    same({ ...parts, changes });
    same({ ...parts, changes: [] });
  }
});
