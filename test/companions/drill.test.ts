/** The drill with Debian's agents, for a standby node that lacks something. */
import t from 'tap';
import { unpack } from '../../cib/cluster/unpack.js';
import { parseXml } from '../../cib/xml/parse.js';
import { assess } from '../../tools/health/assess.js';
import { drill } from '../../tools/health/collect/drill.js';
import { cibOf } from '../daemon/scheduler/placed.js';
import { pairs } from '../harness/cib.js';
import { inNamespace } from '../harness/namespace.js';

const NOW = Date.UTC(2026, 0, 1);

const resource = (id: string, type: string, values: Record<string, string>): string =>
  `<primitive id="${id}" class="ocf" provider="heartbeat" type="${type}">${pairs('instance_attributes', `${id}-params`, values)}</primitive>`;
const address = (id: string, nic: string) => resource(id, 'IPaddr2', { ip: '127.0.0.9', cidr_netmask: '8', nic });
const mount = (id: string, directory: string) =>
  resource(id, 'Filesystem', { device: 'none', fstype: 'tmpfs', directory });
const web = (id: string) => resource(id, 'apache', { configfile: '/run/missing/httpd.conf' });

const RESOURCES = [
  `<group id="site">${address('vip', 'lo')}${web('no-config')}</group>`,
  `<group id="stored">${mount('disk', '/run')}${mount('nested', '/run/nested')}${mount('beside', '/missing')}${web('on-disk')}</group>`,
  resource('no-binary', 'anything', { binfile: '/run/missing/daemon' }),
  mount('no-directory', '/run/missing'),
  address('no-interface', 'missing0'),
  mount('ordered-disk', '/run'),
  web('ordered'),
  web('banned'),
  web('running'),
].join('');
const CONSTRAINTS = `<rsc_location id="ban" rsc="banned" node="n2" score="-INFINITY"/>
  <rsc_order id="order" first="ordered-disk" then="ordered"/>`;

if (inNamespace(['apache2', 'ocf-tester']))
  t.test('a standby node', async (t) => {
    const cib = parseXml(cibOf({ resources: RESOURCES, constraints: CONSTRAINTS, active: { running: 'n2' } }));
    // The Filesystem agent requires modprobe, which a container may lack.
    const results = await drill(unpack(cib, { now: NOW }), 'n2', { ...process.env, MODPROBE: 'true' });
    const findings = assess(cib, [{ node: 'n2', drill: results, gaps: [] }], NOW).filter(({ code = '' }) =>
      /^(drill|mount)/.test(code),
    );
    for (const { text } of findings) t.comment(text);
    t.same(Object.fromEntries(findings.map(({ resource, code }) => [resource, code])), {
      vip: 'drill-passed',
      'no-config': 'drill-failed',
      disk: 'drill-passed',
      nested: 'drill-not-checked',
      beside: 'mount-point-missing',
      'on-disk': 'drill-not-checked',
      'no-binary': 'drill-failed',
      'no-directory': 'mount-point-missing',
      'no-interface': 'drill-failed',
      'ordered-disk': 'drill-passed',
      ordered: 'drill-not-checked',
    });
  });
