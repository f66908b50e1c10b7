import t from 'tap';
import { isPortablePattern } from '../../../lib/os/previous-release.js';

t.test('a pattern that 0.8.0 would misread is not sent to it', async (t) => {
  for (const pattern of ['a**', 'a{2}+', '(a**)', 'a)', '\\(a)', '[(]a)', '[[.x.]]', '([[=x=]])'])
    t.notOk(isPortablePattern(pattern), pattern);
  for (const pattern of ['^(fail-count|last-failure)-', '.*', '[[:alpha:]]+$'])
    t.ok(isPortablePattern(pattern), pattern);
});
