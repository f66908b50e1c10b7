import t from 'tap';
import { blocksOf } from '../../../cib/cluster/blocks.js';
import { cluster, dummy } from './small.js';

t.test('a failed stop that blocks promotion in a bundle is reported', async (t) => {
  const db = dummy('db', '<operations><op id="stop" name="stop" interval="0" on-fail="block"/></operations>');
  const state = cluster({
    resources: `<bundle id="b"><podman image="i" replicas="2" promoted-max="1"/><network control-port="3121"/>${db}</bundle>`,
    remote: ['b-0'],
    history: {
      n1: { 'b-podman-0': [{ task: 'start' }], 'b-0': [{ task: 'start' }] },
      'b-0': { db: [{ task: 'stop', exit: 1, more: 'may-be-promoted="true"' }] },
    },
  });
  t.match(blocksOf(state), [{ kind: 'promotion', resource: 'db', text: /failed to stop on b-0/ }]);
});
