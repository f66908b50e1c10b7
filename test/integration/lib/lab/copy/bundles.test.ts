import { join } from 'node:path';
import t from 'tap';
import { runBuiltCrm } from '../../../../harness/crm.js';
import { prepare } from './bench.js';

const CONFIGURATION = `node 1: n1
node 2: n2
bundle plain podman image=x replicas=2
primitive app ocf:acme:app
bundle box podman image=x network control-port=3200 primitive app
location home box inf: n1
property stonith-enabled=false
`;

t.test('`lab fail` finds the replica of a bundle on a node', async (t) => {
  const { HOME, CIB_file } = (await prepare(t, CONFIGURATION, '')).env;
  const lab = (...words: string[]) => runBuiltCrm({ HOME, METRONOME_LAB: join(HOME, 'lab') }, ['lab', ...words]);
  try {
    await lab('up', '--from', CIB_file);
    for (const node of ['n1', 'n2']) await lab('fail', 'monitor', 'plain', node);
    await lab('fail', 'monitor', 'box', 'n1');
    const crashed = (await lab('actions')).stdout.match(/\S+(?= crashes)/g);
    t.same(crashed?.sort(), ['app', 'plain-podman-0', 'plain-podman-1']);
  } finally {
    await lab('down');
  }
});
