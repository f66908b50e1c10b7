/** Two commands create the same attribute, and one runs between any two requests of the other. */
import t from 'tap';
import { unpack } from '../../../cib/cluster/unpack.js';
import { updateAttribute } from '../../../lib/attributes/edit.js';
import type { AttributeLocation } from '../../../lib/attributes/place.js';
import type { CibClient } from '../../../lib/clients/cib/client.js';
import { FileClient } from '../../../lib/clients/cib/file.js';
import { queryCib } from '../../../lib/clients/cib/find.js';
import { withCall } from '../../../lib/clients/cib/forced.js';
import { editAttributes } from '../../../lib/editing/operations.js';
import { changeBy, Transaction } from '../../../lib/editing/transaction.js';
import { CibFile } from '../../harness/cib-file.js';

type Writer = (client: CibClient, value: string, id?: string) => Promise<void>;

const report = { note() {}, warn() {}, error() {} };

const attribute =
  (place: AttributeLocation): Writer =>
  (client, value, id) =>
    updateAttribute(client, place, { id, name: 'x', value }, report);

const parameter =
  (set: string): Writer =>
  async (client, value, pairId) => {
    const cib = (await queryCib(client)).clone();
    const resource = unpack(cib, { now: 0 }).resourcesById.get('p')!;
    const targets = [{ set, name: 'x', pairId, resource, id: 'p', value }];
    const change = await changeBy(client, (base) => editAttributes(base, targets, {}, []));
    await new Transaction(client, change, { now: () => new Date(0), checks: 'none' }).commit();
  };

const WRITERS: Record<string, Writer> = {
  'cluster option': attribute({ section: 'crm_config' }),
  'option in a named set': attribute({ section: 'crm_config', setId: 'named' }),
  'default in a new section': attribute({ section: 'rsc_defaults' }),
  'node attribute': attribute({ section: 'nodes', nodeId: '1' }),
  utilization: attribute({ section: 'nodes', nodeId: '1', setType: 'utilization' }),
  'resource parameter': parameter('instance_attributes'),
  'meta attribute': parameter('meta_attributes'),
};

for (const [name, write] of Object.entries(WRITERS))
  for (const id of [undefined, 'another-id'])
    t.test(`${name}, against ${id ?? 'the same id'}`, async (t) => {
      for (let at = 0, requests = 1; at < requests; at++) {
        const cib = new CibFile({
          nodes: '<node id="1" uname="n1"/>',
          resources: '<primitive id="p" class="lsb" type="p"/>',
        });
        t.teardown(() => cib.remove());
        const file = await FileClient.open('file', cib.path, { program: 'test' });
        requests = 0;
        const live = withCall(Object.create(file, { backend: { value: 'live' } }) as CibClient, async (request) => {
          if (!cib.text.includes('second') && requests++ === at) await write(file, 'first', id);
          return file.call(request);
        });
        await write(live, 'second');
        t.same(cib.text.match(/(?<=name="x" value=")\w+/g), ['second'], `before request ${at}`);
      }
    });
