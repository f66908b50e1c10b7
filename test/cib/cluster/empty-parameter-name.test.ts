import t from 'tap';
import type { Node } from '../../../cib/cluster/model/node.js';
import type { Resource } from '../../../cib/cluster/model/resource.js';
import { calculateDigests } from '../../../cib/cluster/operations/digest.js';
import { Element } from '../../../cib/xml/element.js';
import { pairs, primitive } from '../../harness/cib.js';
import { unpacked } from '../../lib/scheduler/placed.js';

t.test("an empty parameter name does not match the spaces around a history entry's lists", async (t) => {
  const parameters = pairs('instance_attributes', 'x-parameters', { '': 'a', state: 'b' });
  const { resources, nodes } = unpacked({ resources: primitive('x', parameters) });
  const lists = { 'op-force-restart': ' state ', 'op-secure-params': ' state ' };
  const operation = new Element('lrm_rsc_op', { ...lists, 'op-restart-digest': '0' });
  const query = { task: 'start', intervalMs: 0, operation, secure: true };
  const digests = calculateDigests(resources[0] as Resource, nodes[0] as Node, query);
  t.same(digests.restartParameters, new Map([['state', 'b']]));
  t.same(digests.secureParameters, new Map([['', 'a']]));
});
