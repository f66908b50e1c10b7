import t from 'tap';
import { parseDocument } from '../../../../lib/corosync/document.js';
import { transportWarning } from '../../../../lib/hosts/corosync/create.js';
import { needsKeyFile } from '../../../../lib/hosts/steps/join.js';

type Protection = 'encrypted' | 'authenticated' | 'none';

const CASES: Readonly<Record<string, Protection>> = {
  '': 'none',
  'secauth: on': 'encrypted',
  'secauth: off': 'none',
  'secauth: yes': 'none',
  'secauth: on, secauth: off': 'none',
  'secauth: on, crypto_cipher: none': 'authenticated',
  'secauth: on, crypto_cipher: none, crypto_hash: none': 'none',
  'secauth: off, crypto_cipher: aes128, crypto_hash: sha1': 'encrypted',
  'crypto_hash: sha256': 'authenticated',
  'crypto_cipher: aes256, crypto_hash: sha256, crypto_cipher: none': 'authenticated',
  'crypto_cipher: 3des, crypto_hash: sha256': 'authenticated',
  'secauth: on, crypto_cipher: 3des': 'encrypted',
  'transport: udpu, secauth: on': 'none',
};

t.test("setup and join follow Corosync's rules for encryption", async (t) => {
  for (const [settings, protection] of Object.entries(CASES)) {
    const root = parseDocument(`totem {\n${settings.replaceAll(', ', '\n')}\n}\n`);
    t.equal(transportWarning(root) === undefined, protection === 'encrypted', `warning for ${settings}`);
    t.equal(needsKeyFile(root), protection !== 'none', `key for ${settings}`);
  }
});
