import t from 'tap';
import { CibFile } from '../../harness/cib-file.js';

t.test('the name of a JavaScript property is not a keyword of pcs acl', async (t) => {
  const cib = new CibFile({});
  t.teardown(() => cib.remove());
  t.match(await cib.pcs('acl role create r read constructor x'), { code: 1, stderr: /not a valid scope type/ });
  t.match(await cib.pcs('acl role assign r to constructor u'), { code: 1, stderr: /Usage/ });
});
