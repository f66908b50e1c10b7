import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { serialize } from '../../../../cib/xml/serialize.js';
import { updateRaceDelays } from '../../../../lib/hosts/steps/race.js';

const conf = (...names: string[]): string =>
  `quorum {\ntwo_node: ${Number(names.length === 2)}\n}\nnodelist {\n${names.map((name, at) => `node {\nname: ${name}\nnodeid: ${at + 1}\n}\n`).join('')}}\n`;
const pair = (text: string): string => text.replace(/(.+)=(.+)/, '<nvpair id="$1" name="$1" value="$2"/>');
const cib = (parameter = '', property = ''): string =>
  `<cib><configuration><crm_config><cluster_property_set id="o">${pair(property)}</cluster_property_set></crm_config><resources>
  <primitive id="f" class="stonith" type="fence_sbd"><instance_attributes id="i">${pair(parameter)}</instance_attributes></primitive>
  </resources></configuration></cib>`;

function fitted(text: string, ...names: string[]): string {
  const root = parseXml(text);
  updateRaceDelays(root, conf(...names), 0);
  return serialize(root);
}

const values = (text: string): string =>
  [...text.matchAll(/name="(.*?)" value="(.*?)"/g)].map(([, name, value]) => `${name}=${value}`).join(' ');

for (const [parameter, property, expected] of [
  ['', '', 'priority-fencing-delay=30s priority=0 pcmk_delay_base=a:15s priority=1'],
  ['', 'priority-fencing-delay=15', 'priority-fencing-delay=15 pcmk_delay_base=a:7s'],
  ['', 'priority-fencing-delay=0', 'priority-fencing-delay=0 pcmk_delay_base=a:15s'],
  ['pcmk_delay_max=30s', '', 'priority-fencing-delay=60s priority=0 pcmk_delay_max=30s priority=1'],
  ['pcmk_delay_max=0', '', 'pcmk_delay_max=0'],
  ['pcmk_delay_base=b:5', '', 'pcmk_delay_base=b:5'],
  ['provides=unfencing', '', 'provides=unfencing'],
])
  t.test(`the operator has set: ${parameter || property || 'nothing'}`, async (t) => {
    const two = fitted(cib(parameter, property), 'a', 'b');
    t.equal(values(two), expected);
    t.equal(fitted(two, 'a', 'b'), two, 'a second run changes nothing');
    t.equal(values(fitted(two, 'a', 'b', 'c')), parameter || property, 'a third node removes only our values');
  });

t.test('the delay follows the first node, until the operator changes it', async (t) => {
  const two = fitted(cib(), 'a', 'b');
  t.equal(values(fitted(two, 'b', 'c')), values(two).replace('a:', 'b:'));
  t.equal(values(fitted(two.replace('a:15s', 'b:15s'), 'a', 'b', 'c')), 'pcmk_delay_base=b:15s');
});

t.test('a node that corosync.conf lists only by address has its name in the CIB', async (t) => {
  const root = parseXml(cib().replace('<resources>', '<nodes><node id="1" uname="a"/></nodes>$&'));
  updateRaceDelays(root, conf('10.0.0.1', '10.0.0.2').replaceAll('name:', 'ring0_addr:'), 0);
  t.match(values(serialize(root)), 'pcmk_delay_base=a:15s');
});
