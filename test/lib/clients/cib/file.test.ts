import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { Element } from '../../../../cib/xml/element.js';
import { FileClient } from '../../../../lib/clients/cib/file.js';
import { cibWith } from '../../../harness/cib.js';

t.test('a change that would make the file unreadable is refused', async (t) => {
  const text = cibWith({});
  const file = join(t.testdir({ 'copy.xml': text }), 'copy.xml');
  const client = await FileClient.open('file', file, { program: 'test' });
  for (const attribute of [
    ['colour', '\x1b[31m'],
    ['two words', '1'],
  ]) {
    const input = new Element('status', {}, [new Element('tickets', attribute)]);
    const request = { operation: 'modify', section: 'status', input } as const;
    await t.rejects(client.call(request), { code: 'bad_input' });
    await t.rejects(client.call({ operation: 'transaction', requests: [request] }), { code: 'bad_input' });
    t.equal(readFileSync(file, 'utf8'), text);
  }
});
