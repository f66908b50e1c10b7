import t from 'tap';
import { SECRET_NAMES } from '../../../cib/options/secrets.js';
import type { JournalEntry } from '../../../lib/clients/cib/client.js';
import { maskedEntry } from '../../../lib/editing/secrets/objects.js';

t.test("a secret in a journal entry's comment is masked, unless masking is off", async (t) => {
  const entry = { comment: 'set password=S1 for db', patch: '' } as JournalEntry;
  t.equal(maskedEntry(entry, SECRET_NAMES).comment, 'set password=****** for db');
  t.same(maskedEntry(entry, undefined), entry);
});
