import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { healthFindings } from '../../../../lib/editing/checks/health.js';
import { meta, pairs } from '../../../harness/cib.js';
import { cibOf } from '../../scheduler/placed.js';

const allow = (id: string, value = 'true'): string => meta(id, { 'allow-unhealthy-nodes': value });
const agent = (type: string, inner = ''): string =>
  `<primitive id="p" class="ocf" provider="pacemaker" type="${type}">${inner}</primitive>`;
const clone = (inner: string): string => `<clone id="c">${inner}</clone>`;
const LIMIT = pairs('instance_attributes', 'i', { min_disk_free: '1G' });

const CASES: readonly (readonly [title: string, resources: string, strategy: string, expected?: RegExp])[] = [
  ['no option', clone(agent('HealthCPU')), 'migrate-on-red', /^p: .*nothing resets #health-cpu.*=true on c$/],
  ['no strategy', clone(agent('HealthCPU')), 'none'],
  ['on the clone', clone(allow('c') + agent('HealthCPU')), 'only-green'],
  ['on both', clone(allow('c') + agent('HealthCPU', allow('p'))), 'only-green'],
  ['declined', clone(allow('c', 'false') + agent('HealthCPU')), 'only-green'],
  ['without a clone', agent('HealthCPU', allow('p')), 'only-green'],
  ['on the member', clone(agent('Dummy', allow('p'))), 'none', /^p: .*no effect inside clone c.*=true on c$/],
  ['SysInfo with a limit', clone(agent('SysInfo', LIMIT)), 'progressive', /#health_disk/],
  ['SysInfo without one', clone(agent('SysInfo')), 'progressive'],
];

t.test('health agents that an unhealthy node would stop', async (t) => {
  for (const [title, resources, strategy, expected] of CASES) {
    const cib = parseXml(cibOf({ resources, options: { 'node-health-strategy': strategy } }));
    t.match(
      healthFindings(cib, 0)
        .map(({ text }) => text)
        .join('\n'),
      expected ?? /^$/,
      title,
    );
  }
});
