import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { changesSbd, writesConfiguration } from '../../../../lib/hosts/protection/effects.js';
import { newFindings } from '../../../../lib/hosts/protection/guard.js';
import type { ClusterSetup } from '../../../../lib/hosts/protection/setup.js';
import { cibWith, pairs } from '../../../harness/cib.js';

const ADDRESSES = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const nodeList = (addresses: readonly string[]): string =>
  `nodelist {\n${addresses.map((address, at) => `node {\nring0_addr: ${address}\nnodeid: ${at + 1}\n}\n`).join('')}}\n`;

t.test('nodes that corosync.conf lists only by address are judged under their names', async (t) => {
  const sbd = { name: undefined, disks: ['/dev/a'], watchdog: 5, debugLevel: 0 };
  const parameters = pairs('instance_attributes', 'i', { devices: '/dev/a' });
  const nodes = [1, 2, 3].map((id) => `<node id="${id}" uname="n${id}"/>`).join('');
  const resources = `<primitive id="sbd" class="stonith" type="fence_sbd">${parameters}</primitive>`;
  const present: ClusterSetup = {
    configuration: nodeList(ADDRESSES),
    cib: parseXml(cibWith({ nodes, resources })),
    sbd: new Map(ADDRESSES.map((address) => [address, { configured: sbd, running: sbd, headers: [] }])),
    nodes: [],
    runsTieBreaker: false,
  };
  for (const label of ['n2', '10.0.0.2']) {
    const changeDisk = changesSbd([label], (each) => ({ ...each, configured: { ...sbd, disks: ['/dev/b'] } }));
    const findings = await newFindings(present, [changeDisk], 0);
    t.same(
      findings.map(({ code, node }) => `${code} ${node}`),
      ['sbd-wrong-disk n2'],
    );
  }
  const pair = `quorum {\ntwo_node: 1\n}\n${nodeList(ADDRESSES.slice(0, 2))}`;
  t.same(await newFindings(present, [writesConfiguration([], pair)], 0), []);
});
