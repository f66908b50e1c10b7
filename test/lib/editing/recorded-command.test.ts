import t from 'tap';
import { SECRET_NAMES } from '../../../cib/options/secrets.js';
import { maskedLine } from '../../../lib/editing/objects.js';

t.test('a recorded command is cut off at a secret, but not at a file that has such a name', async (t) => {
  const apply = 'crm configure apply conf --vars secret.env --keep-operations';
  t.equal(maskedLine(apply, SECRET_NAMES), apply);
  t.equal(
    maskedLine('crm configure set a.env.secret Example42', SECRET_NAMES),
    'crm configure set a.env.secret ******',
  );
});
